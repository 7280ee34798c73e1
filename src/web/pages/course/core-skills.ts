/** What each core lesson enables a learner to do, by slug. Each line completes "You can now…". */
export const coreSkills: Readonly<Record<string, string>> = {
  neither: 'Handle a timeout without assuming that the request failed',
  'network-is-reliable': 'Resend a lost message without repeating its effect',
  'latency-is-zero': 'Find the round trips that make a page slow',
  failover: 'Tell which confirmed writes a failover can lose',
  cap: 'Decide what a replica should refuse during a partition',
  linearizability: 'Check whether a store answers like a single copy',
  eventual: 'Predict which change survives when replicas merge',
  clocks: 'Spot code that loses writes by trusting a wall clock',
  lamport: 'Sort causes before their effects, without a wall clock',
  retries: 'Spread retries out with backoff and jitter',
  'idempotency-keys': 'Make a payment safe to retry',
  'partial-failure': 'Weigh fast failure detection against false alarms',
  'split-brain': 'Stop an old leader with majorities and fencing tokens',
  cascading: 'Keep retries from turning an overload into an outage',
  raft: 'Explain why Raft never elects two leaders in one term',
  'raft-log': 'Tell when a write in Raft can no longer be lost',
};
