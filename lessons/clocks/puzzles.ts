import { definePuzzles, ms, now, run, say } from '#/course/author';
import scenario from './scenario';

const ERROR_US = 120 * ms;

const writeWithGap = (gapUs: number) =>
  ['on', 'off'].map((value, i) => ({
    id: `ann-turns-it-${value}`,
    at: 400 * ms + i * gapUs,
    node: 'ann',
    op: { f: 'write', value },
  }));
const setClock = (node: string, direction: 'forward' | 'back') => ({
  id: `${node.toLowerCase()}-${direction}`,
  label: `Set ${node}’s clock ${direction} by 120 ms`,
  menu: `Set ${node}’s clock`,
  commands: [{ verb: 'clock', node, offsetUs: direction === 'forward' ? ERROR_US : -ERROR_US } as const],
});
const network = {
  holds: ['gossip'],
  untilUs: 600 * ms,
  actions: ['A', 'B'].flatMap((node) => [setClock(node, 'forward'), setClock(node, 'back')]),
};
const isOffDiscarded = run.counts('discarded', 1);
const hybridClocks = { params: { timestamps: 'hybrid' } };

export default definePuzzles(
  {
    kind: 'break',
    id: 'keep-the-lamp-on',
    title: 'Keep both lamps on after “off”',
    rules:
      'Ann will send “on” to A, and 200 ms later “off” to B. Each replica timestamps her write with its own clock, and the later timestamp wins. You may move each clock once, by 120 ms.',
    concept: 'Clock skew',
    hints: [
      '“On” needs a later timestamp than “off”. One clock that is 120 ms wrong isn’t enough.',
      'A timestamp never changes, so move each clock before Ann’s write reaches that replica.',
    ],
    scenario,
    variant: { knobs: { 'b-clock': 0 }, workload: writeWithGap(200 * ms) },
    network,
    goals: [
      say('Both lamps are on after “off”', isOffDiscarded, run.hasFacts({ storedValues: ['on', 'on'] })),
    ],
    explanations: [
      say(
        'Each clock was only 120 ms wrong, but they were 240 ms apart, which is more than the 200 ms between the writes. So “on” got the timestamp 520, and the later “off” got 480. Ann heard “done”, and her write was thrown away.',
      ),
    ],
    deadEnds: [
      say(
        'A slow clock at A makes “on” look even older, so “off” will win.',
        now.node('A', { offsetUs: -ERROR_US }),
      ),
      say(
        'A fast clock at B makes “off” look even newer, so it will win.',
        now.node('B', { offsetUs: ERROR_US }),
      ),
      say(
        '“Off” has the timestamp 600, which beats 520. Moving a clock now won’t change that.',
        run.endsWith('ann-turns-it-off', 'ok'),
      ),
      say('“On” has the timestamp 400. Even with B’s clock set back, “off” gets 480 and wins.'),
    ],
    fix: { variant: hybridClocks },
  },
  {
    kind: 'defend',
    id: 'keep-the-last-write',
    title: 'Make Ann’s last write win',
    rules:
      'Ann writes “on”, and 60 ms later “off”. The later timestamp wins. At any moment, the lab may set each clock forward or back once, by 120 ms.',
    concept: 'Hybrid logical clock',
    hints: ['A clock can also jump between the two writes. Which design works with any clock reading?'],
    scenario,
    variant: { knobs: { 'b-clock': 0 } },
    choices: [
      {
        label: 'What do you change?',
        options: [
          {
            id: 'one-clock',
            label: 'Timestamp both writes with A’s clock',
            variant: { knobs: { 'both-replicas': false } },
          },
          {
            id: 'pause',
            label: 'Make Ann wait 150 ms between writes',
            variant: { workload: writeWithGap(150 * ms) },
          },
          { id: 'hybrid', label: 'Pick a timestamp above Ann’s last one', variant: hybridClocks },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        network,
        failures: [
          say(
            'A’s clock was set back between the writes, so “off” looked older. Even a single wall clock can jump back when it is corrected.',
            isOffDiscarded,
            now.params({ roundRobin: false }),
          ),
          say(
            'The clocks were 240 ms apart, which is more than the 150 ms pause. “Off” looked older, and was thrown away.',
            isOffDiscarded,
          ),
        ],
        success:
          'The lab tried one jump of each clock before, between and after two writes, with every order and loss of the updates.',
      },
    ],
    explanation:
      'Ann sends her last timestamp with each write. If the replica’s clock isn’t past it, the replica reuses that time and raises a counter. So a write beats every write that its author has seen. Between concurrent writes, clocks still decide.',
  },
);
