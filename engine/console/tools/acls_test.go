package tools_test

import "testing"

func TestACLs(t *testing.T) {
	const (
		setup = `cluster authorizer.class.name=StandardAuthorizer super.users=User:admin
			kafka-acls --add --allow-principal User:bob --operation Read --topic orders
			kafka-acls --add --allow-principal User:eve --operation Write --topic ord --resource-pattern-type prefixed`
		add      = "kafka-acls --add --allow-principal User:alice "
		literal  = "Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=orders, patternType=LITERAL)`:\n(principal=User:bob, host=*, operation=READ, permissionType=ALLOW)\n"
		prefixed = "Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=ord, patternType=PREFIXED)`:\n(principal=User:eve, host=*, operation=WRITE, permissionType=ALLOW)\n"
		// operations keeps only the operations that the output names.
		operations = " | grep -o 'operation=[A-Z_]*' | sort -u"
	)
	runCases(t, setup, []toolCase{
		{name: "add", run: add + "--operation Write --topic rides",
			want: "Adding ACLs for resource `ResourcePattern(resourceType=TOPIC, name=rides, patternType=LITERAL)`:\n(principal=User:alice, host=*, operation=WRITE, permissionType=ALLOW)",
			then: "expect access alice Write topic:rides allowed\nexpect access alice Read topic:rides denied\nexpect access alice Write topic:rides2 denied"},
		{name: "all operations by default", run: add + "--topic rides" + operations, want: "operation=ALL", then: "expect access alice Delete topic:rides allowed"},
		{name: "a producer", run: add + "--producer --topic rides" + operations, want: "operation=CREATE\noperation=DESCRIBE\noperation=WRITE"},
		{name: "a consumer without a group", run: add + "--consumer --topic rides", err: "must specify a --topic and a --group"},
		{name: "a consumer", run: add + "--consumer --topic rides --group g" + operations, want: "operation=DESCRIBE\noperation=READ",
			then: "expect access alice Read group:g allowed\nexpect access alice Read topic:rides allowed"},
		{name: "deny wins", run: "kafka-acls --add --deny-principal User:eve --operation Write --topic orders" + operations, want: "operation=WRITE",
			then: "expect access eve Write topic:orders denied\nexpect access eve Write topic:orders2 allowed"},
		{name: "no resource", run: add + "--operation Read", err: "at least one resource"},
		{name: "no principal", run: "kafka-acls --add --operation Read --topic rides", err: "You must specify one of: --allow-principal, --deny-principal"},
		{name: "list only the literal name", run: "kafka-acls --list --topic orders", want: literal},
		{name: "list a prefix", run: "kafka-acls --list --topic ord --resource-pattern-type prefixed", want: prefixed},
		{name: "list what matches a name", run: "kafka-acls --list --topic orders2 --resource-pattern-type match", want: prefixed},
		{name: "remove", run: "kafka-acls --remove --force --allow-principal User:bob --operation Read --topic orders",
			then: "expect access bob Read topic:orders denied\nexpect access eve Write topic:orders allowed"},
		{name: "remove another operation", run: "kafka-acls --remove --force --allow-principal User:bob --operation Write --topic orders",
			then: "expect access bob Read topic:orders allowed"},
	})
	runCases(t, "", []toolCase{{name: "no authorizer", run: "kafka-acls --list", err: "No Authorizer is configured"}})
}
