package broker

// absent lists the Kafka APIs that Partita does not serve. It maps each API key to the reason. A request for such
// an API closes the connection, as it does in Kafka. Clients avoid this by checking ApiVersions first.
//
// For an API that is served, the comment at the top of its file lists the unsupported parts.
var absent = map[int16]string{
	4:  "LeaderAndIsr: between brokers; the engine is all of them",
	5:  "StopReplica: between brokers",
	6:  "UpdateMetadata: between brokers",
	7:  "ControlledShutdown: between brokers; brokers are stopped by script",
	27: "WriteTxnMarkers: between brokers",
	38: "CreateDelegationToken: Partita has no delegation tokens",
	39: "RenewDelegationToken: Partita has no delegation tokens",
	40: "ExpireDelegationToken: Partita has no delegation tokens",
	41: "DescribeDelegationToken: Partita has no delegation tokens",
	52: "Vote: the controller is one, and inside the engine",
	53: "BeginQuorumEpoch: the controller is one, and inside the engine",
	54: "EndQuorumEpoch: the controller is one, and inside the engine",
	56: "AlterPartition: between brokers",
	58: "Envelope: between brokers",
	59: "FetchSnapshot: the controller is one, and inside the engine",
	62: "BrokerRegistration: between brokers",
	63: "BrokerHeartbeat: between brokers",
	64: "UnregisterBroker: brokers come and go by script",
	67: "AllocateProducerIds: between brokers",
	70: "ControllerRegistration: between brokers",
	72: "PushTelemetry: nobody wants clients' metrics",
	73: "AssignReplicasToDirs: between brokers",
	80: "AddRaftVoter: the controller is one, and inside the engine",
	81: "RemoveRaftVoter: the controller is one, and inside the engine",
	82: "UpdateRaftVoter: the controller is one, and inside the engine",
	83: "InitializeShareGroupState: between brokers",
	84: "ReadShareGroupState: between brokers",
	85: "WriteShareGroupState: between brokers",
	86: "DeleteShareGroupState: between brokers",
	87: "ReadShareGroupStateSummary: between brokers",
	94: "UnregisterController: the controller is one, and inside the engine",
}
