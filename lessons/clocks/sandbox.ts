import { anyOf, defineSandbox, ms, not, now, run, say } from '#/course/author';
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
import timeline from './timeline';

const counts = now.params({ timestamps: 'counter' });
const isOnLate = run.inOrder(receives('off'), receives('on'));
const isOverwritten = [
  isOffDone,
  isOnLate,
  anyOf(hasLamps('on', 'on'), usesOnlyA),
  now.stores('A', 'store', 'on'),
];
const hasRejected = run.has({ type: 'sent', kind: 'rejected' });
const isOffRejected = [hasRejected, run.inOrder(receives('on'), receives('off'))];
const givesVersion = (version: number) => run.has({ type: 'persisted', key: 'store', contains: version });
const sharesVersion = [
  counts,
  ...['on', 'off'].map((contains) => run.has({ type: 'persisted', contains })),
  not(givesVersion(2)),
];

export default defineSandbox({
  replays: 'ignore-the-off',
  attack: ['slider -100'],
  rules: 'Try to keep Ann’s lamp on now.',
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
    { id: 'one', label: 'Write only to A', off: { knobs: { 'both-replicas': true } } },
    { id: 'versions', label: 'Use versions', off: { params: { timestamps: 'wall clock' } } },
    { id: 'reject', label: 'Reject old versions', off: { params: { checksVersions: false } } },
  ],
  outcomes: [
    { ...stillOn, when: [isOffDiscarded] },
    { ...stillOn, when: isOverwritten },
    { when: sharesVersion, text: 'Two writes got version 1', status: 'violated' },
    { when: isOffRejected, text: '“Off” was rejected', status: 'degraded' },
    { when: [not(isOffDone)], text: '“Off” wasn’t confirmed', status: 'degraded' },
    { when: [hasLamps('off', 'off')], text: 'The lamp is off', status: 'ok' },
    { when: [isOffDone], text: 'Only one replica has “off”', status: 'degraded' },
  ],
  reasons: [
    say('B’s slow clock gave “off” the earlier timestamp.', isOffDiscarded, not(counts)),
    say('Ann’s old “on” arrived last, and got the higher stamp.', ...isOverwritten),
    say(
      'Neither replica had heard of the other’s write. The versions can’t tell which is newer.',
      ...sharesVersion,
    ),
    say('Ann sent it before she knew of version 1. She must try again.', ...isOffRejected),
    say('Ann was down, so she never sent it.', isOffUnsent),
    say(
      'It never reached a running A, and no other replica may take writes.',
      run.has(receives('off'), 0),
      now.params({ roundRobin: false }),
    ),
    say('It never reached a running replica.', run.has(receives('off'), 0)),
    say('It arrived, but Ann got no answer in time. She can’t tell whether it was saved.', not(isOffDone)),
    say('The replicas will agree once their updates get through.', not(hasLamps('off', 'off'))),
    say(
      'Ann’s old “on” arrived last, but its version was out of date, so A rejected it.',
      isOnLate,
      hasRejected,
    ),
    say('“On” never arrived, so “off” was the only write.', run.has(receives('on'), 0)),
    say('Both versions came from A, so the clocks didn’t matter.', counts, usesOnlyA),
    say('By luck, B had already heard of version 1, so it gave “off” version 2.', counts),
    say('A’s clock stamped both writes. That works until this clock is set back.', usesOnlyA),
    say('The two clocks didn’t give “off” an earlier timestamp this time.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make “on” overwrite “off”, although both get their versions from A.',
      when: [...isOverwritten, counts, usesOnlyA],
      hint: 'Stop rejecting old versions. Give Ann’s link to A a long delay, and end the delay before she sends “off”.',
      solution: ['off reject', 'delay ann A 120ms from 394ms to 450ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With all three fixes on, get Ann’s “off” rejected.',
      when: [...isOffRejected, now.params({ roundRobin: false })],
      hint: 'Ann learns the new version from A’s “done”. What if she doesn’t get it?',
      solution: ['drop done 1 A>ann'],
    },
  ],
});
