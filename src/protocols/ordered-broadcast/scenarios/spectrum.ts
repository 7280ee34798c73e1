/** Three people plan dinner in one chat, each on a different server. One knob selects the consistency model. */

import {
  choice,
  constantLatency,
  defineScenario,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
} from '#/engine/scenario/builders';

const write = (node: string, value: string) => ({ node, op: { f: 'append', value } });
const read = (node: string) => ({ node, op: { f: 'get' } });

export default defineScenario({
  protocol: 'chat',
  name: 'spectrum',
  title: 'One chat, four consistency models',
  summary:
    'Ann, Bob and Cem plan their dinner in a chat. Each of them uses a server nearby. Ann writes “Pizza?”, and Bob writes “Sushi?” at the same time. Ann reads the chat and writes “OK.” Then Cem and Bob read it.',
  seed: 1,
  scene: 'dinner',
  playbackUsPerSecond: 32 * ms,
  nodes: [
    { id: 'Bob', role: 'screen' },
    { id: 'Ann', role: 'screen' },
    { id: 'Cem', role: 'screen' },
  ],
  links: [
    link('Ann', 'Bob', constantLatency(30_000)),
    link('Ann', 'Cem', constantLatency(30_000)),
    { between: ['Bob', 'Cem'], rules: constantLatency(150_000), back: constantLatency(30_000) },
  ],
  params: { resendUs: second },
  workload: [
    { id: 'ann-writes', at: 10 * ms, ...write('Ann', 'Pizza?') },
    { id: 'bob-writes', at: 20 * ms, ...write('Bob', 'Sushi?') },
    { id: 'ann-looks', at: 80 * ms, ...read('Ann') },
    { id: 'cem-looks', at: 160 * ms, ...read('Cem') },
    { id: 'bob-looks', at: 190 * ms, ...read('Bob') },
  ],
  script: [
    {
      when: { type: 'completed', op: 'ann-looks' },
      afterUs: 10 * ms,
      command: { verb: 'invoke', ...write('Ann', 'OK.') },
    },
  ],
  stop: { atUs: 5 * second },
  faultDefaults: { atUs: 30 * ms, downtimeUs: 50 * ms, delayUs: 100 * ms },
  knobs: [
    choice('consistency', 'Model', param('order'), {
      options: {
        'one copy': 'Linearizable',
        'first is sequencer': 'Sequential',
        causal: 'Causal',
        eventual: 'Eventual',
        arrival: 'None',
      },
      help: 'What the chat promises its readers.',
      default: 'arrival',
    }),
    slider(
      'bob-to-cem',
      'Bob-to-Cem delay',
      latency([{ from: 'Bob', to: 'Cem' }]),
      range(10, 300, 10, 'ms'),
      {
        help: 'How long a message from Bob’s server to Cem’s server takes. All others take 30 ms.',
        default: 150,
        healthy: 30,
      },
    ),
    slider('cem-looks', 'Cem reads at', startOf('cem-looks'), range(10, 300, 10, 'ms'), {
      help: 'When Cem reads the chat.',
      default: 160,
    }),
  ],
  primaryKnobs: ['bob-to-cem', 'consistency'],
  actions: [],
  explore: {
    depth: 80,
    states: 200_000,
    params: { resendUs: 0 },
    workload: [
      { at: 0, ...write('Ann', 'Pizza?') },
      { at: 0, ...read('Ann') },
      { at: 0, ...write('Ann', 'OK.') },
      { at: 0, ...write('Bob', 'Sushi?') },
      { at: 0, ...read('Cem') },
    ],
  },
});
