package broker

import (
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// TestFeatures checks that ApiVersions reports the cluster's feature levels, and that UpdateFeatures validates
// updates but never changes a level.
func TestFeatures(t *testing.T) {
	r := start(t).dial()
	versions := kmsg.NewPtrApiVersionsRequest()
	versions.Version, versions.ClientSoftwareName, versions.ClientSoftwareVersion = 4, "test", "1"
	a := roundTrip(r, versions, kmsg.NewPtrApiVersionsResponse())
	found := false
	for _, f := range a.FinalizedFeatures {
		found = found || f.Name == "transaction.version" && f.MaxVersionLevel == 2
	}
	if !found || a.FinalizedFeaturesEpoch < 0 || len(a.SupportedFeatures) != len(protocol.Features) {
		t.Errorf("ApiVersions returned supported features %+v and finalized features %+v, want all of protocol.Features and transaction.version 2", a.SupportedFeatures, a.FinalizedFeatures)
	}
	for _, one := range []struct {
		feature  string
		level    int16
		kind     int8
		validate bool
		want     protocol.Code
	}{
		{"transaction.version", 2, 1, false, protocol.None},
		{"transaction.version", 3, 1, false, protocol.InvalidUpdateVersion},
		{"transaction.version", 1, 1, true, protocol.InvalidUpdateVersion}, // a downgrade with the type "upgrade"
		{"transaction.version", 1, 2, true, protocol.None},
		{"transaction.version", 1, 2, false, protocol.InvalidUpdateVersion},
		{"diskless.version", 1, 1, true, protocol.InvalidUpdateVersion},
	} {
		for version := int16(1); version <= 2; version++ {
			q := kmsg.NewPtrUpdateFeaturesRequest()
			q.Version, q.ValidateOnly = version, one.validate
			q.FeatureUpdates = []kmsg.UpdateFeaturesRequestFeatureUpdate{{Feature: one.feature, MaxVersionLevel: one.level, UpgradeType: one.kind}}
			a := roundTrip(r, q, kmsg.NewPtrUpdateFeaturesResponse())
			if results := len(a.Results) > 0; a.ErrorCode != int16(one.want) || results != (version == 1 && one.want == protocol.None) {
				t.Errorf("UpdateFeatures %+v, version %d: got code %v and results %+v", one, version, protocol.Code(a.ErrorCode), a.Results)
			}
		}
	}
}

// TestMistakenIdentity checks that ApiVersions returns REBOOTSTRAP_REQUIRED if the client expects another broker
// id or cluster id (KIP-1242). It also checks that the client's software name is valid for use in metrics.
func TestMistakenIdentity(t *testing.T) {
	p := start(t)
	r := p.dial()
	ours, other := protocol.ClusterID(p.main().Cluster()), "another"
	for _, one := range []struct {
		software string
		cluster  *string
		broker   int32
		want     protocol.Code
	}{
		{"test-1.0", nil, -1, protocol.None},
		{"test-1.0", &ours, protocol.FirstBroker, protocol.None},
		{"test-1.0", &ours, protocol.FirstBroker + 1, protocol.RebootstrapRequired},
		{"test-1.0", &other, protocol.FirstBroker, protocol.RebootstrapRequired},
		{"test-1.0", &ours, -1, protocol.InvalidRequest},
		{"test 1.0", nil, -1, protocol.InvalidRequest},
		{"test-", nil, -1, protocol.InvalidRequest},
		{"", nil, -1, protocol.InvalidRequest},
	} {
		q := kmsg.NewPtrApiVersionsRequest()
		q.Version, q.ClientSoftwareName, q.ClientSoftwareVersion, q.ClusterID, q.NodeID = 5, one.software, "1", one.cluster, one.broker
		if a := roundTrip(r, q, kmsg.NewPtrApiVersionsResponse()); a.ErrorCode != int16(one.want) || one.want == protocol.None != (len(a.ApiKeys) > 0) {
			t.Errorf("ApiVersions %+v: got code %v with %d APIs", one, protocol.Code(a.ErrorCode), len(a.ApiKeys))
		}
	}
}

// TestResourcesWithSettings checks that ListConfigResources lists a group as soon as the group has a setting, even
// without members.
func TestResourcesWithSettings(t *testing.T) {
	p := start(t)
	r := p.dial()
	list := func(version int16, kinds ...int8) (names []string) {
		t.Helper()
		q := kmsg.NewPtrListConfigResourcesRequest()
		q.Version, q.ResourceTypes = version, kinds
		a := roundTrip(r, q, kmsg.NewPtrListConfigResourcesResponse())
		if a.ErrorCode != 0 {
			return []string{protocol.Code(a.ErrorCode).String()}
		}
		for _, one := range a.ConfigResources {
			names = append(names, one.Name)
		}
		return names
	}
	group, topic := int8(kmsg.ConfigResourceTypeGroupConfig), int8(kmsg.ConfigResourceTypeTopic)
	if before := list(1, group); len(before) > 0 {
		t.Error("want no groups with settings at the start, got", before)
	}
	p.script("group config crew share.auto.offset.reset=earliest")
	if now := list(1, group); !slices.Equal(now, []string{"crew"}) {
		t.Error("want only the group crew to have settings, got", now)
	}
	if all := list(1); !slices.Contains(all, "crew") || !slices.Contains(all, host.TabsTopic) || !slices.Contains(all, "101") {
		t.Error("all:", all)
	}
	if old, wrong := list(0), list(1, topic, 3); len(old) > 0 || !slices.Equal(wrong, []string{"UNSUPPORTED_VERSION"}) {
		t.Error("want no client metrics resources, and UNSUPPORTED_VERSION for an unknown resource type; got client metrics:", old, "and resources of no kind:", wrong)
	}
}

// TestQuorumOfOne checks that DescribeQuorum reports a single broker as the only voter, with valid offsets.
func TestQuorumOfOne(t *testing.T) {
	q := kmsg.NewPtrDescribeQuorumRequest()
	q.Version, q.Topics = 2, []kmsg.DescribeQuorumRequestTopic{{Topic: metadataTopic, Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{}}}}
	a := roundTrip(start(t).dial(), q, kmsg.NewPtrDescribeQuorumResponse()).Topics[0].Partitions[0]
	if a.HighWatermark < 0 || len(a.CurrentVoters) != 1 || a.CurrentVoters[0].LogEndOffset < 0 {
		t.Errorf("got the quorum %+v, want 1 voter and known offsets", a)
	}
}

// TestQuorum checks that DescribeQuorum lists the quorum's leader first, and that a crashed voter falls behind.
func TestQuorum(t *testing.T) {
	p := startOf(t, 3)
	r := p.dial()
	ask := func(topic string) *kmsg.DescribeQuorumResponse {
		q := kmsg.NewPtrDescribeQuorumRequest()
		q.Version, q.Topics = 2, []kmsg.DescribeQuorumRequestTopic{{Topic: topic, Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{}}}}
		return roundTrip(r, q, kmsg.NewPtrDescribeQuorumResponse())
	}
	if a := ask("orders"); a.Topics[0].Partitions[0].ErrorCode != int16(protocol.UnknownTopicOrPartition) {
		t.Errorf("DescribeQuorum for a normal topic: got %+v, want UNKNOWN_TOPIC_OR_PARTITION", a)
	}
	p.script("broker crash 103")
	p.topic("copied partitions=9 replication=2")
	a := ask(metadataTopic).Topics[0].Partitions[0]
	ends := map[int32]int64{}
	for _, v := range a.CurrentVoters {
		ends[v.ReplicaID] = v.LogEndOffset
	}
	if a.LeaderID != a.CurrentVoters[0].ReplicaID || len(ends) != 3 || ends[a.LeaderID] != a.HighWatermark || ends[103] > a.HighWatermark-9 {
		t.Errorf("got the quorum %+v, want 3 voters, the leader first and at the high watermark, and broker 103 behind", a)
	}
}
