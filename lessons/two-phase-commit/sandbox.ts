import { adapt, anyOf, defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import {
  hasLogged,
  hasRoom,
  hasSeat,
  hasStatus,
  isHalfBooked,
  isSeatLocked,
  isSeatSold,
  isSiteDown,
} from './conditions';
import { healthyTrip } from './scenario';
import timeline from './timeline';

const asksAgain = now.params({ inquiryIntervalUs: second });
const isLocked = anyOf(isSeatLocked, hasStatus('hotel', 'prepared'));
const abortsAfterTwoYesVotes = [
  run.has({ type: 'sent', kind: 'vote', contains: 'yes' }, 2),
  run.hasFacts({ hasVoteTimedOut: true }),
  run.has({ type: 'persisted', contains: 'gave up' }, 0),
];

export default defineSandbox({
  replays: 'lock-the-last-seat',
  attack: ['crash site from 300ms'],
  rules: 'Try to leave Nora with half a trip.',
  healthy: 'Both vote yes, so the site commits. Ben hears “sold out”.',
  scenario: adapt(healthyTrip, { stop: { atUs: 3500 * ms } }),
  slider: 'downtime',
  timeline,
  settleUs: 2600 * ms,
  switches: [
    { id: 'wait', label: 'Yes voters never give up', off: { params: { givesUp: true } } },
    // No run lasts this long.
    { id: 'ask', label: 'Yes voters keep asking', off: { params: { inquiryIntervalUs: 60 * second } } },
  ],
  outcomes: [
    { when: [isHalfBooked, anyOf(hasRoom, hasSeat)], text: 'Half a trip', status: 'violated' },
    {
      when: [isHalfBooked],
      text: '“Booked”, but no trip',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'upset' },
    },
    { when: [isSeatLocked], text: 'The seat is still locked', status: 'degraded' },
    { when: [isLocked], text: 'The room is still locked', status: 'degraded' },
    {
      when: [hasRoom, hasSeat, run.hasFacts({ isPurchaseLost: true })],
      text: 'Booked, but Ben has no answer',
      status: 'degraded',
    },
    {
      when: [hasRoom, hasSeat, run.violates('locks are short')],
      text: 'Booked, after a long lock',
      status: 'degraded',
    },
    { when: [hasRoom, hasSeat], text: 'A room and a seat', status: 'ok' },
    { when: [not(hasLogged('commit'))], text: 'Neither room nor seat', status: 'degraded' },
  ],
  reasons: [
    say(
      'Ben asks only once, and his request or its answer never arrived.',
      hasRoom,
      hasSeat,
      run.hasFacts({ isPurchaseLost: true }),
    ),
    say(
      'The site had logged “commit”. A yes voter didn’t hear that within 2 s, and guessed “abort”.',
      isHalfBooked,
    ),
    say(
      'A yes voter may not guess, so it waits for the site. Restart the site to see what its log says.',
      isLocked,
      isSiteDown,
    ),
    say(
      'Both voted yes, but a vote didn’t arrive within 1 s. Until it has decided, the site may abort.',
      ...abortsAfterTwoYesVotes,
      not(isLocked),
    ),
    say(
      'The decision hasn’t reached a yes voter, and that voter never asks for it.',
      isLocked,
      not(asksAgain),
    ),
    say(
      'Ben bought the seat before “prepare” came, so the airline voted no.',
      hasStatus('airline', 'voted no'),
      not(isLocked),
      run.has({ type: 'completed', node: 'site', contains: 'sold out' }),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Give Nora the room, and Ben her seat.',
      when: [hasRoom, isSeatSold],
      hint: 'Let voters give up. Then crash the site after its first “commit”, and before its second.',
      solution: ['off wait', 'crash site from 500ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Without a crash, make both abort although both voted yes.',
      when: [...abortsAfterTwoYesVotes, not(isLocked), run.has({ type: 'crashed' }, 0)],
      hint: 'A vote that is sent isn’t yet a vote that is counted.',
      solution: ['drop vote 1 hotel>site'],
    },
  ],
});
