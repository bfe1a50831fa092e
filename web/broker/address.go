package broker

import (
	"fmt"
	"net"
	"strconv"

	"partita/engine/kafka/protocol"
)

// address formats a socket address the way Kafka shows a client's host: /127.0.0.1.
func address(addr net.Addr) string {
	if name, _, err := net.SplitHostPort(addr.String()); err == nil {
		return "/" + name
	}
	return addr.String()
}

// endpoint is the host name and port at which clients reach a broker.
type endpoint struct {
	name string
	port int32
}

// endpoints parses Config.Advertised and returns one endpoint for each broker. It returns nil for an empty list.
func endpoints(list []string, brokers int) (all []endpoint, err error) {
	if len(list) != 0 && len(list) != 1 && len(list) != brokers {
		return nil, fmt.Errorf("--kafka-advertised has %d addresses for %d brokers. Name the first broker's address, or one address for each broker", len(list), brokers)
	}
	for _, text := range list {
		name, number, err := net.SplitHostPort(text)
		port, wrong := strconv.ParseUint(number, 10, 16)
		if err != nil || wrong != nil || name == "" || port == 0 {
			return nil, fmt.Errorf("--kafka-advertised %s is not host:port. Example: kafka.school.example:9092", text)
		}
		all = append(all, endpoint{name, int32(port)})
	}
	for len(all) > 0 && len(all) < brokers {
		last := all[len(all)-1]
		if last.port++; last.port > 65535 {
			return nil, fmt.Errorf("--kafka-advertised %s leaves no room for %d consecutive ports. Use a lower port", list[0], brokers)
		}
		all = append(all, last)
	}
	return all, nil
}

// advertised returns the address that this client should use for a broker. The address comes from
// Config.Advertised, if set. Otherwise it is the host that the client is connected to, with that broker's port.
func (c *conn) advertised(broker int32) (name string, port int32) {
	i := int(broker - protocol.FirstBroker)
	if i >= 0 && i < len(c.server.outside) {
		return c.server.outside[i].name, c.server.outside[i].port
	}
	name, number, _ := net.SplitHostPort(c.net.LocalAddr().String())
	if i >= 0 && i < len(c.server.listeners) && c.server.listeners[i] != nil {
		_, number, _ = net.SplitHostPort(c.server.listeners[i].Addr().String())
	}
	n, _ := strconv.Atoi(number)
	return name, int32(n)
}
