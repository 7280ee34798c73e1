/** What the model assumes, for the page and for every copy of a table. */

import { formatDuration } from '#/engine/text';
import { CALL_POLICY } from './protocol/service';
import { USER_PAUSE_MS } from './protocol/users';
import { COUNTED_S, MAX_FAULT_S, MIN_FAULT_S } from './run/run-fault';

export const BUDGET_RULE = `Retries may add ${CALL_POLICY.budgetPercent} % to the calls.`;
export const BREAKER_RULE = `Opens for ${formatDuration(CALL_POLICY.breakerOpenUs)} when ${CALL_POLICY.breakerFailures} of the last ${CALL_POLICY.breakerWindow} attempts fail.`;

export const ASSUMPTIONS: readonly string[] = [
  'This is a model to learn from. It doesn’t size servers, and it knows only what you enter.',
  `One thing fails at a time, for ${MIN_FAULT_S} s. The fault goes on, for up to ${MAX_FAULT_S / 60} min, if the system needs that long to settle, as when a queue fills up or a cache runs empty. The shares are those of ${COUNTED_S} s near its end.`,
  'A part that is down has crashed with all its replicas, and loses the requests that it held. It either hangs, like a dead host, or refuses connections, like a dead process.',
  'A service makes its calls one after another. It serves its queue in order, and goes on with a request even if the caller has given up.',
  'Requests arrive at random, at a steady rate. Work times have a long tail: 1 in 100 takes over four times the mean.',
  `A call is retried after any failure, with exponential backoff and jitter. Users pause for ${USER_PAUSE_MS / 1000} s before they try again.`,
  'Consumers pull messages when they have room. A message that isn’t confirmed within the timeout comes back, for ever, and blocks no other. An ordered log, in which it would, is not modelled.',
  'Caches and queues handle any number of requests at a time.',
  'Replicas take turns. Each has its own workers, queue, retry budget, circuit breaker and bulkhead.',
  'An idempotency key stays the same through all retries, also the user’s. A change is never undone.',
  'Left out: traffic spikes, parallel calls, memory, connection pools, dead-letter queues, locks, autoscaling, read replicas and wrong answers.',
];
