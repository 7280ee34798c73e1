import {
  adapt,
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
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
  readsOldCopy,
  replyArrives,
} from './conditions';
import scenario, { writeOneReadOne, writeTwoReadTwo } from './scenario';
import timeline from './timeline';

const overlaps = now.params({ writeQuorum: 2, readQuorum: 2 });
const areBothServed = run.counts('reads', 2);
const isEarly = run.counts('early', { atLeast: 1 });
const isAnnUpdatedDirectly = run.inOrder(
  { type: 'delivered', kind: 'store', from: 'singapore', to: 'york' },
  { type: 'sent', kind: 'answer', to: 'ann' },
);
const READERS = [
  { name: 'Bob', node: 'bob', home: 'dublin', city: 'Dublin' },
  { name: 'Ann', node: 'ann', home: 'york', city: 'New York' },
];
const gets = (node: string, price: string) => run.returns(`${node}-reads`, price);
const readsStalePrice = (node: string) => [
  isStale,
  gets(node, '$10'),
  run.inOrder({ type: 'completed', node: 'leo' }, { type: 'invoked', node }),
];
const isUnserved = (node: string) => not(run.endsWith(`${node}-reads`, 'ok'));
const isReadSlow = run.counts('readMs', { atLeast: 301 });
const areCitiesUndisturbed = not(
  anyOf(used('slider'), ...['store', 'stored', 'query', 'value'].map(disturbed)),
);
/** A late write counts as a test, because it makes the reads overlap it. */
const isUntested = [not(isReadSlow), areCitiesUndisturbed, not(disturbed('write'))];
const showsUnconfirmedPrice = [not(hasAnsweredLeo), gets('bob', '$12'), gets('ann', '$12')];
const readAt = (node: string, at: number) => ({ id: `${node}-reads`, at, node, op: { f: 'read' } });
const storeReachesDublin = { type: 'delivered', kind: 'store', from: 'singapore', to: 'dublin' } as const;
const readReachesDublin = { type: 'delivered', kind: 'read', to: 'dublin' } as const;
const replyToBob = (from: string) => ({ type: 'delivered', kind: 'value', from, to: 'dublin' }) as const;
/** Leo's write stays in Singapore, and is never confirmed. */
const strandsWrite = ['drop store 1 singapore>dublin', 'drop store 1 singapore>york'];
const asksAfterBob = keyMoment(
  { before: { type: 'delivered', kind: 'read', to: 'york' } },
  'Bob got $12, but Ann asks New York, which still has $10.',
  gets('bob', '$12'),
  not(hasNewPrice('york')),
);

export default defineSandbox({
  replays: 'keep-leo-waiting',
  attack: ['slider 250'],
  rules: 'Try to show an outdated price.',
  healthy: 'Leo waits 200 ms, for Dublin. Bob and Ann each wait 180 ms, and get $12.',
  // The customers don't wait for “saved” here, so that their reads can overlap the write.
  scenario: adapt(scenario, {
    script: [],
    playbackUsPerSecond: 70 * ms,
    knobs: { link: { label: 'Delay to New York' } },
  }),
  variant: {
    ...writeTwoReadTwo,
    params: { writeBack: true, resendUs: 0 },
    workload: [
      { id: 'leo-saves', at: 10 * ms, node: 'leo', op: { f: 'write', value: '$12' } },
      readAt('bob', 230 * ms),
      readAt('ann', 450 * ms),
    ],
  },
  slider: 'link',
  timeline: {
    ...timeline,
    untilUs: 700 * ms,
    // A read's own messages only matter once a fault has hit one.
    arrows: timeline.arrows.map((arrow) =>
      arrow.on.kind === 'value' ? { ...arrow, when: [anyOf(disturbed('query'), disturbed('value'))] } : arrow,
    ),
  },
  switches: [
    {
      id: 'quorums',
      label: 'Quorums of 2',
      off: writeOneReadOne,
      attack: ['off quorums', 'late store 1 singapore>dublin 200ms'],
      round: {
        goal: 'Writes and reads use only one copy. Show Bob $10 after “saved”.',
        start: ['off quorums', 'late store 1 singapore>dublin 20ms'],
        prompt: 'Bob reads in Dublin. Drag the head of the arrow that takes $12 there, to make it later.',
        // Read repair is the next round's subject.
        timeline: {
          ...timeline,
          untilUs: 700 * ms,
          arrows: [
            ...timeline.arrows.filter(({ isDeciding }) => isDeciding),
            { on: { type: 'sent', kind: 'query', from: 'dublin', to: 'york' } },
            { on: { type: 'sent', kind: 'value', from: 'york' } },
          ],
          bars: timeline.bars.filter(({ label }) => label !== 'repair'),
        },
        misses: [
          say(
            'The $12 reached Dublin {gap} before Bob’s read did. Make it arrive after his read.',
            run.inOrder(storeReachesDublin, readReachesDublin),
          ),
        ],
        cures: [
          {
            ...say(
              'The write and Bob’s read both included New York, so he got $12. The price: Leo waited {writeMs} ms, and Bob waited too.',
              gets('bob', '$12'),
              run.inOrder({ ...replyArrives, from: 'york' }, { type: 'sent', kind: 'answer', to: 'leo' }),
              run.has({ ...replyToBob('york'), contains: '$12' }),
            ),
            keyMoment: keyMoment(
              { after: readReachesDublin },
              'Dublin still has $10, but it asks the other cities first.',
              not(hasNewPrice('dublin')),
              hasNewPrice('york'),
            ),
          },
        ],
      },
    },
    {
      id: 'repair',
      label: 'Read repair',
      off: { params: { writeBack: false } },
      attack: ['off repair', 'cut dublin york from 230ms to 290ms', ...strandsWrite],
      round: {
        goal: 'Read repair is off. Show Bob $12, and then Ann $10.',
        start: ['off repair', 'cut dublin york from 80ms to 140ms', ...strandsWrite],
        prompt: 'Leo’s $12 is stuck in Singapore. Drag the cut, so that Bob’s read needs Singapore’s reply.',
        timeline: {
          ...timeline,
          untilUs: 700 * ms,
          arrows: [...timeline.arrows, { on: { type: 'sent', kind: 'query' }, label: '' }],
        },
        misses: [
          say(
            'Leo never heard “saved”, so $10 is allowed. New York answered Bob first: can you stop that reply?',
            gets('bob', '$10'),
            gets('ann', '$10'),
            not(isSaved),
          ),
          say(
            'Too late: the cut hit Ann’s read. Leo never heard “saved”, so $10 and then $12 is allowed.',
            gets('bob', '$10'),
            gets('ann', '$12'),
            not(isSaved),
          ),
        ],
        breaks: [
          {
            ...say(
              'Bob’s read found $12 in Singapore, but stored it nowhere. Ann’s read used the other two cities, which had $10.',
              isBackwards,
              not(hasNewPrice('dublin')),
              not(hasNewPrice('york')),
            ),
            keyMoment: asksAfterBob,
          },
        ],
        cures: [
          {
            ...say(
              'Bob’s read stored $12 in two cities before it answered, so Ann got $12 too. The price: Bob waited {readMs} ms.',
              gets('bob', '$12'),
              gets('ann', '$12'),
              run.inOrder(
                { type: 'delivered', kind: 'stored', to: 'dublin' },
                { type: 'completed', node: 'bob' },
              ),
            ),
            keyMoment: keyMoment(
              { before: { type: 'delivered', kind: 'store', from: 'dublin', to: 'york' } },
              'Bob waits while his read takes $12 to New York.',
              not(hasNewPrice('york')),
              isUnserved('bob'),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Once $12 is saved or seen, reads give $12',
    keptIf: not(anyOf(isStale, isBackwards)),
    failures: [
      ...READERS.map(({ name, node }) => ({
        ...say(`${name} got the old price after “saved”`, ...readsStalePrice(node)),
        reaction: { ...annProtests, person: name },
      })),
      { ...say('A read gave $12, and a later one $10'), reaction: annProtests },
    ],
  },
  price: {
    text: 'Save within 500 ms, read within 300 ms',
    keptIf: allOf(isSaved, areBothServed, not(isLeoKeptWaiting), not(isReadSlow)),
    failures: [
      { ...say('Leo never heard “saved”', not(isSaved)), reaction: neverSaved.reaction },
      say('Not every customer got a price', not(areBothServed)),
      { ...say('Leo waited {writeMs} ms', isLeoKeptWaiting), reaction: keptWaiting.reaction },
      say('A customer waited {readMs} ms'),
    ],
  },
  reasons: [
    ...READERS.map(({ name, node, home, city }) => ({
      ...say(
        `R + W is only 2: the write waited only for Singapore, and ${name}’s read used only ${city}.`,
        ...readsStalePrice(node),
      ),
      keyMoment: readsOldCopy(name, home, city),
    })),
    {
      ...say(
        'Leo was still waiting for “saved”. One read found the $12, and a later read used only copies without it.',
        isBackwards,
      ),
      keyMoment: asksAfterBob,
    },
    say(
      'Leo’s request never reached Singapore, so $10 is still right. Quorums don’t cover the way to his own city.',
      not(hasReceivedWrite),
    ),
    say(
      'Singapore confirmed the write, but Leo never got that answer. Quorums don’t cover that. No read was stale.',
      not(isSaved),
      hasAnsweredLeo,
    ),
    {
      ...say(
        'Both customers got $12, which is allowed. Quorums don’t undo a write that was never confirmed.',
        ...showsUnconfirmedPrice,
      ),
      keyMoment: keyMoment(
        { after: { type: 'completed', node: 'bob' } },
        'Bob reads $12, although Leo has never heard “saved”.',
        gets('bob', '$12'),
        not(isSaved),
      ),
    },
    say(
      'Singapore stored $12, but couldn’t confirm a second copy. No read was stale, but a write needs two cities.',
      not(isSaved),
    ),
    ...READERS.flatMap(({ name, node, home, city }) => [
      say(
        `${city} couldn’t finish ${name}’s read with a second city. No read was stale, but a quorum needs two.`,
        run.has({ type: 'delivered', from: node }),
        run.has({ type: 'sent', to: node }, 0),
        run.has({ type: 'crashed', node: home }, 0),
      ),
      say(
        `${name} got no answer from ${city}. No read was stale, but quorums cover only faults in other cities.`,
        isUnserved(node),
      ),
    ]),
    {
      ...say(
        'No read was stale, but Leo’s own link to Singapore was slow, and no choice of quorums shortens that.',
        isLeoKeptWaiting,
        isLeosLinkHit,
      ),
      keyMoment: awaitsAnswer,
    },
    say(
      'Every message between the cities came on time. Try slowing or cutting a link from Singapore.',
      ...isUntested,
    ),
    {
      ...say(
        'A quorum of two can leave out the slowest city, but it must wait for the faster of the other two.',
        isLeoKeptWaiting,
      ),
      keyMoment: needsOneReply,
    },
    say(
      'A customer’s own link was slow, and no choice of quorums shortens that.',
      isReadSlow,
      anyOf(disturbed('read'), ...READERS.map(({ node }) => disturbed({ kind: 'answer', to: node }))),
    ),
    say(
      'A read needs a second city. The short trip between Dublin and New York was slow or failed, so it took longer.',
      isReadSlow,
    ),
    say('A read began before “saved”, so its $10 is allowed.', isEarly),
    say(
      'Leo’s own link was slow, which adds to his wait. Both customers still got $12.',
      isLeosLinkHit,
      overlaps,
    ),
    {
      ...say(
        'Each request waited only for the first other city to answer, and both customers got $12.',
        overlaps,
      ),
      keyMoment: needsOneReply,
    },
    say(
      'That was luck: R + W is only 2, but Bob’s read repair took $12 to Ann’s city in time.',
      not(isAnnUpdatedDirectly),
    ),
    say('That was luck: R + W is only 2, but $12 reached both customers’ cities in time.'),
  ],
});
