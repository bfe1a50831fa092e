package main

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"os"
	pathpattern "path"
	"slices"
	"strings"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// irrelevantSettings lists the settings of Kafka that cannot matter here, as patterns for path.Match. They are about
// threads, folders, buffers, metrics, and how the processes of a cluster find each other. A pattern with a value names
// the only value that is accepted, because Partita always behaves that way.
var irrelevantSettings = strings.Fields(`
	*.threads num.recovery.threads.per.data.dir num.replica.fetchers queued.max.requests
	log.dir log.dirs metadata.log.dir log.flush.*.checkpoint.interval.ms
	socket.*.buffer.bytes replica.socket.receive.buffer.bytes socket.listen.backlog.size log.cleaner.*.buffer.size
	metric.reporters metrics.*
	process.roles node.id broker.id controller.quorum.voters controller.quorum.bootstrap.servers zookeeper.*
	controller.listener.names inter.broker.listener.name security.inter.broker.protocol
	socket.request.max.bytes=104857600 delete.topic.enable=true log.cleaner.enable=true controlled.shutdown.enable=true`)

// serverProperties holds the broker settings of --config. Each setting is applied, ignored with a warning, or refused.
type serverProperties struct {
	values  map[string]string // the settings that are not handled yet, by name
	ignored []string          // names
	refused []string          // one sentence for each setting
}

// readServerProperties reads the values of --config. Each is name=value or the path of a properties file. A later
// value of a setting replaces an earlier value.
func readServerProperties(flags []string) (*serverProperties, error) {
	s := &serverProperties{values: map[string]string{}}
	for _, text := range flags {
		if name, value, ok := strings.Cut(text, "="); ok && !fileExists(text) {
			s.values[strings.TrimSpace(name)] = strings.TrimSpace(value)
			continue
		}
		file, err := os.ReadFile(text)
		if err != nil {
			return nil, fmt.Errorf("--config needs name=value, such as num.partitions=3, or a properties file: %w", err)
		}
		maps.Copy(s.values, parseProperties(string(file)))
	}
	return s, nil
}

// ignore moves the given settings to the warning, if they are set.
func (s *serverProperties) ignore(names ...string) {
	for _, name := range names {
		if _, isSet := s.values[name]; isSet {
			s.ignored = append(s.ignored, name)
			delete(s.values, name)
		}
	}
}

// applyListeners copies the addresses of listeners and advertised.listeners to k, unless flags override them.
func (s *serverProperties) applyListeners(k *kafkaFlags, log *slog.Logger) {
	if k.addr == "" || s.values["listeners"]+s.values["advertised.listeners"] == "" {
		s.ignore("listeners", "advertised.listeners", "listener.security.protocol.map")
		return
	}
	addr, advertised := s.clientAddress("listeners", k), s.clientAddress("advertised.listeners", k)
	if addr == "" || k.named {
		s.ignore("listeners")
	} else if k.addr, k.named = addr, true; addr[0] == ':' && !k.open && k.users == "" {
		k.addr = "127.0.0.1" + addr
		log.Info("listeners names no host, so only this machine can connect. To admit other machines, add --kafka-open or --kafka-users")
	}
	// If --kafka has moved the port, an advertised address with the old port would lead clients nowhere.
	isStale := portOf(advertised) == portOf(addr) && portOf(addr) != portOf(k.addr)
	if advertised == "" || k.advertised != nil || isStale {
		s.ignore("advertised.listeners")
	} else {
		k.advertised = []string{advertised}
	}
	for _, name := range []string{"listeners", "advertised.listeners", "listener.security.protocol.map"} {
		delete(s.values, name)
	}
}

func portOf(addr string) string {
	_, port, _ := net.SplitHostPort(addr)
	return port
}

// clientAddress returns the host:port of the listener for clients in a setting such as
// PLAINTEXT://:9092,CONTROLLER://:9093, or "". It refuses the setting if the server cannot offer these listeners with
// the flags in k. The syntax is that of Kafka's SocketServerConfigs.
func (s *serverProperties) clientAddress(setting string, k *kafkaFlags) (addr string) {
	list := func(name string) []string { return strings.Fields(strings.ReplaceAll(s.values[name], ",", " ")) }
	refuse := func(why string, a ...any) { s.refused = append(s.refused, setting+": "+fmt.Sprintf(why, a...)) }
	for _, listener := range list(setting) {
		name, at, _ := strings.Cut(listener, "://")
		security := name
		for _, pair := range list("listener.security.protocol.map") {
			if mapped, ok := strings.CutPrefix(pair, name+":"); ok {
				security = mapped
			}
		}
		switch {
		case portOf(at) == "":
			refuse("%s is not NAME://host:port", listener)
		case slices.Contains(list("controller.listener.names"), name):
		case addr != "":
			refuse("%s is a second listener for clients. A broker has one port here, so keep one listener", listener)
		case !strings.EqualFold(security, k.securityProtocol()):
			refuse("%s has the protocol %s, but the flags give %s. --kafka-users turns on SASL, and --kafka-tls-cert turns on SSL", name, security, k.securityProtocol())
		default:
			addr = at
		}
	}
	return addr
}

// brokerSettings returns the settings for the engine: the given defaults, and the remaining settings of --config. It
// logs one warning for all ignored settings, or returns one error for all refused settings.
func (s *serverProperties) brokerSettings(defaults map[string]string, bare bool, log *slog.Logger) (list []protocol.ConfigEntry, err error) {
	if cmp.Or(s.values["authorizer.class.name"], defaults["authorizer.class.name"]) == "" { // As in Kafka, only an authorizer reads these settings.
		s.ignore("super.users", "allow.everyone.if.no.acl.found")
	}
	if flagged, own := defaults["super.users"], s.values["super.users"]; flagged != "" && own != "" {
		s.values["super.users"] = flagged + ";" + own
	}
	all := map[string]string{}
	maps.Copy(all, defaults)
	maps.Copy(all, s.values)
	// The last entry wins. In the order of names, log.retention.ms overrides .minutes and .hours, as it does in Kafka.
	for _, name := range slices.Sorted(maps.Keys(all)) {
		entry := protocol.ConfigEntry{Name: name, Value: all[name]}
		if isIrrelevant(entry) {
			s.ignore(name)
		} else if _, _, wrong := new(config.Brokers).Parse(&entry); wrong != "" {
			s.refused = append(s.refused, wrong)
		} else {
			list = append(list, entry)
			if config.HasNoEffect(entry) {
				s.ignore(name)
			}
		}
	}
	if conflict := config.CheckDefaults(room.LiveSettings(bare, list)); conflict != "" {
		s.refused = append(s.refused, conflict)
	}
	if s.refused != nil {
		return nil, fmt.Errorf("--config has settings that Partita cannot follow. Change or remove them:\n  %s", strings.Join(s.refused, "\n  "))
	}
	if slices.Sort(s.ignored); s.ignored != nil {
		log.Warn("these settings of --config have no effect here, or a flag overrides them", "settings", strings.Join(s.ignored, ", "))
	}
	return list, nil
}

// isIrrelevant reports whether irrelevantSettings lists a setting.
func isIrrelevant(entry protocol.ConfigEntry) bool {
	return slices.ContainsFunc(irrelevantSettings, func(pattern string) bool {
		matches, _ := pathpattern.Match(pattern, entry.Name)
		return matches || pattern == entry.Name+"="+entry.Value
	})
}
