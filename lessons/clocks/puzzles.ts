import { definePuzzles, goal, ms, not, now, run, say, used } from '#/course/author';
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
const isOffDone = run.endsWith('ann-turns-it-off', 'ok');
const receivesWrite = (to: string) => ({ type: 'delivered', kind: 'write', to }) as const;
const isClockRight = now.node('B', { offsetUs: 0 });
const oneReplica = { knobs: { 'both-replicas': false } };
const counters = { params: { timestamps: 'counter' } };
const lostWrite = {
  when: [isOffDiscarded],
  decidedBy: [{ type: 'delivered', kind: 'write' }],
  text: 'The newer “off” lost',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'annoyed', says: 'Still on?' },
} as const;

export default definePuzzles(
  {
    kind: 'live',
    id: 'ignore-the-off',
    title: 'Keep the lamp on',
    situation:
      'Ann sends “on” to replica A, and 60 ms later “off” to B. Each stamps its write with the time, in ms. Both keep the write with the later timestamp.',
    rules: 'Leave the lamp on at both replicas, although Ann hears “done” for her “off”.',
    concept: 'Last writer wins can lose writes',
    hints: [
      '“On” gets the timestamp 420, and “off” gets 480. Where does each number come from?',
      'B reads its own clock. Make that clock show less than 420 when “off” arrives.',
    ],
    scenario: lamp,
    variant: { knobs: { 'b-clock': 0 } },
    healthy: 'All is well: “off” gets the later timestamp, so both replicas keep it.',
    slider: 'b-clock',
    goal: [isOffDone, hasLamps('on', 'on')],
    solution: ['slider -100'],
    outcomes: [
      {
        when: [isOffDone, hasLamps('on', 'on')],
        text: '“Done”, but the lamp is on',
        status: 'violated',
      },
      { when: [hasLamps('off', 'off')], text: 'The lamp is off', status: 'ok' },
      { when: [not(isOffDone)], text: 'No “done” for “off”', status: 'degraded' },
      { when: [run.has(receivesWrite('A'), 0)], text: 'Only B got a write', status: 'degraded' },
      { when: [isOffDone], text: 'The replicas disagree', status: 'degraded' },
    ],
    explanations: [say('B’s slow clock gave “off” the earlier timestamp, so both replicas threw it away.')],
    misses: [
      say('Ann has crashed, so she sends nothing. Press Reset, and let her write.', used('crash ann')),
      say(
        '“Off” never reached B, and Ann can tell that something is wrong. Press Reset: can it arrive, and still lose?',
        run.has(receivesWrite('B'), 0),
      ),
      say(
        '“On” never reached A, so Ann sent “off” only after a timeout. Press Reset, and let both writes arrive.',
        run.has(receivesWrite('A'), 0),
      ),
      say(
        'B’s answer was lost, but Ann must hear it. Press Reset, and watch the two timestamps.',
        not(isOffDone),
      ),
      say(
        'Their updates don’t get through, so each keeps its own write. Undo your fault, so that they compare timestamps.',
        not(hasLamps('off', 'off')),
      ),
      say(
        'The timestamps were equal, and B’s write wins a tie. You are very close.',
        run.counts('stampLeadMs', 0),
      ),
      say(
        'A lost update is sent again, and “off” still had the later timestamp. Where does that number come from?',
        isClockRight,
        run.has({ type: 'dropped', kind: 'gossip' }),
      ),
      say(
        '“Off” won by {stampLeadMs} ms. Your delay on its way to B only makes its timestamp later, so take the delay away.',
        used('delay ann B'),
      ),
      say(
        'Ann waited for A’s answer, so your fault only made “off” later. Press Reset: can “off” look older instead?',
        run.counts('gapMs', { atLeast: 81 }),
      ),
      say(
        'The timestamp of “off” was {stampLeadMs} ms later. Where does B get that timestamp from?',
        isClockRight,
      ),
      say('By the two clocks, “off” came {stampLeadMs} ms after “on”. Can you make it seem to come before?'),
    ],
  },
  {
    kind: 'break',
    id: 'keep-the-lamp-on',
    title: 'Keep both lamps on after “off”',
    situation:
      'Ann will send “on” to replica A, and 200 ms later “off” to B. Each stamps its write with its own clock, and the later timestamp wins.',
    rules:
      'Make “on” win at both replicas. You may move each clock once, by 120 ms. Press Wait for Ann’s next write, and tap updates to deliver them.',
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
      say('“Off” has the timestamp 600, which beats 520. Moving a clock now won’t change that.', isOffDone),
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
    situation:
      'Ann writes “on” at replica B, hears “done”, and writes “off” 60 ms later. The later stamp wins, or B’s in a tie. A counter stamps a write with its replica’s stored number plus 1.',
    rules: 'Make “off” always win. An attack may delay updates, and move each clock by 120 ms.',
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
        label: '“Off” to',
        options: [
          { id: 'both', label: 'A', variant: {} },
          { id: 'one', label: 'B', variant: oneReplica },
          { id: 'pause', label: 'A, after 150 ms', variant: { workload: writeWithGap(150 * ms) } },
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
        title: 'Under attack',
        network,
        failures: [
          say(
            'Replica A hadn’t heard of “on”, so both writes got number 1, and B’s “on” won the tie. A counter orders only the writes that it has seen.',
            isOffDiscarded,
            now.params(counters.params),
          ),
          say(
            'B’s clock was set back between the writes, so “off” looked older. Even a single wall clock can jump back, by mistake or to correct it.',
            isOffDiscarded,
            now.params({ roundRobin: false }),
          ),
          say(
            'The clock skew exceeded the {gapMs} ms between the writes. Waiting does work if Ann waits longer than the worst skew, here 240 ms.',
            isOffDiscarded,
          ),
        ],
        success:
          'B numbers both writes, so “off” always gets the larger number. No clock jump, late update or lost update changed that.',
      },
    ],
    outcomes: [
      lostWrite,
      {
        when: [not(isOffDiscarded)],
        text: 'No write is lost',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'My last write counts.' },
      },
    ],
    explanation:
      'B numbers every write as it arrives, so no clock takes part. But Ann can’t write while B is down. To use both replicas, Ann can carry the number between them (a Lamport clock). With wall clocks, she must wait longer than the worst skew.',
  },
);
