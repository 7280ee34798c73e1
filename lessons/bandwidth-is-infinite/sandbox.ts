import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second, used } from '#/course/author';
import {
  burning,
  burnsUnseen,
  doneIsSent,
  dropsPicture,
  hasCrash,
  hasOverflowed,
  isBurnt,
  isSeen,
  isSeenInTime,
  isTakenOut,
  losesTakeOut,
} from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const sendsAtLeast = (kB: number) => run.counts('picture', { atLeast: kB });
const exceedsOldLink = sendsAtLeast(126);
const isOverloaded = anyOf(sendsAtLeast(161), allOf(used('off link'), exceedsOldLink));
/** From these sizes on, the queue alone takes Sam's 10 s. */
const isQueueTooLong = anyOf(
  sendsAtLeast(270),
  allOf(used('off link'), sendsAtLeast(210)),
  allOf(used('off buffer'), sendsAtLeast(180)),
  allOf(used('off buffer'), used('off link'), sendsAtLeast(140)),
);
const hasNoFault = run.has({ type: 'command' }, 0);
const hasOutage = anyOf(hasCrash, used('cut'));
const isBurntByQueue = allOf(isBurnt, not(hasOutage), anyOf(hasNoFault, isQueueTooLong));
const isRuined = anyOf(isBurnt, not(isTakenOut));
const hasGaps = anyOf(run.has({ type: 'dropped', kind: 'picture' }), hasCrash);
const isLate = run.counts('late', { atLeast: 3 });

export default defineSandbox({
  replays: 'burn-the-pizza',
  attack: ['slider 200'],
  rules: 'Try to burn the pizza.',
  healthy: 'The link has room to spare, so the buffer stays empty, and Sam’s picture is fresh.',
  scenario: { ...scenario, stop: { atUs: 100 * second } },
  variant: { knobs: { picture: 100, link: 160, buffer: 6 } },
  slider: 'picture',
  timeline,
  settleUs: 20 * second,
  switches: [
    {
      id: 'buffer',
      label: 'Short buffer',
      off: { knobs: { buffer: 100 } },
      attack: ['off buffer', 'slider 200'],
      round: {
        goal: 'The buffer has room for 100 pictures again, instead of 6.',
        prompt: 'The camera sends more than the link can carry. Watch how many pictures wait in the buffer.',
        cures: [
          {
            ...say(
              'At most 6 pictures could wait, so Sam saw “done” only {late} s late. The price: the full buffer dropped pictures.',
              hasOverflowed,
              isSeenInTime,
            ),
            keyMoment: dropsPicture,
          },
        ],
      },
    },
    {
      id: 'link',
      label: 'Faster link',
      off: { knobs: { link: 125 } },
      attack: ['off link', 'slider 220'],
      round: {
        goal: 'The buffer is short, but the link is the old, slow one. Burn the pizza.',
        start: ['off link', 'slider 100'],
        prompt: 'The buffer counts pictures, not seconds. Drag the slider to make each picture larger.',
        misses: [
          say(
            'The link carries 125 kB per second, so no picture of {picture} kB had to wait. Make the pictures larger.',
            not(exceedsOldLink),
          ),
          say(
            'The link is overloaded, but Sam saw “done” after {late} s, and he has 10 s. Larger pictures take longer to send.',
            isSeenInTime,
          ),
        ],
        breaks: [
          {
            ...say(
              'The buffer was full of {picture} kB pictures. At 125 kB per second, “done” took too long to get through.',
              isBurnt,
              hasOverflowed,
            ),
            keyMoment: burnsUnseen,
          },
        ],
        cures: [
          {
            ...say(
              'At 160 kB per second, the link sent the waiting pictures sooner, so “done” took {late} s. The buffer still dropped some.',
              hasOverflowed,
              isSeenInTime,
            ),
            keyMoment: keyMoment(
              { after: { ...doneIsSent, type: 'delivered' } },
              'The “done” picture arrives before the pizza burns.',
              not(isBurnt),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Sam takes the pizza out in time',
    keptIf: not(isRuined),
    failures: [say('The pizza burnt', isBurnt), say('The pizza stayed in the oven')],
  },
  price: {
    text: 'No gaps, and Sam sees “done” in under 3 s',
    keptIf: not(anyOf(hasGaps, isLate)),
    failures: [
      say('The full buffer dropped pictures', hasOverflowed),
      say('Your fault left a gap in the video', hasGaps),
      say('Sam saw “done” {late} s late', isSeen),
      say('Sam hadn’t seen “done” after {late} s'),
    ],
  },
  reasons: [
    ...[
      say(
        'The camera sends more than the link carries, and the long buffer let the wait grow beyond Sam’s 10 s.',
        isBurntByQueue,
        used('off buffer'),
      ),
      say(
        'The buffer limits pictures, not seconds. At {bandwidth} kB per second, six pictures of {picture} kB take too long.',
        isBurntByQueue,
      ),
    ].map((reason) => ({ ...reason, keyMoment: burnsUnseen })),
    say(
      'Sam saw “done” before the pizza burnt, but his “take it out” was lost. More bandwidth can’t prevent that.',
      isRuined,
      isSeenInTime,
      losesTakeOut,
    ),
    {
      ...say(
        'Sam saw “done” before the pizza burnt, but your delay held up his “take it out”. More bandwidth can’t prevent that.',
        isRuined,
        isSeenInTime,
      ),
      keyMoment: keyMoment(
        { after: burning },
        'The pizza burns while Sam’s “take it out” is still on the way.',
        isBurnt,
        now.waiting('take out'),
      ),
    },
    say('Even without your fault, this overload would burn the pizza.', isRuined, isQueueTooLong),
    say(
      'The link was overloaded, and your fault came on top of that. Together, they took too long.',
      isRuined,
      isOverloaded,
      not(hasOutage),
    ),
    say(
      'Your delay held up the “done” picture for too long. Bandwidth doesn’t shorten the journey.',
      isRuined,
      not(hasGaps),
    ),
    say(
      'The video was interrupted, and no “done” picture reached Sam in time. More bandwidth can’t prevent that.',
      isRuined,
      hasOutage,
    ),
    say('Each “done” picture was lost or came too late. More bandwidth can’t prevent that.', isRuined),
    say(
      'Sam needed only one “done” picture, and got it in time. Try larger pictures.',
      not(exceedsOldLink),
      hasGaps,
    ),
    say(
      'A delay makes a message late, but doesn’t overload the link. Try larger pictures.',
      not(exceedsOldLink),
      used('delay'),
    ),
    say(
      'Even the old link can carry {picture} kB per second, so no picture had to wait. Try larger pictures.',
      not(exceedsOldLink),
    ),
    {
      ...say(
        'The link is still overloaded, but the full buffer dropped pictures, so the wait stopped growing.',
        hasOverflowed,
      ),
      keyMoment: dropsPicture,
    },
    say(
      'Sam was lucky: on the overloaded link, the wait kept growing, but it was under 10 s when the pizza was done.',
      isOverloaded,
    ),
    say(
      'The faster link kept up with the camera. Despite your fault, a “done” picture reached Sam in time.',
      anyOf(hasGaps, isLate),
    ),
    {
      ...say(
        'The faster link carries {bandwidth} kB per second, and the camera sends {picture} kB, so no queue built up.',
      ),
      keyMoment: keyMoment(
        { after: { ...doneIsSent, type: 'delivered' } },
        'The link keeps up, so the “done” picture arrives in time.',
        not(isOverloaded),
        not(isBurnt),
      ),
    },
  ],
});
