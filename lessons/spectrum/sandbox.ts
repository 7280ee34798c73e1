import { anyOf, defineSandbox, invoke, ms, not, now, run, say } from '#/course/author';
import { chooses, FOODS, FRIENDS, isReplyFirst } from './conditions';
import { dinner, sequentialFast } from './scenario';
import timeline from './timeline';

const hasSequencer = now.params({ order: 'first is sequencer' });
const holdsBack = now.params({ holdsBack: true });
const isSplit = FOODS.map(({ idea }) => anyOf(...FRIENDS.map((name) => chooses({ [name]: idea }))));
const isUndecided = anyOf(...FRIENDS.map((name) => chooses({ [name]: null })));
const eatsAlone = (name: string) =>
  anyOf(
    chooses({ Ann: 'Sushi?', Bob: 'Sushi?', Cem: 'Sushi?', [name]: 'Pizza?' }),
    chooses({ Ann: 'Pizza?', Bob: 'Pizza?', Cem: 'Pizza?', [name]: 'Sushi?' }),
  );
/** On a normal day, Ann's round trip to the sequencer takes 60 ms. */
const hasWaited = run.counts('wrote', { atLeast: 61 });

export default defineSandbox({
  replays: 'eat-alone',
  attack: ['delay Ann Bob 50ms', 'slider 150'],
  rules: 'Try to make one of them eat alone now.',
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
  timeline: { ...timeline, untilUs: 440 * ms },
  switches: [
    { id: 'sequencer', label: 'One sequencer', off: { knobs: { consistency: 'causal' } } },
    { id: 'hold', label: 'Hold early messages back', off: { params: { holdsBack: false } } },
  ],
  outcomes: [
    ...FRIENDS.map(
      (person) =>
        ({
          when: [eatsAlone(person)],
          text: `${person} eats alone`,
          status: 'violated',
          reaction: { person, mood: 'annoyed', says: 'Where are you?' },
        }) as const,
    ),
    { when: isSplit, text: 'They go to two restaurants', status: 'violated' },
    { when: [isReplyFirst], text: 'A reply came first', status: 'violated' },
    { when: [isUndecided], text: 'Not all three have a plan', status: 'degraded' },
    { when: [run.violates('sequential')], text: 'Together, but the chats differ', status: 'degraded' },
    { when: [hasWaited], text: 'Together, but a write took {wrote} ms', status: 'degraded' },
    { when: [not(isUndecided)], text: 'All three eat together', status: 'ok' },
  ],
  reasons: [
    say(
      'A server showed “OK.” before a message that Ann had seen. Even causal consistency forbids that.',
      isReplyFirst,
    ),
    say(
      'Ann answered before she had seen both suggestions. Sequential consistency allows that.',
      ...isSplit,
      hasSequencer,
      holdsBack,
    ),
    say(
      'Ann answered before “Sushi?” had reached her, so her “OK.” meant pizza.',
      ...isSplit,
      run.returns('ann-looks', 'Pizza?'),
    ),
    say(
      'The chats have the suggestions in different orders. Causal consistency allows that for concurrent messages.',
      ...isSplit,
      holdsBack,
    ),
    say('The servers showed messages as they arrived, and so in different orders.', ...isSplit),
    say(
      '“Pizza?” hasn’t reached the sequencer. Without a number, no server may show it, not even Ann’s.',
      hasSequencer,
      run.has({ type: 'sent', kind: 'request' }),
      not(now.stores('Bob', 'screen', 'Pizza?')),
    ),
    say(
      'All three read the sequencer’s order. For that, every message must go through Bob’s server.',
      not(isUndecided),
      hasSequencer,
      holdsBack,
    ),
    say(
      'All three found the same food above “OK.” That was luck: this chat doesn’t promise one order.',
      not(isUndecided),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, make Ann eat alone.',
      when: [eatsAlone('Ann'), hasSequencer, holdsBack],
      hint: 'Sequential consistency allows a stale read. Let “1. Pizza?” reach Ann, but not “2. Sushi?”.',
      solution: ['drop post 2 Bob>Ann'],
    },
    {
      id: 'sandbox-2',
      text: 'Make Cem eat alone, while the sequencer is on.',
      when: [eatsAlone('Cem'), hasSequencer],
      hint: 'Numbers help only if a server waits for the missing ones. Switch that off, and keep “2. Sushi?” from Cem.',
      solution: ['off hold', 'drop post 2 Bob>Cem'],
    },
  ],
});
