import { anyOf, definePuzzles, ms, not, now, run, say } from '#/course/author';
import scenario from '#/protocols/time/scenarios/clocks';

const ERROR_US = 300 * ms;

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
    'Ann will send “on” to A, and 200 ms later “off” to B. The later hybrid timestamp wins. Every message, even Ann’s, carries the latest timestamp that its sender knows. You may set one clock wrong.',
  concept: 'Only messages carry order',
  hints: [
    'A wrong clock isn’t enough: once B knows the timestamp of “on”, it picks a later one. How can B learn it?',
    'That timestamp has two ways to B, and one leads through Ann. She sends “off” even without an answer.',
  ],
  scenario,
  variant: {
    knobs: { 'b-clock': 0 },
    workload: [
      { id: 'ann-turns-it-on', at: 400 * ms, node: 'ann', op: { f: 'write', value: 'on' } },
      { id: 'ann-turns-it-off', at: 600 * ms, node: 'ann', op: { f: 'write', value: 'off' } },
    ],
    params: { timestamps: 'hybrid', timeoutUs: 150 * ms },
  },
  network: { holds: ['gossip', { kind: 'done', from: 'A' }], untilUs: 600 * ms, actions: clockFaults },
  goals: [say('Both lamps are on after “off”', isOffDiscarded, hasLamps('on', 'on'))],
  explanations: [
    say(
      'Neither A’s update nor Ann brought the timestamp of “on” to B in time, so B had only its wall clock. A hybrid clock orders events that a chain of messages connects. Between all other events, clock skew still decides.',
    ),
  ],
  deadEnds: [
    say(
      'A’s “done” told Ann the timestamp of “on”. She passes it to B, which picks a later one for “off”.',
      run.has({ type: 'persisted', node: 'ann' }),
      not(run.endsWith('ann-turns-it-off', 'ok')),
    ),
    say('A’s update told B the timestamp of “on”, so B picks a later one for “off”.', hasLamps('on', 'on')),
    say(
      'That clock error only helps “off” to get the later timestamp.',
      anyOf(now.node('A', { offsetUs: -ERROR_US }), now.node('B', { offsetUs: ERROR_US })),
    ),
    say(
      'A had already stamped “on”, so its fast clock came too late.',
      now.node('A', { offsetUs: ERROR_US }),
    ),
    say('Both clocks were right, so “off” got the later timestamp.'),
  ],
  outcomes: [
    {
      when: [isOffDiscarded],
      text: '“Off” lost: B hadn’t heard of “on”',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'upset', says: 'I turned it off!' },
    },
    {
      when: [hasLamps('off', 'off')],
      text: 'Lamps off: “off” got the later timestamp',
      status: 'ok',
      reaction: { person: 'Ann', mood: 'pleased', says: 'Off, as I wanted.' },
    },
    { when: [hasLamps('on', 'off')], text: 'B is off, but A hasn’t heard of it', status: 'degraded' },
  ],
  fix: { variant: { knobs: { 'both-replicas': false } } },
});
