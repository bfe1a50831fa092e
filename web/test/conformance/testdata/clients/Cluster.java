import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Tests the admin client's cluster-wide operations: brokers, features, the quorum and access rights. */
class Cluster extends Steps {
    Cluster(String broker) {
        super(broker);
    }

    void run() throws Exception {
        brokers();
        features();
        access();
        quotas();
        passwords();
        rare();
    }

    /** Tests rarely used admin operations, such as delegation tokens and changes to the quorum. */
    void rare() {
        step("a delegation token", () -> admin.createDelegationToken().delegationToken());
        step("delegation tokens", () -> admin.describeDelegationToken().delegationTokens());
        step("unregister a broker that is not there", () -> admin.unregisterBroker(99).all());
        step("a controller more", () -> admin.addRaftVoter(99, Uuid.fromString("AAAAAAAAQACAAAAAAAAAAQ"), Set.of(new RaftVoterEndpoint("CONTROLLER", "localhost", 9))).all());
        step("a controller less", () -> admin.removeRaftVoter(99, Uuid.fromString("AAAAAAAAQACAAAAAAAAAAQ")).all());
        step("a group of Kafka Streams", () -> admin.describeStreamsGroups(List.of(name + ".none")).describedGroups());
        step("log dirs of a broker that is not there", () -> admin.describeLogDirs(List.of(99), new DescribeLogDirsOptions().timeoutMs(1000)).descriptions().get(99).isDone());
        step("settings of every kind", () -> admin.listConfigResources(Set.of(Type.BROKER, Type.BROKER_LOGGER), new ListConfigResourcesOptions()).all());
    }

    void brokers() {
        step("nodes", () -> admin.describeCluster().nodes());
        step("controller", () -> admin.describeCluster().controller());
        step("operations", () -> admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true)).authorizedOperations());
        step("fenced ones", () -> admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes());
        step("quorum", () -> {
            var q = admin.describeMetadataQuorum().quorumInfo().get();
            return q.leaderId() + " " + q.voters().stream().map(v -> v.replicaId()).toList() + " " + q.observers();
        });
        step("controllers' listeners", () -> admin.describeMetadataQuorum().quorumInfo().get().nodes().values().stream().map(n -> n.endpoints().stream().map(e -> e.listener()).toList()).toList());
    }

    void features() {
        step("features", () -> admin.describeFeatures().featureMetadata().get().finalizedFeatures());
        step("supported features", () -> admin.describeFeatures().featureMetadata().get().supportedFeatures());
        feature("no.such.feature", 1, UpgradeType.UPGRADE);
        feature("group.version", 9, UpgradeType.UPGRADE);
        feature("group.version", 0, UpgradeType.UPGRADE);
        feature("share.version", 1, UpgradeType.UPGRADE);
        feature("metadata.version", 1, UpgradeType.SAFE_DOWNGRADE);
        feature("metadata.version", 1, UpgradeType.UPGRADE);
    }

    void feature(String feature, int level, UpgradeType how) {
        step("feature " + feature + " to " + level + ", " + how, () -> admin.updateFeatures(Map.of(feature, new FeatureUpdate((short) level, how)), new UpdateFeaturesOptions().validateOnly(true)).values());
    }

    void access() throws Exception {
        var topic = new ResourcePattern(ResourceType.TOPIC, name + ".a", PatternType.LITERAL);
        var bob = new AccessControlEntry("User:" + name + "Bob", "*", AclOperation.READ, AclPermissionType.ALLOW);
        var eve = new AccessControlEntry("User:" + name + "Eve", "10.0.0.1", AclOperation.ALL, AclPermissionType.DENY);
        step("rules", () -> admin.createAcls(List.of(new AclBinding(topic, bob), new AclBinding(new ResourcePattern(ResourceType.GROUP, name, PatternType.PREFIXED), eve))).values());
        step("a rule without a kind of user", () -> admin.createAcls(List.of(new AclBinding(topic, new AccessControlEntry("Bob", "*", AclOperation.READ, AclPermissionType.ALLOW)))).values());
        step("a rule for a cluster of another name", () -> admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.CLUSTER, name, PatternType.LITERAL), bob))).values());
        step("a rule for no name", () -> admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, "", PatternType.LITERAL), bob))).values());
        var topics = new AclBindingFilter(new ResourcePatternFilter(ResourceType.TOPIC, name + ".a", PatternType.MATCH), AccessControlEntryFilter.ANY);
        until("there are rules", () -> !admin.describeAcls(topics).values().get().isEmpty());
        step("rules for the topic", () -> admin.describeAcls(topics).values());
        step("rules for Eve", () -> admin.describeAcls(new AclBindingFilter(ResourcePatternFilter.ANY, new AccessControlEntryFilter(eve.principal(), null, AclOperation.ANY, AclPermissionType.ANY))).values());
        step("remove rules", () -> {
            var came = new ArrayList<Object>();
            for (var f : List.of(topics, new AclBindingFilter(new ResourcePatternFilter(ResourceType.GROUP, name, PatternType.PREFIXED), AccessControlEntryFilter.ANY))) {
                came.add(admin.deleteAcls(List.of(f)).values().get(f).get().values().stream().map(r -> r.binding() + " " + r.exception()).toList());
            }
            return came;
        });
    }

    Object quota(Map<String, String> whose, Op... ops) {
        var of = new HashMap<>(whose);
        return admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(of), List.of(ops)))).values();
    }

    void quotas() throws Exception {
        var ann = Map.of("user", name + "Ann");
        step("a quota", () -> quota(ann, new Op("producer_byte_rate", 1e6), new Op("consumer_byte_rate", 2e6)));
        step("a quota of no kind", () -> quota(ann, new Op("bytes", 1.0)));
        step("a quota below zero", () -> quota(ann, new Op("producer_byte_rate", -1.0)));
        step("a quota of half a byte", () -> quota(ann, new Op("producer_byte_rate", 0.5)));
        step("a quota for nobody", () -> quota(Map.of(), new Op("producer_byte_rate", 1.0)));
        step("a quota for a colour", () -> quota(Map.of("colour", "red"), new Op("producer_byte_rate", 1.0)));
        var filter = ClientQuotaFilter.containsOnly(List.of(ClientQuotaFilterComponent.ofEntity("user", name + "Ann")));
        until("there is a quota", () -> !admin.describeClientQuotas(filter).entities().get().isEmpty());
        step("quotas", () -> admin.describeClientQuotas(filter).entities());
        step("quotas of a colour", () -> admin.describeClientQuotas(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("colour")))).entities());
        step("quotas of two users", () -> admin.describeClientQuotas(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("user"), ClientQuotaFilterComponent.ofDefaultEntity("user")))).entities());
        step("no quota any more", () -> quota(ann, new Op("producer_byte_rate", null), new Op("consumer_byte_rate", null)));
    }

    void passwords() throws Exception {
        var user = name + "Ann";
        var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        step("a password", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, "secret"))).values());
        step("a password with few rounds", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 5), "secret"))).values());
        step("a password with many rounds", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 20000), "secret"))).values());
        step("a password of nobody", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("", info, "secret"))).values());
        step("a password twice", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, "secret"), new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_256))).values());
        until("there is a password", () -> admin.describeUserScramCredentials().users().get().contains(user));
        step("whose passwords", () -> admin.describeUserScramCredentials(List.of(user)).all());
        step("nobody's password", () -> admin.describeUserScramCredentials(List.of(name + "Nobody")).description(name + "Nobody"));
        step("a password twice asked", () -> admin.describeUserScramCredentials(List.of(user, user)).all());
        step("no password any more", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_256))).values());
        step("a password that is not there", () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512))).values());
    }
}
