import { adapt, allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second } from '#/course/author';
import liveScores, { backoffKnobs, createOutageKnob } from '#/protocols/service/scenarios/live-scores';
import {
  callArrives,
  hasJitter,
  hasLongestWait,
  hasNoCall,
  isAllBack,
  isDown,
  isFlooded,
  isGrowing,
  NO_LIMIT_SECONDS,
  phonesStillWait,
  waveIsRejected,
} from './conditions';
import { longChart, phonesOnline } from './timeline';

const arePhonesOff = now.node('phones', { status: 'crashed' });
const isBlocked = run.hasFacts({ isBlocked: true });
const isRepaired = run.hasFacts({ isBlocked: false, isLossy: false, linkDelayMs: 0 });
const hasNoRetry = run.has({ type: 'sent', kind: 'request', contains: 2 }, 0);
const hasManyRetries = run.has({ type: 'sent', kind: 'request', contains: 5 }, { atLeast: 50 });
const hasFewCalls = run.counts('calls', { atMost: 600 });
const callsTakeTurns = keyMoment(
  { before: { ...callArrives, nth: 30 } },
  'The calls come one after another, and each finds room.',
  hasJitter,
  not(isFlooded),
);

export default defineSandbox({
  replays: 'flood-the-service',
  attack: ['crash service'],
  rules: 'Try to flood your service.',
  healthy: 'The scores flow, so no phone needs to call.',
  scenario: adapt(liveScores, {
    scene: 'live-scores-fast',
    stop: { atUs: 31 * second },
    knobs: [createOutageKnob('Planned outage', 18, 0), ...backoffKnobs],
    playbackUsPerSecond: 3 * second,
  }),
  variant: {
    knobs: { wait: 'full jitter', 'first-wait': 2, growth: 100, 'longest-wait': 8 },
    params: { firstCallJitterUs: 2 * second },
  },
  chart: { ...longChart, title: 'Arrivals/s', stepUs: second, line: phonesOnline },
  slider: 'down',
  faultDurationUs: second,
  canResizeFaults: true,
  // A timeout, the longest wait and one more call.
  settleUs: 14 * second,
  switches: [
    {
      id: 'jitter',
      label: 'Jitter',
      off: { knobs: { wait: 'exponential' }, params: { firstCallJitterUs: 0 } },
      attack: ['off jitter', 'delay phones service 1500ms'],
      round: {
        goal: 'Without jitter, all phones wait equally long. Flood the service.',
        start: ['off jitter', 'delay phones service 200ms'],
        prompt: 'A phone calls again when its live scores stop. Delay the scores with the slider.',
        misses: [
          say(
            'The scores came late, but a phone calls only after 1.5 s without a score. Delay them more.',
            hasNoCall,
          ),
        ],
        breaks: [
          {
            ...say(
              'All 100 phones missed the same scores, so they called together, and retried together. Only 25 calls fit at once.',
              run.counts('callsWithoutRoom', { atLeast: 75 }),
            ),
            keyMoment: waveIsRejected,
          },
        ],
        cures: [
          {
            ...say(
              'The phones still lost their scores together. But each waited a random time before it called, so all calls found room.',
              isAllBack,
              run.counts('calls', 100),
            ),
            keyMoment: callsTakeTurns,
          },
        ],
      },
    },
    {
      id: 'doubling',
      label: 'Waits double',
      off: { knobs: { growth: 0 } },
      attack: ['off doubling', 'slider 16'],
      round: {
        goal: 'The waits never grow. Make the phones call over 600 times.',
        start: ['off doubling', 'slider 2'],
        prompt: 'During an outage, every call fails. Lengthen it with the “Planned outage” slider.',
        harm: [not(hasFewCalls)],
        misses: [
          say('Without an outage, no phone had to call. Move the slider to the right.', hasNoCall),
          say('The outage ended in time: the phones made only {calls} calls. Make it longer.', isAllBack),
        ],
        breaks: [
          {
            ...say(
              'The phones never slowed down, so {callsWhileDown} of their calls hit a service that was down.',
              run.counts('callsWhileDown', { atLeast: 500 }),
            ),
            keyMoment: keyMoment(
              14 * second,
              'The service is still down, and the calls keep coming.',
              isDown,
            ),
          },
        ],
        cures: [
          {
            ...say(
              'The waits grew with each failure, so the phones made only {calls} calls. The price: the last phone came back later.',
              isAllBack,
              run.counts('seconds', { atLeast: 20 }),
            ),
            keyMoment: keyMoment(
              14 * second,
              'The service is still down, but the calls have become rarer.',
              isDown,
              isGrowing,
            ),
          },
        ],
      },
    },
    {
      id: 'cap',
      label: 'Waits are capped at 8 s',
      off: { knobs: { 'longest-wait': NO_LIMIT_SECONDS } },
      attack: ['off cap', 'slider 18'],
      round: {
        goal: 'The waits double after each failure, and now nothing limits them.',
        prompt: 'The service is down for 18 s. Watch how many phones come back after that.',
        harm: [not(isAllBack)],
        breaks: [
          {
            ...say(
              'The service was back, but {offline} phones were still in their long waits.',
              run.counts('offline', { atLeast: 2 }),
              not(isDown),
            ),
            keyMoment: phonesStillWait(30),
          },
        ],
        cures: [
          {
            ...say(
              'No phone waited over 8 s, so all came back soon. The price: more calls during the outage.',
              isAllBack,
              run.counts('seconds', { atMost: 27 }),
              run.counts('callsWhileDown', { atLeast: 430 }),
            ),
            keyMoment: keyMoment(
              { before: { type: 'delivered', kind: 'answer', nth: 100 } },
              'The last phone has called, and is about to get its scores.',
              run.counts('offline', 1),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The service has room for every call',
    keptIf: not(isFlooded),
    failures: [say('The service was flooded')],
  },
  price: {
    text: 'All phones get back, in 600 calls or fewer',
    keptIf: allOf(isAllBack, hasFewCalls, not(arePhonesOff)),
    failures: [
      say('Some phones were still offline at the end', anyOf(not(isAllBack), arePhonesOff)),
      say('The phones needed {calls} calls to get back'),
    ],
  },
  reasons: [
    {
      ...say(
        'Without jitter, the phones call all at once. Most calls find no room, so those phones stay offline and retry.',
        isFlooded,
        not(hasJitter),
      ),
      keyMoment: waveIsRejected,
    },
    {
      ...say(
        'The calls left at random times, but too many arrived together. Jitter only makes that unlikely.',
        isFlooded,
      ),
      unreached: 'The sample lacks it: crash service, delay phones service 1200ms from 900ms to 3600ms.',
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'rejection' } },
        'Calls come faster than the service works, and it is full.',
        isFlooded,
      ),
    },
    say(
      'Nothing was flooded, but backoff can’t restart a phone. To end the crash, drag its bar’s end left.',
      arePhonesOff,
    ),
    say(
      'Nothing was flooded, but no backoff helps while no call gets through. Drag the end of the fault’s bar left.',
      not(isAllBack),
      isBlocked,
    ),
    say(
      'Nothing was flooded, but backoff can’t repair a bad link. Drag the end of the fault’s bar left.',
      not(isAllBack),
      not(isRepaired),
    ),
    {
      ...say(
        'The service is ready. But without a cap, the waits grew too long.',
        not(isAllBack),
        isGrowing,
        not(hasLongestWait),
      ),
      keyMoment: phonesStillWait(30),
    },
    say('Enough scores got through, so the phones stayed connected. Try crashing the service.', hasNoCall),
    {
      ...say(
        'Each phone waited for a random time before it called, so the service had room for every call.',
        isAllBack,
        hasNoRetry,
      ),
      keyMoment: callsTakeTurns,
    },
    say(
      'The service was never full. But without doubling, the phones kept failing and never slowed down.',
      isAllBack,
      hasManyRetries,
      not(isGrowing),
    ),
    say(
      'Calls kept failing, so the phones called less and less often. The service was never full.',
      isAllBack,
      hasManyRetries,
    ),
    say(
      'Some calls never arrived, so the chart leaves them out. The retries came at random times, and found room.',
      isAllBack,
      hasJitter,
      run.has({ type: 'dropped', kind: 'request' }),
    ),
    say(
      'Some calls had to be repeated. The retries came at random times, so the service was never full.',
      isAllBack,
      hasJitter,
    ),
  ],
});
