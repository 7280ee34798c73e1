/** The pictures that were removed because they repeated a puzzle, each with the id of that puzzle. Their embeds show it. */
export const RETIRED_PICTURES: ReadonlyMap<string, string> = new Map([
  ['cap/guessOrRefuse', 'answer-bob'],
  ['causal/concurrent', 'hold-the-answer'],
  ['circuit-breaker/busyThreads', 'spare-them-the-wait'],
  ['eventual/union', 'keep-every-item'],
  ['idempotency-keys/uniqueIndex', 'charge-once'],
  ['network-is-homogeneous/noFit', 'one-timeout-for-all'],
  ['optimistic-ui/label', 'false-label'],
  ['outbox/tellFirst', 'ship-every-order'],
  ['retries/longerWaits', 'break-up-the-waves'],
  ['sharding/splitKey', 'survive-a-viral-video'],
  ['two-phase-commit/inDoubt', 'unlock-the-seat'],
]);
