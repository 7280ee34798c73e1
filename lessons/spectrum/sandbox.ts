import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  invoke,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
} from '#/course/author';
import {
  aloneOutcome,
  chooses,
  differentOrders,
  earlyAnswer,
  eatsAlone,
  FOODS,
  FRIENDS,
  hasInOrder,
  isReplyFirst,
  READS,
  replyFirst,
  shows,
  splitOutcome,
  staleRead,
} from './conditions';
import { dinner, sequentialFast } from './scenario';
import { orderTimeline } from './timeline';

const hasSequencer = now.params({ order: 'first is sequencer' });
const isUndecided = anyOf(...FRIENDS.map((name) => chooses({ [name]: null })));
const isUntested = [not(isUndecided), not(anyOf(used('slider'), disturbed('post'), disturbed('request')))];
const haveTwoOrders = run.violates('sequential');
const isMixedUp = anyOf(allOf(...splitOutcome.when), isReplyFirst, haveTwoOrders);
const readsOnlyReply = anyOf(
  ...(['Bob', 'Cem'] as const).map((name) => allOf(run.has(READS[name]), chooses({ [name]: null }))),
);
const wasHeldBack = run.counts('released', { atLeast: 1 });
const losesPost = run.has({ type: 'dropped', kind: 'post' });
/** On a normal day, Ann's round trip to the sequencer takes 60 ms. */
const hasWaited = run.counts('wrote', { atLeast: 61 });
const allPick = (idea: string) => chooses({ Ann: idea, Bob: idea, Cem: idea });

export default defineSandbox({
  replays: 'two-restaurants',
  attack: ['slider 180'],
  rules: 'Try to mix up their dinner plans.',
  healthy: 'Bob’s server numbers the messages, and all three eat sushi.',
  scenario: {
    ...dinner,
    workload: dinner.workload.filter(({ node, op }) => node === 'Ann' || op.f !== 'get'),
    stop: { atUs: 1000 * ms },
    playbackUsPerSecond: 48 * ms,
  },
  variant: {
    ...sequentialFast,
    params: { resendUs: 400 * ms },
    script: ['Bob', 'Cem'].map((node) => ({
      when: { type: 'persisted', node, key: 'screen', contains: 'OK.' },
      afterUs: 5 * ms,
      command: invoke(node, 'get'),
    })),
  },
  slider: 'bob-to-cem',
  settleUs: 1200 * ms,
  timeline: { ...orderTimeline, untilUs: 440 * ms },
  switches: [
    {
      id: 'hold',
      label: 'Hold early messages back',
      off: { params: { holdsBack: false } },
      attack: ['off hold', 'off sequencer', 'slider 180'],
      round: {
        goal: 'There is no sequencer, and no early message is held back.',
        prompt: 'Bob’s “Sushi?” doesn’t reach Cem in time. Watch what Cem reads above “OK.”',
        cures: [
          {
            ...say(
              'Cem’s server held “OK.” until “Sushi?” came, so he picked sushi too. That is causal consistency: no reply comes first.',
              wasHeldBack,
              hasInOrder('Cem', 'Sushi?', 'OK.'),
              allPick('Sushi?'),
            ),
            keyMoment: keyMoment(
              { after: { type: 'delivered', kind: 'post', to: 'Cem', contains: 'OK.' } },
              '“OK.” is here, but Cem’s server waits for “Sushi?”',
              not(now.stores('Cem', 'screen', 'OK.')),
              not(now.stores('Cem', 'screen', 'Sushi?')),
            ),
          },
        ],
        timeline: { ...orderTimeline, untilUs: 280 * ms, bars: [] },
      },
    },
    {
      id: 'sequencer',
      label: 'One sequencer',
      off: { knobs: { consistency: 'causal' } },
      attack: ['off sequencer', 'delay Ann Bob 50ms from 10ms to 40ms'],
      round: {
        goal: 'The chat is causal, but has no sequencer. Split the friends up.',
        start: ['off sequencer', 'delay Ann Bob 50ms from 100ms to 130ms'],
        prompt: 'Ann’s link to Bob is briefly slow. Drag that bar, so that “Pizza?” and “Sushi?” cross.',
        timeline: { ...orderTimeline, untilUs: 260 * ms },
        misses: [
          say(
            'Bob had “Pizza?” before he wrote “Sushi?”, so causal order put it first for everybody. Delay “Pizza?”.',
            ...FRIENDS.map((name) => hasInOrder(name, 'Pizza?', 'Sushi?')),
          ),
        ],
        breaks: [
          {
            ...differentOrders('Bob'),
            text: 'Ann and Bob each wrote before seeing the other’s suggestion. Causal consistency lets each server put its own first.',
          },
        ],
        cures: [
          {
            ...say(
              'Bob’s server numbered “Sushi?” first, and every chat followed. The price: Ann waited {wrote} ms for her own message.',
              ...FRIENDS.map((name) => hasInOrder(name, 'Sushi?', 'Pizza?')),
              hasWaited,
            ),
            keyMoment: keyMoment(
              { after: shows('Bob', 'Sushi?') },
              'The sequencer puts “Sushi?” first, while Ann still waits.',
              not(now.stores('Ann', 'screen', 'Pizza?')),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Plans agree, and the chats fit one order',
    keptIf: not(isMixedUp),
    failures: [
      { ...say('Ann ate alone', eatsAlone('Ann')), reaction: aloneOutcome('Ann').reaction },
      { ...say('Bob ate alone', eatsAlone('Bob')), reaction: aloneOutcome('Bob').reaction },
      { ...say('Cem ate alone', eatsAlone('Cem')), reaction: aloneOutcome('Cem').reaction },
      say('They went to two restaurants', ...splitOutcome.when),
      say('A reply appeared before its cause', isReplyFirst),
      say('Their chats had different orders'),
    ],
  },
  price: {
    text: 'All three end up with a plan',
    keptIf: not(isUndecided),
    failures: [say('Not all three had a plan')],
  },
  reasons: [
    say(
      'A server showed “OK.” before any suggestion, so its reader had no food to pick. Even causal consistency forbids that.',
      isReplyFirst,
      readsOnlyReply,
    ),
    say(
      'Two friends got the messages at different times, and read different chats. The third hasn’t read “OK.” yet.',
      isMixedUp,
      isUndecided,
    ),
    {
      ...staleRead,
      text: 'Ann read an old chat without “Sushi?”, so her “OK.” meant pizza. Only linearizability forbids a stale read.',
    },
    {
      ...replyFirst,
      text: 'Cem’s server showed “OK.” without waiting for “Sushi?”. Even causal consistency forbids that.',
    },
    ...(['Cem', 'Bob'] as const).map((name) => ({
      ...differentOrders(name),
      text: `Ann and ${name} got the suggestions in different orders. Agreeing on one order needs both switches.`,
    })),
    ...(['Cem', 'Bob'] as const).map((reader) => ({
      ...say(
        `${reader}’s server showed “OK.” before a message that Ann had seen. Even causal consistency forbids that.`,
        run.hasFacts({ missingCause: { reader } }),
      ),
      keyMoment: keyMoment(
        { after: READS[reader] },
        `${reader} reads “OK.”, but a suggestion is missing above it.`,
        isReplyFirst,
      ),
    })),
    say('No single order explains what they read. Agreeing on one order needs both switches.', haveTwoOrders),
    earlyAnswer,
    ...FRIENDS.map((name) =>
      say(
        `${name}’s server is down, and no ordering rule can replace it.`,
        isUndecided,
        now.node(name, { status: 'crashed' }),
      ),
    ),
    say(
      '“Pizza?” hasn’t reached the sequencer, so no server may show it. One order needs that connection.',
      isUndecided,
      hasSequencer,
      not(now.stores('Bob', 'screen', 'Pizza?')),
    ),
    say(
      'Not every chat shows Ann’s “OK.” yet. No ordering rule says when a message arrives.',
      isUndecided,
      not(...FRIENDS.map((name) => now.stores(name, 'screen', 'OK.'))),
    ),
    say(
      'No chat message was lost or delayed. Try dropping a suggestion, or slowing one of Bob’s links.',
      ...isUntested,
    ),
    say('A message arrived early, and its server held it back until the missing one was there.', wasHeldBack),
    say(
      'By luck, they all picked the same food. With a switch off, this chat doesn’t promise one order.',
      used('off'),
    ),
    say(
      'All three read the sequencer’s order. For that, Ann waited {wrote} ms for one of her own messages.',
      hasWaited,
    ),
    say(
      'A message was lost, so the sequencer had to send it again. All three read the same order.',
      losesPost,
    ),
    {
      ...say(
        'Every message went through Bob’s server and got a number, so “OK.” couldn’t overtake a suggestion.',
        not(isUndecided),
      ),
      keyMoment: keyMoment(
        { before: shows('Cem', 'OK.') },
        '“OK.” is number 3, so Cem gets it after both suggestions.',
        ...FOODS.map(({ idea }) => now.stores('Cem', 'screen', idea)),
      ),
    },
  ],
});
