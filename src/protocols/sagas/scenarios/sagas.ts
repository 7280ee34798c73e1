/**
 * A saga that books a flight and a hotel with two services. The request for the flight is so late that
 * its compensation overtakes it.
 */

import {
  constantLatency,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';

const flightRequest = { from: 'site', to: 'flight', kind: 'transaction', nth: 1 } as const;

export default defineScenario({
  protocol: 'sagas',
  name: 'sagas',
  title: 'A flight and a hotel',
  summary:
    'Nora books a trip on a travel site. The site asks the airline for a flight, and then the hotel for a room. Messages take 50 ms, but the request for the flight is late. If a service doesn’t answer for 1 s, the site cancels the trip.',
  seed: 1,
  scene: 'trip',
  playbackUsPerSecond: 55 * ms,
  nodes: [
    { id: 'flight', role: 'service', label: 'Airline' },
    { id: 'site', role: 'coordinator', label: 'Site' },
    { id: 'hotel', role: 'service', label: 'Hotel' },
  ],
  links: [link('site', 'flight', constantLatency(50 * ms)), link('site', 'hotel', constantLatency(50 * ms))],
  workload: [{ id: 'nora-books', at: 10 * ms, node: 'site', op: { f: 'book', value: 'trip' } }],
  script: [
    {
      id: 'late',
      at: 30 * ms,
      durationUs: 2 * second,
      command: { verb: 'hold', message: flightRequest },
      endCommand: { verb: 'release', message: flightRequest },
    },
  ],
  stop: { atUs: 8 * second },
  // A timeout, and a compensation over a slow link.
  gracePeriodUs: 8 * second,
  faultDefaults: { atUs: 100 * ms, downtimeUs: 500 * ms, delayUs: second },
  primaryKnobs: ['late', 'compensates', 'remembers'],
  knobs: [
    slider('late', 'Flight request delay', durationOf('late'), range(0, 3, 0.5, 's'), {
      help: 'How long the request for the flight is stuck in the network.',
      default: 2,
    }),
    toggle('compensates', 'Compensate', param('compensates'), {
      help: 'If a step fails, the site cancels the steps before it.',
      default: true,
    }),
    toggle('remembers', 'Remember cancels', param('remembersCompensations'), {
      help: 'The airline and the hotel write down which trips were cancelled, and ignore late requests for them.',
      default: false,
    }),
    toggle('hotel-full', 'Hotel is full', param('lastServiceRejects'), { default: true }),
    toggle('log', 'Site keeps a log', param('keepsLog'), {
      help: 'Which trips have begun, and which have ended. After a crash, the site cancels those that have not ended.',
      default: true,
    }),
    slider('timeout', 'Site waits', param('timeoutUs'), range(0.2, 3, 0.2, 's'), {
      help: 'How long it waits for an answer before it cancels the trip.',
      default: 1,
    }),
  ],
  // No checks, because the initial run shows the failure.
  checks: [],
  explore: {
    maxLost: 1,
    maxCrashes: 1,
    mayCrash: ['site'],
    depth: 100,
    states: 100_000,
    // Two compensation attempts are enough for one lost message. The count resets when the coordinator
    // restarts.
    params: { compensationTries: 2 },
  },
});
