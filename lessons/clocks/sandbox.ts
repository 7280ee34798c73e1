import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
} from '#/course/author';
import {
  hasLamps,
  isOffDiscarded,
  isOffDone,
  isOffUnsent,
  isOnLate,
  liveLamp,
  receives,
  stampsLateOn,
  stampsOffEarlier,
  stillOn,
  usesOnlyA,
} from './conditions';
import timeline from './timeline';

const counts = now.params({ timestamps: 'counter' });
const isOverwritten = [
  isOffDone,
  isOnLate,
  anyOf(hasLamps('on', 'on'), run.has({ type: 'sent', kind: 'write', to: 'B' }, 0)),
  now.stores('A', 'store', 'on'),
];
const hasRejected = run.has({ type: 'sent', kind: 'rejected' });
const isOffRejected = [hasRejected, run.inOrder(receives('on'), receives('off'))];
const givesVersion = (version: number) => run.has({ type: 'persisted', key: 'store', contains: version });
const sharesVersion = [
  givesVersion(1),
  ...['on', 'off'].map((contains) => run.has({ type: 'persisted', contains })),
  not(givesVersion(2)),
];
const isUnordered = [isOffDone, ...sharesVersion];
const isOnLost = run.has(receives('on'), 0);
/** The replicas' updates affect a version only if both replicas take writes. */
const isUntouched = not(
  anyOf(used('slider'), disturbed('write'), allOf(disturbed('gossip'), not(usesOnlyA))),
);
const updateArrives = { type: 'delivered', kind: 'gossip', to: 'B' } as const;
const countAlone = keyMoment(
  { after: { type: 'delivered', kind: 'write', nth: 2 } },
  'A and B each count alone, so both writes have version 1.',
  ...sharesVersion,
);
const rejectsLateOn = keyMoment(
  { after: receives('on') },
  'The lamp is already at v1, so A says “no” to the old “on”.',
  isOnLate,
  hasRejected,
);

export default defineSandbox({
  replays: 'ignore-the-off',
  attack: ['slider -100'],
  rules: 'Try to mix up Ann’s “on” and “off”.',
  healthy: 'Replica A gives “on” version 1, and “off” version 2. The lamp goes off.',
  scenario: liveLamp,
  variant: {
    knobs: { 'b-clock': 0, 'both-replicas': false },
    params: { timestamps: 'counter', checksVersions: true, timeoutUs: 90 * ms },
  },
  slider: 'b-clock',
  timeline,
  settleUs: 1500 * ms,
  switches: [
    {
      id: 'versions',
      label: 'Use versions',
      off: { params: { timestamps: 'wall clock' } },
      attack: ['off versions', 'off one', 'slider -100'],
      round: {
        goal: 'Versions are off, and B takes writes too. So two wall clocks decide.',
        prompt: 'B’s clock is slow. Watch how it ranks Ann’s “off”.',
        cures: [
          {
            ...say(
              'B ignored its slow clock. It had heard that “on” was v1, so it gave “off” v2, and both lamps went off.',
              run.inOrder(updateArrives, receives('off')),
              givesVersion(2),
              hasLamps('off', 'off'),
            ),
            keyMoment: keyMoment(
              { after: receives('off') },
              'B counts instead of reading its clock: “off” is v2.',
              givesVersion(2),
            ),
          },
        ],
      },
    },
    {
      id: 'reject',
      label: 'Reject old versions',
      off: { params: { checksVersions: false } },
      attack: ['off reject', 'late write 1 ann>A 130ms'],
      round: {
        goal: 'A now accepts old writes. Make the old “on” arrive last.',
        start: ['off reject', 'late write 1 ann>A 10ms'],
        deadline: { type: 'timer fired', node: 'ann', name: 'timeout of ann/1' },
        prompt: 'Ann waits up to 90 ms for “done”, and then sends “off”. Drag the head of the “on” arrow.',
        timeline: { ...timeline, untilUs: 620 * ms },
        misses: [
          say(
            '“On” still arrived {gap} before “off”, so “off” got the higher version. Make “on” later.',
            run.inOrder(receives('on'), receives('off')),
            givesVersion(2),
          ),
        ],
        breaks: [
          {
            ...say(
              'Ann gave up on “on”, and sent “off”. But “on” arrived last, so A gave it the highest version.',
              ...isOverwritten,
              givesVersion(2),
              run.has({ type: 'completed', observation: 'timeout' }),
            ),
            keyMoment: stampsLateOn,
          },
        ],
        cures: [
          {
            ...say(
              'Ann sent “on” before the lamp was at v1, so it was out of date. A rejected it, and the lamp stayed off.',
              isOnLate,
              hasRejected,
              hasLamps('off', 'off'),
            ),
            keyMoment: rejectsLateOn,
          },
        ],
      },
    },
    {
      id: 'one',
      label: 'Write only to A',
      off: { knobs: { 'both-replicas': true } },
      attack: ['off one', 'late gossip 1 A>B 50ms'],
      round: {
        goal: 'A and B both give out versions. Get the same version for two writes.',
        start: ['off one', 'late gossip 1 A>B 1ms'],
        prompt: 'A’s update tells B that “on” is v1. Drag the head of the “update” arrow to make it later.',
        timeline: {
          ...timeline,
          arrows: [
            {
              on: { type: 'sent', kind: 'gossip', from: 'A', message: 1 },
              label: 'update',
              isDeciding: true,
            },
            ...timeline.arrows,
          ],
        },
        misses: [
          say(
            'B heard of v1 before “off” arrived, so it gave “off” v2. Make the update arrive after “off”.',
            run.inOrder(updateArrives, receives('off')),
            givesVersion(2),
          ),
        ],
        breaks: [
          {
            ...say(
              'B hadn’t heard of A’s v1, so it gave “off” v1 too. The lamps are off only because B wins a tie.',
              ...isUnordered,
              hasLamps('off', 'off'),
            ),
            keyMoment: countAlone,
          },
        ],
        cures: [
          {
            ...say(
              'Ann sent both writes to A, which knew its own v1 and gave “off” v2. The price: if A is down, nobody can write.',
              usesOnlyA,
              givesVersion(2),
              hasLamps('off', 'off'),
            ),
            keyMoment: keyMoment(
              { after: receives('off') },
              'A numbers both writes: “on” is v1, and “off” is v2.',
              usesOnlyA,
              givesVersion(2),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'A confirmed “off” counts as the newer write',
    keptIf: not(anyOf(isOffDiscarded, allOf(...isOverwritten), allOf(...isUnordered))),
    failures: [
      {
        ...say('Ann heard “done”, but “on” won', anyOf(isOffDiscarded, allOf(...isOverwritten))),
        reaction: stillOn.reaction,
      },
      say('“On” and “off” both got version 1'),
    ],
  },
  price: {
    text: '“Off” is confirmed, and both lamps go off',
    keptIf: allOf(isOffDone, hasLamps('off', 'off')),
    failures: [
      say('Ann’s “off” was rejected', ...isOffRejected),
      say('Ann’s “off” wasn’t confirmed', not(isOffDone)),
      say('A replica ended without “off”'),
    ],
  },
  reasons: [
    {
      ...say('B’s slow clock gave “off” the earlier timestamp, so “on” won.', isOffDiscarded, not(counts)),
      keyMoment: stampsOffEarlier,
    },
    {
      ...say(
        'Ann’s old “on” arrived after her “off”, and replaced it. A didn’t check whether it was out of date.',
        ...isOverwritten,
      ),
      keyMoment: stampsLateOn,
    },
    say(
      'Neither replica had heard of the other’s write, so both used version 1. Their updates still don’t get through.',
      ...isUnordered,
      not(hasLamps('off', 'off')),
    ),
    {
      ...say(
        'Neither replica had heard of the other’s write, so the versions can’t tell which is newer.',
        ...isUnordered,
      ),
      keyMoment: countAlone,
    },
    {
      ...say(
        'The “done” with version 1 didn’t reach Ann in time, so her “off” was out of date. She must try again.',
        ...isOffRejected,
      ),
      keyMoment: keyMoment(
        { after: receives('off') },
        'The lamp is at v1, which Ann hasn’t seen. The answer is “no”.',
        ...isOffRejected,
      ),
    },
    say('Ann was down, so she never sent “off”. But she got no false “done”.', isOffUnsent),
    say(
      '“Off” never reached a running replica. Nothing resends it, but Ann got no false “done”.',
      run.has(receives('off'), 0),
    ),
    say('“Off” arrived, but Ann got no answer in time.', not(isOffDone)),
    say('The replicas’ updates don’t get through. But “off” is still saved.', not(hasLamps('off', 'off'))),
    {
      ...say(
        'Ann’s old “on” arrived last, but its version was out of date, so A rejected it.',
        isOnLate,
        hasRejected,
      ),
      keyMoment: rejectsLateOn,
    },
    say('“On” never arrived, so there was nothing to put in order. Try delaying it instead.', isOnLost),
    say(
      'No clock was wrong, and no write was slowed. Try the slider, or delay only Ann’s “on”.',
      isUntouched,
    ),
    {
      ...say(
        'Replica A numbered both writes as they arrived, and read no clock. So “off” got the higher version.',
        counts,
        usesOnlyA,
      ),
      keyMoment: keyMoment(
        { after: receives('off') },
        'A counts instead of reading a clock: “on” is v1, “off” is v2.',
        givesVersion(2),
        not(isOnLate),
      ),
    },
    say('By luck, B had already heard of version 1, so it gave “off” version 2.', counts),
    say('By luck, both writes came in order, and A’s clock, which stamped them, wasn’t set back.', usesOnlyA),
    say('By luck, the two clocks didn’t give “off” an earlier timestamp this time.'),
  ],
});
