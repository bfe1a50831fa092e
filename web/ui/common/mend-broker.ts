import { words } from "../lang/actions.ts";
import { type Broker, BrokerState } from "../source/frame.ts";

/**
 * Returns the label and the script line that repair one faulty broker, or null if all brokers are healthy. A
 * broker that is down is repaired before a paused or slow broker.
 */
export function brokerRepairAction(brokers: Broker[]): { label: string; line: string } | null {
  const down = brokers.find((b) => b.state === BrokerState.down);
  if (down?.diskFull) return { label: words.freeDisk(down.id), line: `broker disk-free ${down.id}` };
  if (down) return { label: words.startBroker(down.id), line: `broker start ${down.id}` };
  const paused = brokers.find((b) => b.state === BrokerState.suspended);
  if (paused) return { label: words.resumeBroker(paused.id), line: `broker resume ${paused.id}` };
  const slow = brokers.find((b) => b.slowMs > 0);
  return slow ? { label: words.fullSpeed(slow.id), line: `broker slow ${slow.id} 0` } : null;
}
