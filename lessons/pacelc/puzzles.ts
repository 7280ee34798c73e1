import { definePuzzles, invoke, ms, run, say } from '#/course/author';
import scenario, { withQuorums } from './scenario';

const write = { id: 'leo-saves', at: 0, node: 'leo', op: { f: 'write', value: '$12' } };
const annReads = { id: 'ann-reads', label: 'Let Ann read', commands: [invoke('ann', 'read')] };

const isStale = run.counts('stale', { atLeast: 1 });
const bobGets = (price: string) => run.returns('bob-reads', price);
const hasNewPrice = (node: string) => run.has({ type: 'persisted', node });

const listSizes = (knob: string) =>
  [1, 2, 3].map((size) => ({
    id: `${knob}-${size}`,
    label: size === 1 ? '1 copy' : `${size} copies`,
    variant: { knobs: { [knob]: size } },
  }));

export default definePuzzles(
  {
    kind: 'break',
    id: 'old-price',
    title: 'Show Bob $12, and then Ann $10',
    rules:
      'Leo has saved $12 in Singapore. A read returns the newer of two copies: the local copy, and the first other copy to answer. Bob is reading in Dublin. Then Ann can read in New York.',
    concept: 'Quorums that don’t overlap',
    hints: [
      'Ann’s read uses two copies. Which two can both still say $10?',
      'A read doesn’t change any copy. Can Bob get $12 while Dublin keeps $10?',
    ],
    scenario,
    variant: {
      ...withQuorums(1, 2),
      workload: [write, { id: 'bob-reads', at: 20 * ms, node: 'bob', op: { f: 'read' } }],
    },
    network: {
      holds: ['store', 'query'],
      untilUs: 20 * ms,
      opening: ['wait'],
      actions: [{ ...annReads, when: [run.endsWith('bob-reads', 'ok')] }],
    },
    goals: [say('Bob gets $12, and Ann $10', bobGets('$12'), isStale)],
    explanations: [
      say(
        'Leo’s write waited for 1 copy, and Ann read the other 2. Bob was just lucky that Singapore answered first. A read is sure to find a saved write only if the two groups must share a copy, and 1 + 2 isn’t more than 3.',
      ),
    ],
    deadEnds: [
      say('Bob got $10: neither of his two copies had the new price.', bobGets('$10')),
      say(
        'Singapore answered first, so Ann’s read found the $12.',
        run.has({ type: 'completed', node: 'ann' }),
      ),
      say('Dublin and Singapore now both have $12, and Ann’s read needs one of them.', hasNewPrice('dublin')),
      say('New York now has $12, and Ann’s read will use that copy.', hasNewPrice('york')),
    ],
    fix: { variant: withQuorums(2, 2) },
  },
  {
    kind: 'defend',
    id: 'fresh-and-fast',
    title: 'Keep the price fresh, in 210 ms',
    rules:
      'After “saved”, reads must get the new price. On a normal day, requests must finish within 210 ms. Round trips: New York–Dublin 80 ms, Dublin–Singapore 180 ms, Singapore–New York 220 ms.',
    concept: 'Latency or consistency',
    hints: [
      'The written copies and the read copies must overlap. Which settings have to wait for the slowest link?',
    ],
    scenario: { ...scenario, stop: { atUs: 550 * ms }, playbackUsPerSecond: 70 * ms },
    choices: [
      { label: 'Writes wait for', options: listSizes('write-quorum') },
      { label: 'Reads wait for', options: listSizes('read-quorum') },
    ],
    trials: [
      {
        title: 'The lab attacks',
        variant: { workload: [write] },
        network: { holds: ['store', 'stored', 'query', 'value'], untilUs: 0, actions: [annReads] },
        failures: [
          say(
            'Ann got $10 after Leo heard “saved”. Her read used none of the copies that his write had waited for.',
            isStale,
          ),
        ],
        success:
          'The lab tried every order and loss of the messages between the cities, for one write and one read.',
      },
      {
        title: 'A normal day',
        failures: [
          say(
            'Leo’s write took {writeMs} ms. To reach all three copies, it had to wait for New York.',
            run.counts('writeMs', { atLeast: 211 }),
          ),
          say(
            'Ann’s read took {readMs} ms. To reach all three copies, it had to wait for Singapore.',
            run.counts('readMs', { atLeast: 211 }),
          ),
        ],
        success: 'The write took {writeMs} ms, and the reads took {readMs} ms.',
      },
    ],
    explanation:
      'Any two groups of 2 share a copy, and neither has to wait for the farthest city. But fresh reads aren’t free: Leo waits 200 ms and Ann 100 ms, instead of 20 ms each. You pay that on every request, even when nothing is broken.',
  },
);
