import { adapt, anyOf, constantLatency, definePuzzles, goal, link, ms, now, run, say } from '#/course/author';
import clocks from '#/protocols/time/scenarios/clocks';

const ERROR_US = 300 * ms;

const scenario = adapt(clocks, {
  scene: 'shared lamp',
  nodes: [...clocks.nodes, { id: 'bob', role: 'client', label: 'Bob' }],
  links: [
    link('ann', 'A', constantLatency(20 * ms)),
    link('bob', 'B', constantLatency(20 * ms)),
    link('A', 'B', constantLatency(40 * ms)),
  ],
});

const clockFaults = ['A', 'B'].flatMap((node) =>
  Object.entries({ fast: ERROR_US, slow: -ERROR_US }).map(([error, offsetUs]) => ({
    id: `${node.toLowerCase()}-${error}`,
    label: `Make ${node}’s clock 300 ms ${error}`,
    menu: 'Set a clock',
    commands: [{ verb: 'clock', node, offsetUs } as const],
  })),
);

const isOffDiscarded = run.counts('discarded', 1);
const hasLamps = (a: string, b: string) => run.hasFacts({ storedValues: [a, b] });

export default definePuzzles({
  kind: 'break',
  id: 'beat-the-hybrid-clock',
  replaces: ['missed-pizza'],
  title: 'Make a hybrid clock lose a write',
  rules:
    'A and B are <Term name="replica">replicas</Term> of a lamp, with <Term name="hybrid clock">hybrid clocks</Term>. The later timestamp wins. Ann has turned it on at A, and heard “done”. She asks Bob to turn it off at B, 200 ms later. Make “on” win. You deliver the updates, and may set one clock wrong.',
  concept: 'Only messages carry order',
  hints: [
    'A wrong clock isn’t enough: once B knows the timestamp of “on”, it picks a later one. How can B learn it?',
    '“On” already has its timestamp. Which clock stamps “off”, and what must that replica not know yet?',
  ],
  scenario,
  variant: {
    knobs: { 'b-clock': 0 },
    workload: [
      { id: 'ann-turns-it-on', at: 400 * ms, node: 'ann', op: { f: 'write', value: 'on' } },
      { id: 'bob-turns-it-off', at: 600 * ms, node: 'bob', op: { f: 'write', value: 'off' } },
    ],
    params: { timestamps: 'hybrid', gossipUs: 0 },
  },
  network: { holds: ['gossip'], untilUs: 600 * ms, opening: ['wait'], actions: clockFaults },
  goals: [
    goal(
      'Both lamps are on after “off”',
      'The lamps aren’t both on after “off”',
      isOffDiscarded,
      hasLamps('on', 'on'),
    ),
  ],
  explanations: [
    say(
      '“On” was done before “off” began, but Ann’s words to Bob carried no timestamp, and A’s update came late. So B had only its slow wall clock. A hybrid clock orders events that the system’s own messages connect. For all others, wall clocks decide.',
    ),
  ],
  deadEnds: [
    say('A’s update told B the timestamp of “on”, so B picks a later one for “off”.', hasLamps('on', 'on')),
    say(
      'A fast clock at B only helps “off” to get the later timestamp.',
      now.node('B', { offsetUs: ERROR_US }),
    ),
    say(
      'A had already stamped “on”, so its clock no longer matters.',
      anyOf(now.node('A', { offsetUs: ERROR_US }), now.node('A', { offsetUs: -ERROR_US })),
    ),
    say('Both clocks were right, so “off” got the later timestamp.'),
  ],
  outcomes: [
    {
      when: [isOffDiscarded],
      decidedBy: [{ type: 'delivered', kind: 'write', to: 'B' }],
      text: '“Off” lost: B hadn’t heard of “on”',
      status: 'violated',
      reaction: { person: 'Bob', mood: 'annoyed', says: 'I turned it off!' },
    },
    {
      when: [hasLamps('off', 'off')],
      decidedBy: [{ type: 'delivered', kind: 'write', to: 'B' }],
      text: 'Lamps off: “off” got the later timestamp',
      status: 'ok',
      reaction: { person: 'Bob', mood: 'pleased', says: 'Off, as I wanted.' },
    },
    { when: [hasLamps('on', 'off')], text: 'B is off, but A hasn’t heard of it', status: 'degraded' },
  ],
});
