import { adapt, allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second } from '#/course/author';
import liveScores, { backoffKnobs, createOutageKnob } from '#/protocols/service/scenarios/live-scores';
import {
  callArrives,
  hasJitter,
  hasLongestWait,
  hasNoCall,
  isAllBack,
  isFlooded,
  isGrowing,
  NO_LIMIT_SECONDS,
  phonesStillWait,
  waveIsRejected,
} from './conditions';
import { longChart } from './timeline';

const arePhonesOff = now.node('phones', { status: 'crashed' });
const isBlocked = run.hasFacts({ isBlocked: true });
const isRepaired = run.hasFacts({ isBlocked: false, isLossy: false, linkDelayMs: 0 });
const hasNoRetry = run.has({ type: 'sent', kind: 'request', contains: 2 }, 0);
const hasManyRetries = run.has({ type: 'sent', kind: 'request', contains: 5 }, { atLeast: 50 });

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
  chart: { ...longChart, title: 'Arrivals/s', stepUs: second, max: 50 },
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
      attack: ['off jitter', 'crash service'],
    },
    {
      id: 'doubling',
      label: 'Doubling',
      off: { knobs: { growth: 0 } },
      attack: ['off doubling', 'slider 16'],
      isAboutPrice: true,
    },
    {
      id: 'cap',
      label: 'Cap on the wait',
      off: { knobs: { 'longest-wait': NO_LIMIT_SECONDS } },
      attack: ['off cap', 'slider 18'],
      isAboutPrice: true,
    },
  ],
  guarantee: {
    text: 'The service has room for every call',
    keptIf: not(isFlooded),
    failures: [say('The service was flooded')],
  },
  price: {
    text: 'Every phone gets back without a retry',
    keptIf: allOf(isAllBack, hasNoRetry, not(arePhonesOff)),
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
      'Nothing was flooded, but no backoff helps while no call gets through. Drag your fault’s end left.',
      not(isAllBack),
      isBlocked,
    ),
    say(
      'Nothing was flooded, but backoff can’t repair a bad link. Drag your fault’s end left.',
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
      keyMoment: keyMoment(
        { before: { ...callArrives, nth: 30 } },
        'The calls come one after another, and each finds room.',
        hasJitter,
        not(isFlooded),
      ),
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
