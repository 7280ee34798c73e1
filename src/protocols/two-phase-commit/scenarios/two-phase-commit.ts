/** A travel site books a room and the last seat for Nora in one transaction. Ben wants the same seat. */

import {
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const latency = constantLatency(200 * ms);
/** The hotel is closer, so that the votes arrive one after the other. */
const hotelLatency = constantLatency(180 * ms);

export default defineScenario({
  protocol: 'two-phase-commit',
  name: 'two-phase-commit',
  title: 'A room and the last seat',
  summary:
    'A travel site uses two-phase commit to book a room and the last seat on a flight for Nora. Ben asks the airline for the same seat. Messages take about 200 ms. The site sends its decision to the hotel first, and to the airline 200 ms later. It crashes between the two. Against the protocol, a participant gives up after 2 s.',
  scene: 'booking',
  playbackUsPerSecond: 280 * ms,
  nodes: [
    { id: 'site', role: 'coordinator', label: 'Site' },
    { id: 'hotel', role: 'participant', label: 'Hotel' },
    { id: 'airline', role: 'participant', label: 'Airline' },
    { id: 'ben', role: 'customer', label: 'Ben' },
  ],
  links: [
    link('site', 'hotel', hotelLatency),
    link('site', 'airline', latency),
    link('ben', 'airline', latency),
  ],
  workload: [
    { id: 'nora-books', at: 20 * ms, node: 'site', op: { f: 'book', value: 'trip' } },
    { id: 'ben-buys', at: 560 * ms, node: 'ben', op: { f: 'buy', value: 'seat' } },
  ],
  script: [timedFault('outage', 500 * ms, 4 * second, crash('site'))],
  stop: { atUs: 10 * second },
  faultDefaults: { atUs: 500 * ms, downtimeUs: 3 * second, delayUs: second },
  primaryKnobs: ['downtime', 'gives-up', 'limit'],
  knobs: [
    slider('downtime', 'Site is down for', durationOf('outage'), range(0, 8, 0.5, 's'), {
      help: 'The time from the site’s crash to its restart. At 0 s, the site doesn’t crash.',
      default: 4,
    }),
    slider('crash-at', 'Outage starts at', startOf('outage'), range(50, 950, 50, 'ms'), {
      help: 'The site decides and tells the hotel at 420 ms. It tells the airline at 620 ms.',
      default: 500,
    }),
    toggle('gives-up', 'Participants give up', param('givesUp'), {
      help: 'A participant that has voted yes aborts if no decision arrives in time.',
      default: true,
    }),
    slider('limit', 'Give up after', param('giveUpUs'), range(1, 6, 0.5, 's'), {
      default: 2,
      only: { knob: 'gives-up', is: true },
    }),
    toggle('hotel-full', 'Hotel is full', param('isFirstSoldOut'), { default: false }),
  ],
  checks: [{ property: 'atomic', only: { param: 'givesUp', is: false } }],
  explore: {
    maxLost: 1,
    maxCrashes: 1,
    mayCrash: ['site'],
    depth: 100,
    states: 200_000,
    params: { maxInquiries: 1 },
    // Ben's purchase would multiply the states. The unit tests explore it.
    workload: [{ at: 0, node: 'site', op: { f: 'book', value: 'trip' } }],
  },
});
