import { definePuzzles, goal, invoke, ms, not, run, say } from '#/course/author';
import lessonScenario, { withQuorums } from './scenario';

/** Without resends, whose timers would only add moves. */
const scenario = { ...lessonScenario, params: { ...lessonScenario.params, resendUs: 0 } };

const write = { id: 'leo-saves', at: 0, node: 'leo', op: { f: 'write', value: '$12' } };
const annReads = { id: 'ann-reads', label: 'Let Ann read', commands: [invoke('ann', 'read')] };

const isStale = run.counts('stale', { atLeast: 1 });
const isBackwards = run.violates('linearizable');
const isWriteSlow = not(run.counts('writeMs', { atMost: 210 }));
const isReadSlow = not(run.counts('readMs', { atMost: 210 }));
const hasAnnRead = run.has({ type: 'completed', node: 'ann' });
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
    kind: 'defend',
    id: 'fresh-and-fast',
    title: 'Keep the price fresh, in 210 ms',
    rules:
      'Three cities keep copies of a price. <Term name="round trip">Round trips</Term>: New York–Dublin 80 ms, Dublin–Singapore 180 ms, Singapore–New York 220 ms. After “saved”, reads must get the new price. On a normal day, requests may take 210 ms. Choose how many copies to wait for.',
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
        outcomes: [
          {
            when: [isStale],
            decidedBy: [{ type: 'sent', kind: 'store' }],
            text: 'Ann’s read missed the saved $12, and got $10',
            status: 'violated',
          },
          { when: [not(isStale)], text: 'No old price after “saved”', status: 'ok' },
        ],
        success:
          'The lab tried every order and loss of the messages between the cities, for one write and one read.',
      },
      {
        title: 'A normal day',
        failures: [
          say(
            'Leo’s write took {writeMs} ms. To reach all three copies, it had to wait for New York.',
            isWriteSlow,
          ),
          say(
            'Ann’s read took {readMs} ms. To reach all three copies, it had to wait for Singapore.',
            isReadSlow,
          ),
          say(
            'Every request was fast, but a read after “saved” got $10. The update was still on its way.',
            isStale,
          ),
        ],
        outcomes: [
          {
            when: [isWriteSlow],
            text: 'Saving waited for all 3 copies: {writeMs} ms',
            status: 'degraded',
            unit: '# ms',
            reaction: { person: 'Leo', mood: 'annoyed', says: 'I waited for New York.' },
          },
          {
            when: [isReadSlow],
            text: 'Reading waited for all 3 copies: {readMs} ms',
            status: 'degraded',
            unit: '# ms',
            reaction: { person: 'Ann', mood: 'annoyed', says: 'I waited for Singapore.' },
          },
          { when: [isStale], text: 'Fast, but a read got the old $10', status: 'violated' },
          {
            when: [not(isStale)],
            text: 'Fresh: saved in {writeMs} ms, read in {readMs} ms',
            status: 'ok',
          },
        ],
        success: 'The write took {writeMs} ms, and the reads took {readMs} ms.',
      },
    ],
    explanation:
      'Any two groups of 2 share a copy, and neither waits for the farthest city. But Leo now waits 200 ms and Ann 100 ms, instead of 20 ms each, even when nothing is broken. And the overlap only protects reads that start after “saved”.',
  },
  {
    kind: 'break',
    id: 'beat-the-quorums',
    replaces: ['old-price'],
    title: 'Show Bob $12, and then Ann $10',
    rules:
      'Three cities keep copies of a $10 price. Writes and reads wait for two: the local copy, and the first other to answer. Reads return the newer price. Leo is saving $12, and Bob is reading. Make the price go backwards. You deliver the messages, and let Ann read after Bob.',
    concept: 'Overlap isn’t linearizability',
    hints: [
      'Once two copies have $12, every read finds it. What can reads find before that?',
      'A read doesn’t change any copy. Can Bob get $12 while Dublin keeps $10?',
    ],
    scenario,
    variant: {
      ...withQuorums(2, 2),
      workload: [write, { id: 'bob-reads', at: 0, node: 'bob', op: { f: 'read' } }],
    },
    network: {
      holds: ['store', 'query'],
      untilUs: 0,
      actions: [{ ...annReads, when: [run.endsWith('bob-reads', 'ok')] }],
    },
    goals: [
      goal('Bob gets $12', 'Bob didn’t get $12', bobGets('$12')),
      goal('Then Ann gets $10', 'Ann didn’t get $10 after Bob', isBackwards),
    ],
    explanations: [
      say(
        'R + W > N only protects finished writes, and Leo’s wasn’t finished. Bob’s read included Singapore, and Ann’s didn’t. His read must store $12 on two copies before it answers: a blocking read repair. A repair in the background leaves the gap open.',
      ),
    ],
    deadEnds: [
      say('Bob got $10: neither of his two copies had the new price.', bobGets('$10')),
      say('Singapore answered first, so Ann’s read found the $12.', hasAnnRead),
      say('With $12 in Dublin and Singapore, any two copies include the new price.', hasNewPrice('dublin')),
      say('With $12 in New York and Singapore, any two copies include the new price.', hasNewPrice('york')),
    ],
    outcomes: [
      {
        when: [isBackwards],
        decidedBy: [{ type: 'delivered', kind: 'query', from: 'york' }],
        text: 'Bob got Singapore’s $12, then Ann an old $10',
        status: 'violated',
      },
      {
        when: [bobGets('$12'), hasAnnRead],
        text: 'Both reads found a copy with $12',
        status: 'ok',
      },
      { when: [bobGets('$10')], text: 'Bob read $10 first: nothing went backwards', status: 'ok' },
      { when: [not(hasAnnRead)], text: 'No wrong price, but Ann has none yet', status: 'degraded' },
    ],
    fix: { variant: { params: { writeBack: true } } },
  },
);
