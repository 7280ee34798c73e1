import { anyOf, defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import { bobHeldQuestion, cemHeldAnswer, deleted, isCausal, isDeleted, isMixedUp, sees } from './conditions';
import scenario, { ANSWER, causalAndFast, PROPOSAL, QUESTION, screenUpdate } from './scenario';
import timeline from './timeline';

const PHONES = ['Ann', 'Bob', 'Cem'];

const isIncomplete = not(
  ...PHONES.flatMap((node) => [PROPOSAL, QUESTION, ANSWER].map((text) => sees(node, text))),
);
const isLostForGood = [now.params({ resendUs: 0 }), run.has({ type: 'dropped' })];
const isHolding = anyOf(
  ...PHONES.flatMap((node) => [[{}], [{}, {}]].map((holdback) => now.node(node, { state: { holdback } }))),
);
const hasTwoOrders = [
  isCausal,
  run.inOrder(screenUpdate(QUESTION, 'Ann'), screenUpdate(PROPOSAL, 'Ann')),
  run.inOrder(screenUpdate(PROPOSAL), screenUpdate(QUESTION)),
];

export default defineSandbox({
  replays: 'delete-the-table',
  attack: ['slider 5'],
  rules: 'Try to make Cem delete the table now.',
  healthy: 'Every message arrives after its causes, so no phone has to hold one back.',
  scenario: { ...scenario, playbackUsPerSecond: 1100 * ms },
  variant: causalAndFast,
  slider: 'ann-to-cem',
  settleUs: 18 * second,
  timeline: { ...timeline, untilUs: 11 * second },
  switches: [
    { id: 'causes', label: 'Wait for causes', off: { knobs: { hold: 'arrival' } } },
    { id: 'resend', label: 'Resend after 8 s', off: { params: { resendUs: 0 } } },
  ],
  outcomes: [
    deleted,
    { when: [isMixedUp], text: 'An effect before its cause', status: 'violated' },
    {
      when: [isIncomplete, run.hasStatus('violated')],
      text: 'A chat will never be complete',
      status: 'violated',
    },
    { when: [isIncomplete], text: 'Table safe, but a chat is incomplete', status: 'degraded' },
    { when: hasTwoOrders, text: 'Table safe, but two orders', status: 'degraded' },
    { when: [run.counts('released', { atLeast: 1 })], text: 'Table safe, after a wait', status: 'degraded' },
    { when: [not(isDeleted)], text: 'The table is safe', status: 'ok' },
  ],
  reasons: [
    say('Cem’s phone showed “Yes.” on arrival, without Ann’s question.', isDeleted),
    say(
      'A phone showed a message without all that its author had seen. The table survived by luck.',
      isMixedUp,
    ),
    say(
      'Ann and Cem each wrote before seeing the other’s question. Concurrent messages may have any order.',
      ...hasTwoOrders,
      not(isIncomplete),
    ),
    say(
      'A lost message is never sent again, so all that depends on it must wait forever.',
      ...isLostForGood,
      isHolding,
    ),
    say('A message was lost, and nothing sends it again.', ...isLostForGood),
    say(
      'Ann had seen “Delete it?”, and Bob hadn’t. So his phone held her question back.',
      ...bobHeldQuestion,
    ),
    say('Bob had seen Ann’s question, and Cem hadn’t. So Cem’s phone held “Yes.” back.', ...cemHeldAnswer),
    say(
      'Each phone showed a message only after its causes, but not every message has arrived yet.',
      isIncomplete,
      ...PHONES.map((node) => now.node(node, { status: 'running' })),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make Bob’s phone hold Ann’s question back.',
      when: bobHeldQuestion,
      hint: 'What had Ann seen when she asked? Delay that message on its way to Bob.',
      solution: ['delay Bob Cem 3000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Keep causal order, but give Ann and Cem complete chats in different orders.',
      when: [...hasTwoOrders, not(isIncomplete)],
      hint: 'Make the two questions concurrent: let Ann ask before “Delete it?” reaches her.',
      solution: ['delay Ann Cem 1000ms'],
    },
  ],
});
