import {
  adapt,
  anyOf,
  definePuzzles,
  disturbed,
  goal,
  invoke,
  keyMoment,
  ms,
  not,
  now,
  range,
  run,
  say,
  sayTiming,
  set,
} from '#/course/author';
import {
  annProtests,
  awaitsAnswer,
  hasAnsweredLeo,
  hasNewPrice,
  hasReceivedWrite,
  isBackwards,
  isLeoKeptWaiting,
  isLeosLinkHit,
  isSaved,
  isStale,
  keptWaiting,
  needsOneReply,
  neverSaved,
  OTHER_CITIES,
  readsOldCopy,
  replyArrives,
} from './conditions';
import lessonScenario, { withQuorums } from './scenario';
import timeline from './timeline';

/** Without resends, whose timers would only add moves. */
const scenario = { ...lessonScenario, params: { ...lessonScenario.params, resendUs: 0 } };

const write = { id: 'leo-saves', at: 0, node: 'leo', op: { f: 'write', value: '$12' } };
const annReads = { id: 'ann-reads', label: 'Let Ann read', commands: [invoke('ann', 'read')] };

const MAX_WAIT_MS = 210;
const isWriteSlow = not(run.counts('writeMs', { atMost: MAX_WAIT_MS }));
const isReadSlow = not(run.counts('readMs', { atMost: MAX_WAIT_MS }));
const answersLast = (from: string) => run.inOrder(replyArrives, { ...replyArrives, from });
const awaitsReply = (from: string, city: string) =>
  keyMoment(
    { before: { ...replyArrives, from } },
    `Every city has $12, but Leo waits for ${city}’s reply.`,
    hasNewPrice('york'),
    hasNewPrice('dublin'),
    not(hasAnsweredLeo),
  );
const hasAnnRead = run.has({ type: 'completed', node: 'ann' });
const bobGets = (price: string) => run.returns('bob-reads', price);

const annAsks = { type: 'invoked', node: 'ann' } as const;
const leoHears = { type: 'completed', node: 'leo' } as const;
const yorkStores = { type: 'persisted', node: 'york' } as const;
const annGetsOldPrice = run.has({ type: 'completed', node: 'ann', contains: '$10' });

const listSizes = (knob: string) =>
  [1, 2, 3].map((size) => ({
    id: `${knob}-${size}`,
    label: size === 1 ? '1 copy' : `${size} copies`,
    variant: { knobs: { [knob]: size } },
  }));

export default definePuzzles(
  {
    kind: 'live',
    id: 'keep-leo-waiting',
    title: 'Keep Leo waiting',
    situation:
      'Three cities keep copies of a pizza’s price. Leo raises it to $12 in Singapore. Once it is saved, Ann and Bob read the copies in their own cities.',
    rules: 'Make Leo wait more than 500 ms for “saved”. His change must still succeed.',
    concept: 'Consistency costs latency',
    hints: ['Singapore has the new price at once. What does it wait for, before it answers?'],
    scenario: adapt(scenario, {
      name: scenario.name,
      playbackUsPerSecond: 70 * ms,
      knobs: { link: { label: 'Delay to New York' } },
    }),
    variant: withQuorums(3, 1),
    healthy: 'Leo waits 240 ms. After that, both customers get the new price at once.',
    slider: 'link',
    timeline,
    goal: [isLeoKeptWaiting],
    solution: ['slider 250'],
    outcomes: [
      keptWaiting,
      neverSaved,
      { when: [isSaved], text: 'Leo waited only {writeMs} ms', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'His wait is the time on his own link, plus the round trip to the slowest copy.',
          isLeosLinkHit,
        ),
        keyMoment: awaitsAnswer,
      },
      ...OTHER_CITIES.map(([node, city]) => ({
        ...say(
          `Singapore had the price at once, but it waited for the slowest copy: ${city}, there and back.`,
          answersLast(node),
        ),
        keyMoment: awaitsReply(node, city),
      })),
    ],
    misses: [
      say(
        'His request never reached Singapore, but your goal needs a write that succeeds.',
        not(hasReceivedWrite),
      ),
      say('Singapore confirmed the write, but Leo never got that answer.', not(isSaved), hasAnsweredLeo),
      ...OTHER_CITIES.flatMap(([node, city]) => [
        say(
          `The $12 never reached ${city}, and his write needs all three cities. Try a delay instead.`,
          not(hasNewPrice(node)),
        ),
        say(
          `${city}’s reply never reached Singapore, which needs both replies. Try a delay instead.`,
          run.has({ ...replyArrives, from: node }, 0),
        ),
      ]),
      {
        ...say(
          'Singapore crashed, and forgot that Leo was waiting.',
          not(isSaved),
          run.has({ type: 'crashed', node: 'singapore' }),
        ),
        unreached: 'The sample lacks it: crash singapore from 50ms to 100ms.',
      },
      say(
        'You slowed a message that he waits for, but not enough to pass 500 ms.',
        run.counts('writeMs', { atLeast: 241 }),
      ),
      say(
        'Dublin’s reply still came no later than New York’s, and only the slowest reply counts.',
        anyOf(disturbed('store'), disturbed('stored')),
      ),
      say('Leo waited as long as usual: you slowed neither Singapore’s updates nor the replies to them.'),
    ],
    harderGoal: {
      id: 'fast-but-stale',
      text: 'Let Ann ask after “saved”, and still get the old $10.',
      when: [isStale],
      system: {
        scenario: adapt(scenario, {
          name: scenario.name,
          script: [],
          stop: { atUs: 430 * ms },
          playbackUsPerSecond: 70 * ms,
          knobs: { link: { kind: range(110, 350, 20, 'ms') } },
        }),
        variant: withQuorums(2, 1),
        // The end changes nothing. It makes the bar as long as her read.
        action: { label: 'Ann asks', command: invoke('ann', 'read'), endCommand: set('readQuorum', 1) },
        faultDurationUs: 20 * ms,
        settleUs: 30 * ms,
        timeline: {
          ...timeline,
          untilUs: 400 * ms,
          arrows: [
            { on: { type: 'sent', kind: 'store' }, isDeciding: true },
            { on: { type: 'sent', kind: 'stored', from: 'dublin' }, isDeciding: true },
          ],
          bars: [
            ...timeline.bars.slice(0, 1),
            { from: yorkStores, until: [], label: 'has $12', tone: 'stored' },
          ],
        },
      },
      start: ['slider 110', 'action from 60ms to 80ms'],
      prompt: 'Leo now waits for two copies, and Ann asks too early. Drag “Ann asks”, and set the delay.',
      hint: 'Leo waits for Dublin, there and back. Can the $12 still be on its way to New York after that?',
      solution: ['slider 310', 'action from 250ms to 270ms'],
      outcomes: [
        { when: [isStale], text: 'Leo was fast, but Ann got the old $10', status: 'violated' },
        { when: [annGetsOldPrice], text: 'Ann got $10, but asked too early', status: 'ok' },
        { when: [hasAnnRead], text: 'Ann got the new $12', status: 'ok' },
      ],
      explanations: [
        {
          ...say(
            'The slow link no longer keeps Leo waiting. But Ann read her copy before the new price reached it.',
          ),
          keyMoment: readsOldCopy('Ann', 'york', 'New York'),
        },
      ],
      misses: [
        sayTiming(
          'She asked {gap} before Leo heard “saved”. Until then, $10 is still a correct answer.',
          annGetsOldPrice,
          run.inOrder(annAsks, leoHears),
        ),
        say(
          'New York had it {gap} before “saved”. With a link this fast, no moment can work.',
          run.inOrder(yorkStores, leoHears),
        ),
        sayTiming(
          'It reached New York {gap} before her question did.',
          run.inOrder(yorkStores, { type: 'delivered', from: 'ann' }),
        ),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'fresh-and-fast',
    title: 'Keep the price fresh, in 210 ms',
    situation:
      'Three cities keep copies of a price, and a read returns the newest that it finds. Round trips: New York–Dublin 80 ms, Dublin–Singapore 180 ms, Singapore–New York 220 ms.',
    rules:
      'Show no old price after “saved”, even if we delay messages. On a normal day, no read or write may take more than 210 ms.',
    concept: 'Latency or consistency',
    hints: [
      'The written copies and the read copies must overlap. Which settings have to wait for the slowest link?',
    ],
    scenario: { ...scenario, stop: { atUs: 550 * ms }, playbackUsPerSecond: 70 * ms },
    timeline: { ...timeline, untilUs: 550 * ms },
    choices: [
      { label: 'Writes wait for', options: listSizes('write-quorum') },
      { label: 'Reads wait for', options: listSizes('read-quorum') },
    ],
    trials: [
      {
        title: 'Slow messages',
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
            decidedBy: [{ type: 'sent', kind: 'store', to: 'york' }],
            text: 'Ann got $10 after “saved”',
            reaction: annProtests,
            status: 'violated',
          },
          { when: [not(isStale)], text: 'No old price after “saved”', status: 'ok' },
        ],
        success:
          'We tried every order and loss of the messages between the cities, for one write and one read.',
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
            text: 'Leo waited {writeMs} ms',
            status: 'degraded',
            reaction: { person: 'Leo', mood: 'annoyed', says: 'Why so slow?' },
          },
          {
            when: [isReadSlow],
            text: 'Ann waited {readMs} ms',
            status: 'degraded',
            reaction: { person: 'Ann', mood: 'annoyed', says: 'Why so slow?' },
          },
          { when: [isStale], text: 'Fast, but stale', status: 'violated' },
          {
            when: [not(isStale)],
            text: 'Fresh and fast',
            status: 'ok',
          },
        ],
        success: 'The write took {writeMs} ms, and the slowest read {readMs} ms.',
        keyMoments: [
          awaitsReply('york', 'New York'),
          keyMoment(
            { before: { type: 'delivered', kind: 'value', from: 'singapore', to: 'york' } },
            'Ann’s read is still waiting for Singapore’s reply.',
            now.params({ readQuorum: 3 }),
            not(hasAnnRead),
          ),
          readsOldCopy('Ann', 'york', 'New York'),
          needsOneReply,
        ],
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
    situation:
      'Three cities keep copies of a $10 price. Writes and reads wait for two: the local copy, and the first other to answer. Reads return the newer price. Leo is saving $12, and Bob is reading.',
    rules: 'Show Bob the new $12, and afterwards show Ann the old $10. You deliver the messages.',
    concept: 'Overlap isn’t linearizability',
    hints: [
      'Once two copies have $12, every read finds it. What can reads find before that?',
      'A read doesn’t change any copy. Can Bob get $12 while Dublin keeps $10?',
    ],
    scenario: { ...scenario, scene: 'tall-cities' },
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
      say('Both copies still had $10 when Bob’s read checked them.', bobGets('$10')),
      say('Singapore answered first, so Ann’s read found the $12.', hasAnnRead),
      say('With $12 in Dublin and Singapore, Ann’s read will always find it.', hasNewPrice('dublin')),
      say('With $12 in New York and Singapore, Ann’s read will always find it.', hasNewPrice('york')),
    ],
    outcomes: [
      {
        when: [isBackwards],
        decidedBy: [{ type: 'delivered', kind: 'query', from: 'york' }],
        text: 'Bob got Singapore’s $12, then Ann an old $10',
        reaction: annProtests,
        status: 'violated',
      },
      {
        when: [bobGets('$12'), hasAnnRead],
        text: 'Both reads found a copy with $12',
        isFinal: true,
        status: 'ok',
      },
      {
        when: [bobGets('$10')],
        text: 'Bob read $10 first: nothing went backwards',
        status: 'ok',
        isFinal: true,
      },
      { when: [not(hasAnnRead)], text: 'No wrong price, but Ann has none yet', status: 'degraded' },
    ],
    fix: { variant: { params: { writeBack: true } } },
  },
);
