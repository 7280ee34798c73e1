/**
 * Total order broadcast. Two quiz players in different cities press their buzzers, and both screens must
 * agree on who was first.
 */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

export default defineScenario({
  protocol: 'ordered-broadcast',
  kinds: { post: { noun: 'buzz' } },
  name: 'sequential',
  title: 'Two buzzers, two screens',
  summary:
    'A quiz show runs in Oslo and Lisbon, each with a screen. Ann presses her buzzer in Oslo, and 10 ms later Ben presses his in Lisbon. A message between the two takes 30 ms.',
  seed: 1,
  scene: 'quiz',
  playbackUsPerSecond: 16 * ms,
  nodes: [
    { id: 'Oslo', role: 'screen' },
    { id: 'Lisbon', role: 'screen' },
  ],
  links: [link('Oslo', 'Lisbon', constantLatency(30 * ms))],
  workload: [
    { id: 'ann-buzzes', at: 10 * ms, node: 'Oslo', op: { f: 'buzz', value: 'Ann' } },
    { id: 'ben-buzzes', at: 20 * ms, node: 'Lisbon', op: { f: 'buzz', value: 'Ben' } },
  ],
  stop: { atUs: 2 * second },
  faultDefaults: { atUs: 15 * ms, downtimeUs: 20 * ms, delayUs: 40 * ms },
  primaryKnobs: ['latency', 'gap', 'order'],
  knobs: [
    slider(
      'gap',
      'Ben buzzes after',
      { scripted: 'ben-buzzes', adjusts: 'start', fromUs: 10 * ms },
      range(0, 100, 5, 'ms'),
      { help: 'How long after Ann Ben presses his buzzer.', default: 10 },
    ),
    slider('latency', 'Message delay', latency(bothWays('Oslo', 'Lisbon')), range(5, 200, 5, 'ms'), {
      help: 'How long a message between Oslo and Lisbon takes.',
      default: 30,
    }),
    choice('order', 'Sequencer', param('order'), {
      options: { arrival: 'None', 'first is sequencer': 'Oslo', 'last is sequencer': 'Lisbon' },
      help: 'The server that gives every buzz its sequence number. All screens follow these numbers.',
      default: 'arrival',
    }),
    slider('lost', 'Messages lost', loss(bothWays('Oslo', 'Lisbon')), range(0, 100, 10, '%'), { default: 0 }),
  ],
  actions: [],
  spec: 'winners',
  explore: { maxDuplicated: 1, depth: 40, states: 50_000, params: { resendUs: 0 } },
});
