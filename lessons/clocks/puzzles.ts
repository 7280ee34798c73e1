import { definePuzzles, goal, ms, not, now, run, say, sayTiming } from '#/course/author';
import brief from './brief';
import {
  hasLamps,
  isOffDiscarded,
  isOffDone,
  isOffUnsent,
  liveLamp,
  receives,
  stillOn,
  usesOnlyA,
} from './conditions';
import lamp from './scenario';
import timeline from './timeline';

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
      'Ann sends “on” to replica A, and 60 ms later “off” to B. Each stamps its write with its own clock, in ms. Both keep the write with the later timestamp.',
    rules: 'Leave the lamp on at both replicas, although Ann hears “done” for her “off”.',
    concept: 'Last writer wins can lose writes',
    hints: [
      '“On” gets the timestamp 420, and “off” gets 480. Where does each number come from?',
      'B reads its own clock. Make that clock show less than 420 when “off” arrives.',
    ],
    scenario: liveLamp,
    variant: { knobs: { 'b-clock': 0 } },
    healthy: 'A’s clock says 420 when “on” arrives. B’s says 480 for “off”, so “off” wins.',
    slider: 'b-clock',
    timeline,
    settleUs: 1500 * ms,
    goal: [isOffDone, hasLamps('on', 'on')],
    solution: ['slider -100'],
    outcomes: [
      { ...stillOn, when: [isOffDone, hasLamps('on', 'on')] },
      { when: [hasLamps('off', 'off')], text: 'The lamp is off', status: 'ok' },
      { when: [not(isOffDone)], text: '“Off” wasn’t confirmed', status: 'degraded' },
      { when: [isOffDone], text: 'The replicas disagree', status: 'degraded' },
    ],
    explanations: [
      say(
        'B’s slow clock gave “off” the earlier timestamp, so both replicas threw it away.',
        run.inOrder(receives('on'), receives('off')),
      ),
      {
        ...say('Ann’s old “on” arrived after her “off”, and got the later timestamp.'),
        unreached: 'It takes a short delay of “on”, and a restart of Ann before it arrives.',
      },
    ],
    misses: [
      say('Ann was down, so she never sent “off”. Can it arrive, and still lose?', isOffUnsent),
      say(
        '“Off” never reached a running replica. Can it arrive, and still lose?',
        run.has(receives('off'), 0),
      ),
      say(
        '“On” never reached a running replica, so “off” was the only write. Let both arrive.',
        run.has(receives('on'), 0),
      ),
      say('“Off” arrived, but Ann didn’t get the answer. She must hear “done”.', not(isOffDone)),
      sayTiming(
        'The winning write hasn’t reached the other replica. What happens once they can talk again?',
        not(hasLamps('off', 'off')),
      ),
      say('After her restart, Ann sent “off” to A too. So one clock stamped both writes.', usesOnlyA),
      say(
        'The timestamps were equal, and B’s write wins a tie. You are very close.',
        run.counts('stampLeadMs', 0),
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
  brief,
);
