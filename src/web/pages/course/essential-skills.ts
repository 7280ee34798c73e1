/** What each essential lesson's question in the final test checks, by slug. Each line completes "You can now…". */
export const essentialSkills: Readonly<Record<string, string>> = {
  neither: 'Tell what may have happened after a timeout',
  'network-is-reliable': 'Resend a lost message without repeating its effect',
  'latency-is-zero': 'Find the round trips that make a page slow',
  failover: 'Tell what waiting for replicas means for a failover',
  cap: 'Spot a promise that no system can keep during a partition',
  linearizability: 'Check whether a store answers like a single copy',
  eventual: 'Predict which change survives when replicas merge',
  clocks: 'Tell when timestamps from two clocks can’t order events',
  lamport: 'Work out an event’s Lamport timestamp',
  retries: 'Spread retries out with jitter',
  'idempotency-keys': 'Spot a payment that isn’t safe to retry, despite its key',
  'partial-failure': 'Replace a silent server without assuming that it is dead',
  'split-brain': 'Spot a majority check that allows two leaders',
  cascading: 'Keep retries from turning an overload into an outage',
  'circuit-breaker': 'Tell when a circuit breaker stops good calls too',
  outbox: 'Spot a message that a crash can lose after a save',
  'starting-small': 'Choose which safeguard a call needs first',
  // Only in the earlier test: see `test-contents.ts`.
  raft: 'Tell what slow messages can do to a Raft election',
  'raft-log': 'Tell when a write in Raft can no longer be lost',
};
