import { definePuzzles, goal, ms, not, now, run, say } from '#/course/author';
import lamp from './scenario';

/** Without resends, the player decides about each update once. */
const scenario = { ...lamp, params: { ...lamp.params, gossipUs: 0 } };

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
const hasLamps = (a: string, b: string) => run.hasFacts({ storedValues: [a, b] });
const oneReplica = { knobs: { 'both-replicas': false } };
const counters = { params: { timestamps: 'counter' } };
const lostWrite = {
  when: [isOffDiscarded],
  decidedBy: [{ type: 'delivered', kind: 'write' }],
  text: '“Off” came last, but its stamp lost to “on”',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'annoyed', says: 'I turned it off!' },
} as const;

export default definePuzzles(
  {
    kind: 'break',
    id: 'keep-the-lamp-on',
    title: 'Keep both lamps on after “off”',
    rules:
      'A and B are <Term name="replica">replicas</Term> of a lamp. Each timestamps writes with its own clock, and the later timestamp wins. Ann will send “on” to A, and 200 ms later “off” to B. Make “on” win. You deliver the updates, and may move each clock once, by 120 ms.',
    concept: 'Clock skew',
    hints: [
      '“On” needs a later timestamp than “off”. One clock that is 120 ms wrong isn’t enough.',
      'A timestamp never changes, so move each clock before Ann’s write reaches that replica.',
    ],
    scenario,
    variant: { knobs: { 'b-clock': 0 }, workload: writeWithGap(200 * ms) },
    network,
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
    outcomes: [
      lostWrite,
      {
        when: [hasLamps('off', 'off')],
        decidedBy: [{ type: 'delivered', kind: 'write' }],
        text: 'Lamps off: “off” got the later timestamp',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'Off, as I wanted.' },
      },
      { when: [hasLamps('on', 'off')], text: 'B is off, but A hasn’t heard of it', status: 'degraded' },
    ],
    fix: { variant: { ...oneReplica, ...counters } },
  },
  {
    kind: 'defend',
    id: 'order-the-writes',
    replaces: ['keep-the-last-write'],
    title: 'Make Ann’s last write win',
    rules:
      'Ann writes “on”, hears “done”, and writes “off” 60 ms later. <Term name="replica">Replicas</Term> A and B stamp the writes: the later stamp wins, or B’s in a tie. “Off” must win, even if we delay updates and move each clock by 120 ms. Choose the route and the stamp.',
    concept: 'One replica numbers the writes',
    hints: [
      'A clock can also jump between the two writes.',
      'A counter gives a write the stored number plus 1. What if that replica hasn’t heard of “on” yet?',
    ],
    // Ann starts at B, so that a tie doesn't save her second write by luck.
    scenario: { ...scenario, durable: { ann: { home: 'B' } } },
    variant: { knobs: { 'b-clock': 0 } },
    choices: [
      {
        label: 'Writes go to',
        options: [
          { id: 'both', label: 'B, then A', variant: {} },
          { id: 'pause', label: 'B, wait 150 ms, A', variant: { workload: writeWithGap(150 * ms) } },
          { id: 'one', label: 'Only B', variant: oneReplica },
        ],
      },
      {
        label: 'Stamp with',
        options: [
          { id: 'clock', label: 'Wall clock', variant: {} },
          { id: 'counter', label: 'Local counter', variant: counters },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        network,
        failures: [
          say(
            'A hadn’t heard of “on”, so both writes got number 1, and B’s “on” won the tie. A counter orders only the writes that it has seen.',
            isOffDiscarded,
            now.params(counters.params),
          ),
          say(
            'B’s clock was set back between the writes, so “off” looked older. Even a single wall clock can jump back when it is corrected.',
            isOffDiscarded,
            now.params({ roundRobin: false }),
          ),
          say(
            'The clock skew exceeded the {gapMs} ms between the writes. Waiting does work if it outlasts the worst possible skew, here 240 ms.',
            isOffDiscarded,
          ),
        ],
        success:
          'The lab tried one jump of each clock before, between and after two writes, with every order and loss of the updates.',
      },
    ],
    outcomes: [
      lostWrite,
      {
        when: [not(isOffDiscarded)],
        text: 'No write lost to an older write',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'My last write counts.' },
      },
    ],
    explanation:
      'B numbers every write as it arrives, so no clock takes part. But Ann can’t write while B is down. To use both replicas, Ann can carry the number between them (a Lamport clock). Waiting longer than the worst skew, 240 ms, also works.',
  },
);
