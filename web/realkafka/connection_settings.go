package realkafka

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
)

// PasswordVariable is the environment variable that has the SASL user's password, if the settings have none.
const PasswordVariable = "PARTITA_PASSWORD"

// Configure applies the settings of a Kafka client, with the names of the Java client or of librdkafka. It returns the
// sorted names of the settings that it ignores. It refuses a setting of TLS or SASL that it cannot obey.
func (c *Connection) Configure(settings map[string]string) (ignored []string, err error) {
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		used, err := c.set(name, settings[name])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if !used {
			ignored = append(ignored, name)
		}
	}
	c.password = cmp.Or(c.password, os.Getenv(PasswordVariable))
	switch {
	case c.usesSASL && c.user == "":
		return nil, errors.New("SASL needs a user. Add sasl.jaas.config or sasl.username")
	case !c.usesSASL && c.user != "":
		return nil, errors.New("a user has no effect without SASL. Add security.protocol=SASL_SSL or SASL_PLAINTEXT")
	case !c.usesTLS && c.caFile != "":
		return nil, errors.New("certificates have no effect without TLS. Add security.protocol=SSL or SASL_SSL")
	}
	return ignored, nil
}

// set applies one setting, and reports whether Partita uses it.
func (c *Connection) set(name, value string) (used bool, err error) {
	switch name {
	case "client.id":
		c.clientID = value
	case "security.protocol":
		err = c.setProtocol(strings.ToUpper(value))
	case "sasl.mechanism", "sasl.mechanisms":
		c.mechanism = value
	case "sasl.username":
		c.user = value
	case "sasl.password":
		c.password = value
	case "sasl.jaas.config":
		c.setLogin(value)
	case "ssl.truststore.location", "ssl.ca.location":
		c.caFile = value
	case "ssl.truststore.type":
		if value != "PEM" {
			err = errors.New("certificates are read from PEM files only")
		}
	case "ssl.endpoint.identification.algorithm":
		return strings.EqualFold(value, "https"), nil // the host name is always checked
	case "ssl.protocol", "ssl.enabled.protocols", "ssl.truststore.password":
		return false, nil
	default:
		if strings.HasPrefix(name, "ssl.") || strings.HasPrefix(name, "sasl.") {
			err = errors.New("Partita does not support this setting. It has TLS without client certificates, and SASL with PLAIN or SCRAM")
		}
		return false, err
	}
	return true, err
}

func (c *Connection) setProtocol(name string) error {
	if !slices.Contains([]string{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}, name) {
		return errors.New("use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL")
	}
	c.usesTLS = strings.HasSuffix(name, "SSL")
	c.usesSASL = strings.HasPrefix(name, "SASL")
	return nil
}

// jaasOption matches the options username and password in Java's JAAS syntax.
var jaasOption = regexp.MustCompile(`\b(username|password)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s;"']+))`)

// setLogin takes the user and the password from the value of sasl.jaas.config.
func (c *Connection) setLogin(jaas string) {
	for _, found := range jaasOption.FindAllStringSubmatch(jaas, -1) {
		value := found[2] + found[3] + found[4]
		if found[1] == "username" {
			c.user = value
		} else {
			c.password = value
		}
	}
}
