package main

import (
	"go/ast"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// translators lists the packages that copy fields between the structs of engine/kafka/protocol and Kafka's messages.
// That code is written by hand, so a new field is easily forgotten. The map "left" lists the fields and structs
// that are skipped on purpose, keyed by the reason. Fields that never leave the process are not checked.
var translators = []struct {
	pkg, files string
	left       map[string]string
}{
	{"web/broker", "*.go", map[string]string{
		"the parts of the reply stand in the order of the request": "FetchedPart.Topic FetchedPart.Partition",
		"Kafka's message has no such field": `DescribedGroup.Generation DescribedGroup.Leader
			DescribedConfig.Broker DescribedConfig.Kafka DescribedConfig.Min DescribedConfig.Max DescribedConfig.Words DescribedConfig.Fixed`,
		"no Kafka client is allowed to ask for it":      "AlterBrokerConfig.Static Authenticate.Super",
		"each partition of a request becomes a command": "ListOffsets.Parts OffsetForLeaderEpoch.Parts",
	}},
	{"web/realkafka", "seat*.go", map[string]string{
		"the seat's connection decides it": "JoinGroup.ClientID JoinGroup.Host JoinGroup.Version ConsumerGroupHeartbeat.ClientID ConsumerGroupHeartbeat.Host OffsetCommit.Version",
		"the server writes it, not the guest": `JoinGroup.ProtocolType SyncGroup.Instance SyncGroup.ProtocolType SyncGroup.Protocol SyncGroup.Assignments
			Heartbeat.Instance LeavingMember.Instance LeavingMember.Reason ConsumerGroupHeartbeat.Rack ConsumerGroupHeartbeat.Matching
			OffsetCommit.Instance CommitOffset.Metadata Fetch.MinBytes Fetch.MaxBytes Fetch.MaxWaitMs Fetch.Rack FetchPart.MaxBytes`,
		"a guest does not get this text":                  "FetchedOffset.Metadata BrokerMetadata.Rack JoinMember.Instance LeftMember.Instance",
		"a seat reads from partition leaders only":        "FetchedPart.Preferred",
		"the code of the reply covers the only member":    "LeftMember.Code",
		"a seat only consumes, and only in its own group": "Metadata.Create ListOffsets.As TopicMetadata.Internal",
		"Kafka's Metadata has no such field":              "PartitionMetadata.ELR PartitionMetadata.LastELR",
		"a seat names its partitions in Parts": `ListOffsets.Topic ListOffsets.Partition ListOffsets.CheckEpoch ListOffsets.LeaderEpoch
			OffsetForLeaderEpoch.Topic OffsetForLeaderEpoch.Partition OffsetForLeaderEpoch.Epoch OffsetForLeaderEpoch.CheckEpoch OffsetForLeaderEpoch.Current`,
	}},
}

// TestEveryFieldIsCopied checks that a translator package that uses a protocol struct refers to all of its fields.
func TestEveryFieldIsCopied(t *testing.T) {
	inRoot(t)
	for _, translator := range translators {
		named, files := sources(t, "./"+translator.pkg)[0].protocolNames(translator.files)
		left := strings.Fields(strings.Join(slices.Collect(maps.Values(translator.left)), " "))
		for of, file := range files {
			if i := slices.Index(left, of.Name()); i >= 0 {
				left = slices.Delete(left, i, i+1)
				continue
			}
			fields := of.Type().Underlying().(*types.Struct)
			for n := range fields.NumFields() {
				field := fields.Field(n)
				if named[field] || !field.Exported() || fields.Tag(n) == `wire:"-"` {
					continue
				}
				name := of.Name() + "." + field.Name()
				if i := slices.Index(left, name); i >= 0 {
					left = slices.Delete(left, i, i+1)
				} else {
					t.Errorf("%s does not copy protocol.%s. Copy it there, or list it with a reason in cmd/check/field_copy_test.go", file, name)
				}
			}
		}
		for _, name := range left {
			t.Errorf("%s copies %s now, or the field is gone. Remove it from cmd/check/field_copy_test.go", translator.pkg, name)
		}
	}
}

// protocolNames scans the files that match one of the patterns, and returns the protocol fields that they use. The second
// result maps each used protocol struct to the file that uses it most.
func (s *source) protocolNames(patterns string) (named map[*types.Var]bool, files map[*types.TypeName]string) {
	named, files = map[*types.Var]bool{}, map[*types.TypeName]string{}
	uses, maximum := map[string]map[*types.TypeName]int{}, map[*types.TypeName]int{}
	var owners map[types.Object]*types.TypeName
	for _, object := range s.info.Uses {
		if p := object.Pkg(); owners == nil && p != nil && p.Path() == "partita/engine/kafka/protocol" {
			owners = messageParts(p)
		}
	}
	for _, file := range s.files {
		path := s.set.Position(file.Pos()).Filename
		if !slices.ContainsFunc(strings.Fields(patterns), func(pattern string) bool {
			match, _ := filepath.Match(pattern, filepath.Base(path))
			return match
		}) {
			continue
		}
		uses[path] = map[*types.TypeName]int{}
		ast.Inspect(file, func(n ast.Node) bool {
			name, _ := n.(*ast.Ident)
			if of := owners[s.info.Uses[name]]; of != nil {
				if field, ok := s.info.Uses[name].(*types.Var); ok {
					named[field] = true
				}
				if uses[path][of]++; uses[path][of] > maximum[of] {
					files[of], maximum[of] = path, uses[path][of]
				}
			}
			return true
		})
	}
	return named, files
}

// messageParts finds all structs that are part of a command or a reply. It maps each struct, and each of its
// fields, to the struct's type.
func messageParts(protocol *types.Package) map[types.Object]*types.TypeName {
	owners := map[types.Object]*types.TypeName{}
	var add func(t types.Type)
	add = func(t types.Type) {
		if list, ok := t.(*types.Slice); ok {
			add(list.Elem())
		} else if fields, ok := t.Underlying().(*types.Struct); ok {
			of := t.(interface{ Obj() *types.TypeName }).Obj()
			owners[of] = of
			for field := range fields.Fields() {
				owners[field] = of
				add(field.Type())
			}
		}
	}
	handler := protocol.Scope().Lookup("Handler").Type()
	for _, name := range protocol.Scope().Names() {
		if command, _, _ := types.LookupFieldOrMethod(handler, false, protocol, name); command != nil || strings.HasSuffix(name, "Reply") && name != "Reply" {
			add(protocol.Scope().Lookup(name).Type())
		}
	}
	return owners
}
