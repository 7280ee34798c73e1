import {
  adapt,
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
  second,
} from '#/course/author';
import {
  airlineAsks,
  asksCrashedSite,
  hasLogged,
  hasRoom,
  hasSeat,
  hasStatus,
  isBenWaiting,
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
const VOTERS = ['hotel', 'airline'];
const DECISIONS = ['commit', 'abort'];
const givesUp = (node: string) => ({ type: 'persisted', node, contains: 'gave up' }) as const;
const hasMissedDecision = (to: string) =>
  allOf(
    hasStatus(to, 'prepared'),
    not(now.node(to, { status: 'crashed' })),
    anyOf(...DECISIONS.map((kind) => run.has({ type: 'dropped', kind, to }))),
    ...DECISIONS.map((kind) => not(now.waiting({ kind, to }))),
  );
const hasLastingCut = allOf(
  run.has({ type: 'dropped', reason: 'cut' }),
  run.has({ type: 'command', verb: 'heal' }, 0),
);
/** A question would have ended the lock. */
const isForgotten = [
  now.params({ givesUp: false }),
  not(anyOf(asksAgain, isSiteDown, hasLastingCut)),
  anyOf(...VOTERS.map(hasMissedDecision)),
];
const isBenAnswered = anyOf(
  ...(['ok', 'failed'] as const).map((outcome) => run.has({ type: 'completed', node: 'ben', outcome })),
);
const hasNoYesVote = run.has({ type: 'sent', kind: 'vote', contains: 'yes' }, 0);
const crashesBeforeCommit = (node: string) =>
  run.inOrder(
    { type: 'crashed', node },
    node === 'site'
      ? { type: 'sent', kind: 'commit', to: 'airline' }
      : { type: 'delivered', kind: 'commit', to: node },
  );
const isUndisturbed = [
  hasRoom,
  hasSeat,
  not(
    anyOf(...['prepare', 'vote', 'commit'].map(disturbed), ...['site', ...VOTERS].map(crashesBeforeCommit)),
  ),
];
const airlineHearsCommit = { type: 'delivered', kind: 'commit', to: 'airline' } as const;
const givesUpAfterCommit = (node: string) =>
  keyMoment(
    { after: givesUp(node) },
    `The ${node} gives up, although the site’s log says “commit”.`,
    hasLogged('commit'),
  );

export default defineSandbox({
  replays: 'lock-the-last-seat',
  attack: ['crash site from 300ms'],
  rules: 'Try to leave Nora with half a trip.',
  healthy: 'Hotel and airline vote “yes”, so the site books both (“commit”). Ben hears “sold out”.',
  scenario: adapt(healthyTrip, { stop: { atUs: 3500 * ms } }),
  slider: 'downtime',
  timeline,
  settleUs: 2600 * ms,
  switches: [
    {
      id: 'wait',
      label: 'Wait for the decision',
      off: { params: { givesUp: true } },
      attack: ['off wait', 'off ask', 'late commit 1 site>airline 1800ms'],
      round: {
        goal: 'Participants give up after 2 s, and never ask. Leave Nora with half a trip.',
        start: ['off wait', 'off ask', 'late commit 1 site>airline 300ms'],
        deadline: { type: 'timer fired', node: 'airline', name: 'give-up' },
        prompt:
          'The site’s “commit” to the airline is a little late. Drag the head of its arrow to the right.',
        timeline: { ...timeline, untilUs: 3200 * ms },
        misses: [
          say(
            'The airline gives up 2 s after its vote, and “commit” came sooner. Drag “commit” past the timeout.',
            hasRoom,
            hasSeat,
          ),
        ],
        breaks: [
          {
            ...say(
              'The hotel committed. But the airline gave up before “commit” came, and sold Nora’s seat to Ben.',
              hasRoom,
              run.has(givesUp('airline')),
              isSeatSold,
            ),
            keyMoment: givesUpAfterCommit('airline'),
          },
        ],
        cures: [
          {
            ...say(
              'The airline kept Nora’s seat locked until “commit” came. The price: Ben had to wait for that too.',
              hasRoom,
              hasSeat,
              run.inOrder(airlineHearsCommit, { type: 'sent', kind: 'result' }),
            ),
            keyMoment: keyMoment(
              { before: airlineHearsCommit },
              'After more than 2 s, the seat is still locked, and Ben still waits.',
              isSeatLocked,
              isBenWaiting,
            ),
          },
        ],
      },
    },
    {
      id: 'ask',
      label: 'Ask for the decision',
      // No run lasts this long.
      off: { params: { inquiryIntervalUs: 60 * second } },
      attack: ['off ask', 'cut site airline from 600ms to 900ms'],
      round: {
        goal: 'Participants now keep their locks, but never ask the site what it decided.',
        prompt: 'The site’s “commit” to the airline gets lost. Watch the seat, and Ben.',
        harm: [isSeatLocked],
        timeline: { ...timeline, untilUs: 2000 * ms },
        cures: [
          {
            ...say(
              'After 1 s in doubt, the airline asked the site, which sent “commit” again. That ended the lock, and Ben’s wait.',
              run.inOrder(airlineAsks, airlineHearsCommit),
              hasSeat,
              isBenAnswered,
            ),
            keyMoment: keyMoment(
              { after: airlineAsks },
              'The airline asks, and the site’s log still says “commit”.',
              isSeatLocked,
              hasLogged('commit'),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'All who decide reach the same decision',
    keptIf: not(isHalfBooked),
    failures: [
      say('Nora got half a trip', anyOf(hasRoom, hasSeat)),
      { ...say('The site committed, but nothing was booked'), reaction: { person: 'Nora', mood: 'upset' } },
    ],
  },
  price: {
    text: 'Nora gets her trip, and Ben an answer',
    keptIf: allOf(hasRoom, hasSeat, isBenAnswered),
    failures: [
      say('A booking stayed locked for ever', ...isForgotten),
      say('The seat was still locked', isSeatLocked),
      say('The room was still locked', isLocked),
      say('Ben got no answer', hasRoom, hasSeat),
      say('Nora didn’t get her trip'),
    ],
  },
  reasons: [
    ...VOTERS.map((node) => ({
      ...say(
        `The site logged “commit”. The ${node} didn’t hear that within 2 s, and guessed “abort”.`,
        isHalfBooked,
        run.has(givesUp(node)),
      ),
      keyMoment: givesUpAfterCommit(node),
    })),
    ...VOTERS.map((node) => ({
      ...say(
        `The decision for the ${node} was lost. The site still knows it, but the ${node} never asks.`,
        ...isForgotten,
        hasMissedDecision(node),
      ),
      keyMoment: keyMoment(
        { after: { type: 'dropped', from: 'site', to: node } },
        `The decision is lost, so the ${node} keeps its lock.`,
        hasStatus(node, 'prepared'),
      ),
    })),
    {
      ...say(
        'The airline waits for the crashed site, and doesn’t guess. To restart the site, drag its bar’s end left.',
        isSeatLocked,
        isSiteDown,
        run.has({ type: 'dropped', kind: 'inquiry', from: 'airline', reason: 'receiver down' }),
      ),
      keyMoment: asksCrashedSite,
    },
    say(
      'A yes voter keeps its lock while it waits for the decision, and no decision has reached it yet.',
      isLocked,
    ),
    say(
      'Two-phase commit protects Nora’s trip, but not Ben’s purchase. A fault stopped or delayed his request, or its answer.',
      hasRoom,
      hasSeat,
      not(isBenAnswered),
    ),
    say(
      'Neither hotel nor airline voted yes, so neither had to wait. Let “prepare” arrive before your fault.',
      hasNoYesVote,
    ),
    say('No fault hit the votes or the decision. Try stopping one of those messages.', ...isUndisturbed),
    {
      ...say(
        'Both voted yes, but a vote didn’t arrive within 1 s. Until it has decided, the site may abort.',
        ...abortsAfterTwoYesVotes,
      ),
      keyMoment: keyMoment(
        { after: { type: 'timer fired', node: 'site', name: 'timeout' } },
        'After 1 s, the site still lacks a vote, so it logs “abort”.',
        hasLogged('abort'),
      ),
    },
    say(
      'Ben bought the seat before “prepare” came, so the airline voted no.',
      hasStatus('airline', 'voted no'),
      run.has({ type: 'completed', node: 'site', contains: 'sold out' }),
    ),
    say(
      'That was luck: “commit” reached both voters before they gave up.',
      hasRoom,
      hasSeat,
      now.params({ givesUp: true }),
    ),
    say(
      'That was luck: “commit” reached both voters, although neither asked for it.',
      hasRoom,
      hasSeat,
      not(asksAgain),
    ),
    {
      ...say(
        'The airline kept the seat locked, and asked for the decision until “commit” arrived.',
        hasRoom,
        hasSeat,
        run.has(airlineAsks),
      ),
      keyMoment: keyMoment(
        { after: airlineAsks },
        'The airline doesn’t guess: it keeps the lock, and asks.',
        isSeatLocked,
      ),
    },
    say(
      'That was luck: both voters gave up, and the site hadn’t committed. Nothing is booked for Nora.',
      ...VOTERS.map((node) => run.has(givesUp(node))),
      not(hasLogged('commit')),
    ),
    say(
      'The site didn’t get two yes votes within 1 s, so it didn’t commit. Nothing is booked for Nora.',
      not(hasLogged('commit')),
    ),
  ],
});
