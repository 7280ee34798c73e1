import {
  breaks,
  definePuzzles,
  delay,
  inFlight,
  keyMoment,
  message,
  ms,
  not,
  now,
  run,
  say,
  second,
  sliderChoice,
} from '#/course/author';
import { FAST_THRESHOLD_MS } from '#/protocols/round-trips/scenarios/latency-is-zero';
import {
  hasPhoneForgotten,
  incomplete,
  isLoaded,
  isNeverOpened,
  isOpenedLate,
  slow,
  waitsForLastDish,
} from './conditions';
import base, { fastServer, oneRequest, parallelRequests } from './scenario';
import timeline from './timeline';

const scenario = {
  ...base,
  scene: 'short-menu',
  faultDefaults: { atUs: 400 * ms, downtimeUs: 100 * ms, delayUs: 70 * ms },
};

const VISITS = 10;
const VISIT_INTERVAL_US = 1300 * ms;
/** Every 25th answer. The first comes early, so that every design meets one. */
const DELAYED_ANSWERS = [4, 29, 54, 79, 104];

/** From here on, the stage rounds the wait to 2 s. */
const isSlow = run.counts('ms', { atLeast: 1995 });
const hasFastServer = now.params({ workUs: 500 });

const isTooSlow = run.counts('ms', { atLeast: 251 });
const usualWait = { number: 'faultFreeMs', label: 'Usual wait', unit: 'ms', atMost: FAST_THRESHOLD_MS };
const slowMenus = { number: 'slowMenus', label: 'Menus over 1 s', atMost: 1 };
const annoyedNora = { person: 'Nora', mood: 'annoyed' } as const;

export default definePuzzles(
  {
    kind: 'live',
    id: 'make-the-menu-slow',
    replaces: ['slow-the-menu'],
    title: 'Make Nora wait 2 seconds',
    situation:
      'Nora is in Cairo. Her phone loads a menu of 12 dishes from a server in London, which needs 5 ms for each dish.',
    rules: 'Make Nora wait 2 s or more for the whole menu. No message may take over 100 ms.',
    concept: 'Round trips add up',
    hints: [
      'How many messages does the menu need? Do any of them travel at the same time?',
      'A fault loses dishes. What makes each of the 24 messages a little slower?',
    ],
    scenario: { ...scenario, playbackUsPerSecond: 28 * ms },
    variant: { knobs: { distance: 3500 } },
    healthy: 'The dishes load one by one. The whole menu takes half a second.',
    slider: 'distance',
    timeline,
    settleUs: 8 * second,
    goal: [isLoaded, isSlow, run.counts('slowestMs', { atMost: 100 })],
    solution: ['slider 17000'],
    outcomes: [
      { when: [isLoaded, run.counts('slowMenus', 0)], text: 'Nora waited {wait}', status: 'ok' },
      { ...slow, status: 'degraded' },
      { ...incomplete, status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Each message took at most {slowestMs} ms. But {crossings} messages travelled one after another.',
        ),
        keyMoment: waitsForLastDish,
      },
    ],
    misses: [
      say('A crashed phone asks for nothing. The menu must be slow, but complete.', isNeverOpened),
      say(
        'The phone could ask only after its restart. Can travel alone make Nora wait?',
        isOpenedLate,
        isLoaded,
      ),
      say(
        'Your cut stopped a message, and this phone never asks again. The menu must be slow, but complete.',
        run.has({ type: 'dropped', reason: 'cut' }),
      ),
      say(
        'The phone crashed before it had the menu. The menu must be slow, but complete.',
        hasPhoneForgotten,
      ),
      say(
        'The server was down when a request came, and this phone never asks again.',
        run.has({ type: 'dropped', to: 'server', reason: 'receiver down' }),
      ),
      say('A message was lost, and this phone never asks again.', run.has({ type: 'dropped' })),
      say(
        'She waited long enough, but a message took {slowestMs} ms. Can you do it with 100 ms or less?',
        isLoaded,
        isSlow,
      ),
      say(
        'A message took {slowestMs} ms, which is over the limit, and the others were too quick to add up to 2 s.',
        isLoaded,
        run.counts('slowestMs', { atLeast: 100.1 }),
      ),
      say('The slowest message took {slowestMs} ms, and each of the 24 may take up to 100 ms.', isLoaded),
    ],
  },
  {
    kind: 'defend',
    id: 'menu-from-sydney',
    title: 'Load the menu in 250 ms',
    situation:
      'Nora’s phone in Sydney loads 12 dishes from London, one after another, in 2.1 s. A message takes 85 ms, and the server needs 5 ms for each dish.',
    rules: 'Get all 12 dishes to Sydney within 250 ms. You may make one change.',
    concept: 'Batching',
    hints: ['A trip to London and back takes 170 ms. How many of those fit into 250 ms?'],
    scenario: { ...scenario, playbackUsPerSecond: 70 * ms },
    timeline,
    choices: [
      {
        label: 'Make one change',
        options: [
          { id: 'faster', label: '10× faster server', variant: fastServer },
          { id: 'batched', label: '12 dishes per request', variant: oneRequest },
          // The simulated link has no bandwidth limit that could be raised.
          { id: 'bandwidth', label: '10× the bandwidth', variant: {} },
        ],
      },
    ],
    trials: [
      {
        title: 'From Sydney',
        failures: [
          say(
            'The work fell from 60 ms to 6 ms, but the travel still took 2.04 s. What would shorten the long bar?',
            isTooSlow,
            hasFastServer,
          ),
          say(
            'More bandwidth carries more data, at the same speed. These messages are small, and each still travelled for 85 ms.',
            isTooSlow,
          ),
        ],
        success:
          'The server did the same work, but Nora waited for one round trip of 170 ms instead of twelve.',
        keyMoments: [
          waitsForLastDish,
          keyMoment(
            { before: { type: 'completed' } },
            'All 12 dishes are coming back in a single answer.',
            run.counts('requests', 1),
            now.waiting('answer'),
          ),
        ],
      },
    ],
    outcomes: [
      {
        when: [isTooSlow],
        text: 'Nora waited {wait}',
        status: 'degraded',
        reaction: { ...annoyedNora, says: 'This is too slow.' },
      },
      { when: [not(isTooSlow)], text: 'Nora waited {wait}', status: 'ok' },
    ],
    explanation:
      'Almost all of the wait was travel, which neither a faster server nor more bandwidth shortens. One request for all dishes needs only one round trip. Sending all 12 requests at once works too.',
  },
  {
    kind: 'defend',
    id: 'shorten-the-tail',
    replaces: ['make-slow-menus-rare', 'rarely-slow', 'fast-menu'],
    title: 'Make slow menus rare',
    situation:
      'Nora’s phone loads 12 dishes from London, and sends all its requests at once. The network delays 1 answer in 25 by a second.',
    rules: 'Nora opens the menu 10 times. Make it load within 200 ms at least 9 times.',
    concept: 'Tail latency',
    hints: [
      'A menu is complete when its last answer arrives. How many chances does it have to be unlucky?',
      'Send fewer, larger requests. Each dish in a request adds 5 ms to the 170 ms of travel.',
    ],
    scenario: {
      ...base,
      stop: { atUs: VISITS * VISIT_INTERVAL_US },
      playbackUsPerSecond: 1500 * ms,
      compressIdleTime: false,
    },
    variant: {
      ...parallelRequests,
      workload: Array.from({ length: VISITS }, (_, i) => ({
        at: 1 + i * VISIT_INTERVAL_US,
        node: 'phone',
        op: { f: 'open the menu' },
      })),
    },
    choices: [
      {
        label: 'Server',
        options: [
          { id: 'same', label: 'As it is', variant: {} },
          { id: 'faster', label: '10× faster', variant: fastServer },
        ],
      },
      sliderChoice('Each request asks for', [1, 2, 3, 4, 6, 12], 1, (batchSize) => [
        batchSize === 1 ? '1 dish' : `${batchSize} dishes`,
        { params: { batchSize } },
      ]),
    ],
    trials: [
      {
        title: '10 visits',
        variant: {
          script: DELAYED_ANSWERS.map((nth) =>
            inFlight(delay(message('server', 'phone', 'answer', nth), second)),
          ),
        },
        limits: [slowMenus, usualWait],
        failures: [
          say(
            'The delay is in the network, so a faster server can’t remove it. Of {requests} answers, {slowMenus} were late, and each delayed a menu.',
            breaks(slowMenus),
            hasFastServer,
          ),
          say(
            'Only {slowMenus} of {requests} answers were late, but each delayed a whole menu. How many answers must a menu wait for?',
            breaks(slowMenus),
          ),
          say(
            'Only one menu had a late answer. But one request for 12 dishes is 60 ms of work, so the other menus also take over 200 ms.',
            breaks(usualWait),
          ),
        ],
        success: 'Ten menus needed {requests} answers instead of 120, so only one was late.',
        keyMoments: [
          keyMoment(
            VISIT_INTERVAL_US + 300 * ms,
            'No answer was late yet, but both menus took over 200 ms.',
            breaks(usualWait),
            run.counts('ms', 230),
            run.counts('slowMenus', 0),
          ),
          ...[1, 2, 4].map((visit) =>
            keyMoment(
              (visit - 1) * VISIT_INTERVAL_US + 700 * ms,
              'One answer is late, so the whole menu has to wait for it.',
              now.waiting('answer'),
            ),
          ),
        ],
      },
    ],
    outcomes: [
      {
        when: [breaks(usualWait)],
        text: 'All 10 menus took over 200 ms',
        status: 'degraded',
        reaction: { ...annoyedNora, says: 'It’s never quick.' },
      },
      {
        when: [breaks(slowMenus)],
        text: '{slowMenus} of 10 menus took over 1 s',
        status: 'degraded',
        reaction: { ...annoyedNora, says: 'It’s slow so often!' },
      },
      { when: [not(breaks(slowMenus))], text: '9 of 10 menus took {faultFreeMs} ms', status: 'ok' },
    ],
    explanation:
      'A menu waits for its slowest answer, so each request is one more chance to be slow. Fewer, larger requests lower that risk. That helps only against a delay per request: a slow dish would delay its whole batch.',
  },
);
