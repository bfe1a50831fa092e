package console

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
)

// This file handles the lines of tutorials that are about the machine on which Kafka runs.

// setupCommands lists the programs with which tutorials download, format, start and stop Kafka. If a program also has
// other uses, its line must contain one of some words.
var setupCommands = [...]struct{ names, words string }{
	{"apt apt-get brew cd chmod exit helm mkdir tar yum kafka-server-start kafka-server-stop kafka-storage zookeeper-server-start zookeeper-server-stop", " "},
	{"docker docker-compose podman kubectl confluent", " exec , run , pull , up, down, start, apply , create ,docker stop,docker rm"},
	{"curl wget", ".tgz,.tar,compose"},
	{"java", " -version, --version"},
	{"sudo", " exec , apt, yum , tar , systemctl , docker"},
	{"systemctl", " start , enable "},
	{"export", "PATH="},
}

func isSetup(line string) bool {
	name, _ := tools.CutName(line)
	for _, c := range setupCommands {
		if name != "" && strings.Contains(" "+c.names+" ", " "+name+" ") {
			return lists.Has(strings.Split(c.words, ","), func(word string) bool { return strings.Contains(line+" ", word) })
		}
	}
	return false
}

// setupAnswer returns the output of a setup command.
func setupAnswer(args []string) string {
	switch name, _ := tools.CutName(args[0]); {
	case slices.Contains(args, "random-uuid"): // tutorials keep this output in a variable
		return protocol.ClusterID("script")
	case name == "cd" || name == "mkdir" || name == "chmod" || name == "export":
		return texts.Say("Skipped: this terminal has no folders. Kafka's tools work with any path.")
	case name == "exit":
		return texts.Say("Skipped: this terminal has no other shell to return to.")
	case strings.HasPrefix(name, "zookeeper"):
		return texts.Say("Skipped: Kafka 4 has no ZooKeeper, and the cluster runs already, at localhost:9092.")
	case name == "kafka-server-stop":
		return texts.Say("Skipped: the cluster keeps running. To stop one broker, use: {0}", "broker stop 101")
	}
	return texts.Say("Skipped: the cluster runs already, at localhost:9092. Nothing needs to be installed, started or removed.")
}

// valueOptions lists the options of "docker exec" and "kubectl exec" that take a value.
const valueOptions = " -e --env -u --user -w --workdir -n --namespace -c --container "

// cutContainer returns the command that "docker exec" or "kubectl exec" would run in a container, or the Kafka tool
// that "docker run" would. The prefix is such a name. For other commands it is empty.
func cutContainer(all []string) (command []string, prefix string) {
	args := all
	if len(args) > 0 && args[0] == "sudo" {
		args = args[1:]
	}
	at := slices.IndexFunc(args, func(word string) bool { return word == "exec" || word == "run" })
	if at < 1 || at > 5 || !strings.Contains(" docker docker-compose kubectl podman ", " "+args[0]+" ") {
		return all, ""
	}
	if prefix = args[0] + " " + args[at]; args[at] == "run" {
		for at += 2; at < len(args); at++ {
			if before := args[at-1]; tools.IsLine(args[at]) && (before == "--" || !strings.HasPrefix(before, "-")) { // not an option's value
				return args[at:], prefix
			}
		}
		return all, ""
	}
	if end := slices.Index(args, "--"); end > at {
		return args[end+1:], prefix
	}
	for at++; at < len(args) && strings.HasPrefix(args[at], "-"); at++ {
		if strings.Contains(valueOptions, " "+args[at]+" ") {
			at++
		}
	}
	return args[min(at+1, len(args)):], prefix // behind the container's name
}

// isShell reports whether a command starts a shell, as "docker exec -it kafka bash" does.
func isShell(command []string) bool {
	if len(command) == 0 {
		return true
	}
	name, _ := tools.CutName(command[0])
	return name == "bash" || name == "sh"
}
