/** Three people plan their dinner in one chat, each at a server of their own. How much the servers promise is one setting. */

import { choice, latency, link, ms, param, range, second, slider, startOf, steady } from '#/author';
import { chat } from '#/protocols/posts/usual';
import type { Authored, Scenario } from '#/scenarios';

const takes = (us: number) => steady(us);
const says = (node: string, value: string) => ({ node, op: { f: 'append', value } });
const looks = (node: string) => ({ node, op: { f: 'get' } });

export default {
  ...chat,
  name: 'spectrum',
  title: 'One chat, four promises',
  summary:
    'Ann, Bob and Cem plan their dinner in a chat. Each of them uses a server nearby. Ann writes “Pizza?”, and Bob writes “Sushi?” at the same time. Ann looks at the chat and writes “OK.” Then Bob and Cem look.',
  seed: 1,
  nodes: [
    { id: 'Bob', role: 'screen', x: 50, y: 24 },
    { id: 'Ann', role: 'screen', x: 18, y: 70 },
    { id: 'Cem', role: 'screen', x: 82, y: 70 },
  ],
  links: [
    link('Ann', 'Bob', takes(30_000)),
    link('Ann', 'Cem', takes(30_000)),
    { between: ['Bob', 'Cem'], rules: takes(150_000), back: takes(30_000) },
  ],
  params: { order: 'one copy' },
  workload: [
    { id: 'ann-writes', at: 10 * ms, ...says('Ann', 'Pizza?') },
    { id: 'bob-writes', at: 20 * ms, ...says('Bob', 'Sushi?') },
    { id: 'ann-looks', at: 80 * ms, ...looks('Ann') },
    { id: 'cem-looks', at: 160 * ms, ...looks('Cem') },
    { id: 'bob-looks', at: 190 * ms, ...looks('Bob') },
  ],
  script: [
    {
      when: { type: 'completed', op: 'ann-looks' },
      afterUs: 10 * ms,
      command: { verb: 'invoke', ...says('Ann', 'OK.') },
    },
  ],
  stop: { atUs: 2 * second },
  fold: false,
  front: ['promise', 'bob-to-cem', 'cem-looks'],
  press: [],
  knobs: [
    choice('promise', 'Promise', param('order'), {
      of: {
        'one copy': 'One copy',
        'by the first': 'One order',
        'causes first': 'Causes first',
        'as it arrives': 'None',
      },
      help: 'What the servers promise about the chat. Each promise is weaker than the one before.',
      default: 'one copy',
    }),
    slider('bob-to-cem', 'Bob to Cem', latency([{ from: 'Bob', to: 'Cem' }]), range(10, 300, 10, 'ms'), {
      help: 'How long a message from Bob’s server to Cem’s server takes. All others take 30 ms.',
      default: 150,
    }),
    slider('cem-looks', 'Cem looks at', startOf('cem-looks'), range(10, 300, 10, 'ms'), {
      help: 'When Cem looks at the chat.',
      default: 160,
    }),
  ],
  actions: [],
  moments: {
    ok: { label: 'Ann writes “OK.”', when: { type: 'invoked', node: 'Ann', nth: 3 } },
    looks: { label: 'Cem looks at the chat', when: { type: 'invoked', op: 'cem-looks' } },
  },
  verdicts: [
    { model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' },
    { model: 'sequential', yes: 'Sequential', no: 'Not sequential' },
    { property: 'no answer comes alone', yes: 'Causal', no: 'Not causal' },
  ],
  teller: 'chatting',
  explore: {
    ...{ depth: 80, states: 200_000 },
    workload: [
      { at: 0, ...says('Ann', 'Pizza?') },
      { at: 0, ...looks('Ann') },
      { at: 0, ...says('Ann', 'OK.') },
      { at: 0, ...says('Bob', 'Sushi?') },
      { at: 0, ...looks('Cem') },
    ],
  },
} satisfies Authored<Scenario>;
