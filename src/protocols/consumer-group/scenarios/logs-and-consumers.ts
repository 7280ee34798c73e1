/** Ten refunds in a log. Consumer A pays seven and crashes, and consumer B takes over. */

import {
  bothWays,
  choice,
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';
import { COMMIT_MODES } from '../types';

const latency = constantLatency(300 * ms);
/** The stage doesn't draw the database's replies, so they are quick. */
const databaseReplies = constantLatency(30 * ms);
const allLinks = [...bothWays('broker', 'A', 'B'), ...bothWays('database', 'A', 'B')];

/** The time that a consumer needs between getting a batch and starting on it: a commit, or a read of the offset. */
const PREPARATION_MS = { before: 600, after: 0, transaction: 330, conditional: 330 };

/** Returns the time at which A has this many confirmations, and hasn't sent the next payment. */
export const getPaidUs = (paid: number, commit: keyof typeof PREPARATION_MS) =>
  (810 + PREPARATION_MS[commit] + 350 * paid) * ms;

export default defineScenario({
  protocol: 'consumer-group',
  name: 'logs-and-consumers',
  title: 'Ten refunds and a crash',
  summary:
    'A broker’s log holds ten refunds. Consumer A fetches all of them, pays seven in a database, and crashes. When A hasn’t polled for 5 s, the broker gives the log to consumer B. A refund takes 350 ms, and a message to or from the broker 300 ms.',
  seed: 1,
  scene: 'refunds',
  nodes: [
    { id: 'broker', role: 'broker', label: 'Broker' },
    { id: 'A', role: 'consumer', label: 'Consumer A' },
    { id: 'B', role: 'consumer', label: 'Consumer B' },
    { id: 'database', role: 'database', label: 'Database' },
  ],
  links: ['A', 'B'].flatMap((id) => [
    link('broker', id, latency),
    { ...link(id, 'database', latency), back: databaseReplies },
  ]),
  workload: [{ id: 'ten-refunds', at: 100 * ms, node: 'broker', op: { f: 'publish', value: 10 } }],
  script: COMMIT_MODES.map((is) => ({
    ...timedFault('crash', getPaidUs(7, is), 4 * second, crash('A')),
    only: { param: 'commit', is },
  })),
  stop: { atUs: 14 * second },
  // A poll timeout, a poll and a whole batch, also over a slow link.
  gracePeriodUs: 20 * second,
  faultDefaults: { atUs: getPaidUs(3, 'after'), downtimeUs: 3 * second, delayUs: second },
  playbackUsPerSecond: 500 * ms,
  tryStartUs: 450 * ms,
  primaryKnobs: ['down', 'batch', 'commit'],
  knobs: [
    choice('commit', 'Commit offset', param('commit'), {
      options: {
        before: 'before the batch',
        after: 'after the batch',
        transaction: 'with each payment',
        conditional: 'with each, if unchanged',
      },
      help: 'The last two store the offset in the database, in the payment’s transaction. The last one pays only if that offset hasn’t moved since the consumer saw it.',
      default: 'after',
    }),
    slider('down', 'A is down for', durationOf('crash'), range(0, 6, 1, 's'), {
      help: 'How long consumer A is down after its crash. 0 s: it doesn’t crash.',
      default: 4,
    }),
    slider('lost', 'Messages lost', loss(allLinks), range(0, 30, 5, '%'), {
      help: 'Requests and replies on all four links. The log itself loses nothing.',
      default: 0,
    }),
    slider('batch', 'Batch size', param('batchSize'), range(1, 10, 1), {
      help: 'The most messages that one poll returns.',
      default: 10,
    }),
    slider('timeout', 'Poll timeout', param('pollTimeoutUs'), range(1, 8, 1, 's'), {
      help: 'If the log’s owner doesn’t poll for this long, the broker gives the log to the next consumer that polls.',
      default: 5,
    }),
    toggle('poison', 'Poison message', param('hasPoison'), {
      help: 'Refund 3 is malformed, so the work on it always fails.',
      default: false,
    }),
    toggle('dlq', 'Dead-letter queue', param('hasDeadLetters'), {
      help: 'After three failures, a consumer sets the message aside and goes on.',
      default: false,
    }),
  ],
  checks: [
    { property: 'no refund is skipped', only: { param: 'commit', is: 'after' } },
    { property: 'no refund is paid twice', only: { param: 'commit', is: 'conditional' } },
  ],
});
