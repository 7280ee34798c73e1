/**
 * A causality violation in a chat. Cem receives a reply before the question that it answers, misreads it, and
 * deletes a database table.
 */

import {
  choice,
  defineScenario,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const createPost = (id: string, at: number, node: string, value: string) =>
  ({ id, at, node, op: { f: 'post', value } }) as const;

export default defineScenario({
  protocol: 'ordered-broadcast',
  name: 'causal',
  title: 'A question that comes too late',
  summary:
    'Cem wants to delete an old table. Ann asks whether customers still use it, and Bob says yes. A message takes 1 s, but Ann’s messages to Cem take 5 s.',
  seed: 1,
  scene: 'conversation',
  playbackUsPerSecond: 850 * ms,
  nodes: [
    { id: 'Ann', role: 'screen' },
    { id: 'Bob', role: 'screen' },
    { id: 'Cem', role: 'screen' },
  ],
  links: [
    link('Ann', 'Bob', { latency: { profile: 'constant', us: second }, fifo: true }),
    link('Bob', 'Cem', { latency: { profile: 'constant', us: second }, fifo: true }),
    link('Ann', 'Cem', { latency: { profile: 'constant', us: second }, fifo: true }),
  ],
  // Longer than the round trip on the slow link, so that only a lost message is sent again.
  params: { resendUs: 8 * second },
  durable: {
    Bob: { autoReply: { to: 'Still used?', text: 'Yes.' } },
    Cem: { autoReply: { to: 'Yes.', text: 'Deleted.', unless: 'Still used?', afterUs: second } },
  },
  workload: [
    createPost('cem-asks', 200 * ms, 'Cem', 'Delete it?'),
    createPost('ann-asks', 1500 * ms, 'Ann', 'Still used?'),
  ],
  stop: { atUs: 18 * second },
  // Enough for a resend, and then the question and its answer on a much slower link.
  gracePeriodUs: 45 * second,
  faultDefaults: { atUs: 3 * second, downtimeUs: 3 * second, delayUs: 4 * second },
  primaryKnobs: ['ann-to-cem', 'reply', 'hold'],
  knobs: [
    slider('ann-to-cem', 'Ann-to-Cem delay', latency([{ from: 'Ann', to: 'Cem' }]), range(1, 6, 0.5, 's'), {
      help: 'How long Ann’s messages to Cem take. All other messages take 1 s.',
      default: 5,
      healthy: 1,
    }),
    slider('reply', 'Bob answers after', param('replyUs'), range(0.5, 5, 0.1, 's'), {
      help: 'How long after he has seen Ann’s question.',
      default: 1,
    }),
    choice('hold', 'Show messages', param('order'), {
      options: { arrival: 'on arrival', causal: 'causal order' },
      help: 'In causal order, a message is held back until everything that its author had seen is on the screen.',
      default: 'arrival',
    }),
  ],
  actions: [],
  spec: 'conversation',
  explore: {
    maxDuplicated: 1,
    depth: 60,
    states: 100_000,
    params: { resendUs: 0 },
    workload: [createPost('ann-asks', 0, 'Ann', 'Still used?')],
  },
});
