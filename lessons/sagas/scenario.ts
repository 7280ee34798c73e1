/** Nora books a trip. The request for her flight is late, and its cancellation overtakes it. */

import {
  adapt,
  bothWays,
  constantLatency,
  crash,
  delay,
  inFlight,
  link,
  message,
  ms,
  restart,
  second,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/sagas/scenarios/sagas';

export default scenario;

export const createLinks = (latencyUs: number) =>
  ['flight', 'hotel'].map((service) => link('site', service, constantLatency(latencyUs)));

/** Its links are slow enough for a message and the timeout to be seen on one axis. */
export const shortTrip = adapt(scenario, {
  summary: 'A travel site books Nora a flight, and then a hotel. It waits 1 s for each answer.',
  links: createLinks(120 * ms),
  playbackUsPerSecond: 140 * ms,
});

const crashSite = (at: number, log = false): Variant => ({
  knobs: { late: 0, 'hotel-full': false, log },
  script: [
    { at, command: crash('site') },
    { at: at + 100 * ms, command: restart('site') },
  ],
});
export const crashAfterFlight = crashSite(85 * ms);
export const crashWithLog = crashSite(85 * ms, true);
export const crashAfterHotelRequest = crashSite(135 * ms);
export const crashBeforeRefusal: Variant = { ...crashSite(185 * ms), knobs: { late: 0, log: false } };

/** Every other message takes 350 ms, and a “cancel” is confirmed before it would be repeated. */
export const withSlowBooking = (seconds: number): Variant => ({
  knobs: { late: 0, 'hotel-full': false, timeout: 1.4 },
  params: { retryIntervalUs: second },
  rules: bothWays('site', 'flight', 'hotel').map((way) => ({ ...way, rules: constantLatency(350 * ms) })),
  script: [
    inFlight(delay(message('site', 'flight', 'transaction'), Math.round(seconds * second) - 350 * ms)),
  ],
});
