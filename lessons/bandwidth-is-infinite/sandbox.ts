import { anyOf, defineSandbox, not, run, say, second, used } from '#/course/author';
import { burntOutcomes, hasCrash, hasLoss, isBurnt, isSeen, saved } from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const isOverloaded = anyOf(
  run.counts('picture', { atLeast: 161 }),
  not(anyOf(run.counts('bandwidth', 160), run.counts('picture', { atMost: 125 }))),
);
const hasOverflowed = run.has({ type: 'dropped', reason: 'queue full' });
const hasNoFault = run.has({ type: 'command' }, 0);
const hasBothFixes = not(used('off'));
const isSeenInTime = run.hasFacts({ isSeenInTime: true });

export default defineSandbox({
  replays: 'burn-the-pizza',
  attack: ['slider 200'],
  rules: 'Try to burn the pizza now.',
  healthy: 'The link has room to spare, so the buffer stays empty, and Sam’s picture is fresh.',
  scenario: { ...scenario, stop: { atUs: 100 * second } },
  variant: { knobs: { picture: 100, link: 160, buffer: 6 } },
  slider: 'picture',
  timeline,
  settleUs: 20 * second,
  switches: [
    { id: 'buffer', label: 'Short buffer', off: { knobs: { buffer: 100 } } },
    { id: 'link', label: 'Faster link', off: { knobs: { link: 125 } } },
  ],
  outcomes: [
    ...burntOutcomes,
    { when: [anyOf(hasLoss, hasCrash)], text: 'Saved, but the video has gaps', status: 'degraded' },
    { when: [run.counts('late', { atLeast: 3 })], text: 'Saved, but seen {late} s late', status: 'degraded' },
    saved,
  ],
  reasons: [
    say(
      'The buffer limits pictures, not seconds. Six pictures of {picture} kB take so long that Sam was {late} s late.',
      isBurnt,
      isSeen,
      hasOverflowed,
      hasNoFault,
    ),
    say(
      'The link is still overloaded, but the full buffer dropped pictures, so the wait stopped growing.',
      not(isBurnt),
      hasOverflowed,
    ),
    say(
      'The camera sends more than the link carries, and the buffer wasn’t full yet. So the wait kept growing.',
      isOverloaded,
      hasNoFault,
    ),
    say(
      'The link carries {bandwidth} kB per second, and the camera sends {picture} kB. No picture had to wait.',
      hasNoFault,
    ),
    say(
      'Sam saw the pizza in time, but his “take it out” didn’t reach the oven in time. No buffer helps with that.',
      isBurnt,
      isSeenInTime,
    ),
    say(
      'Sam doesn’t need every picture. One that showed the finished pizza arrived in time.',
      ...saved.when,
      not(isBurnt),
      anyOf(hasLoss, hasCrash),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, burn the pizza without any fault.',
      when: [isBurnt, hasNoFault, hasBothFixes],
      hint: 'Sam has 10 s. At which size do six pictures need that long, at 160 kB per second?',
      solution: ['slider 300'],
    },
    {
      id: 'sandbox-2',
      text: 'Burn the pizza, although Sam sees it in time. Lose no message.',
      when: [isBurnt, isSeenInTime, not(hasLoss), not(hasCrash)],
      hint: 'Sam’s answer uses the link too. With small pictures, which delay fits into his 10 s once, but not twice?',
      solution: ['delay camera tablet 6000ms'],
    },
  ],
});
