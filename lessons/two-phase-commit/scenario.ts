/** Nora's trip needs a room and the last seat. The site decides at 420 ms, and tells the airline at 620 ms. */

import {
  adapt,
  crash,
  delay,
  durationOf,
  inFlight,
  lose,
  message,
  ms,
  range,
  restart,
  type ScriptItem,
  second,
  slider,
  timedFault,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/two-phase-commit/scenarios/two-phase-commit';

export default scenario;

/** The participants wait for the decision. The slider crashes the site while both votes are on their way. */
export const healthyTrip = adapt(scenario, {
  summary:
    'A travel site books a room and the last seat for Nora with two-phase commit. Ben asks the airline for the same seat.',
  script: [timedFault('outage', 300 * ms, second, crash('site'))],
  knobs: [
    slider('downtime', 'Extra site downtime', durationOf('outage'), range(0, 2.5, 0.5, 's'), { default: 0 }),
  ],
  primaryKnobs: ['downtime'],
  stop: { atUs: 2750 * ms },
  playbackUsPerSecond: 300 * ms,
});

/** The site crashes between its two commit messages, and is down for 4 s. */
const airlineWaits: Variant = { knobs: { 'gives-up': false } };

/** Replaces the scenario's own outage with this script. Participants wait, unless the knobs say otherwise. */
export const withScript = (script: readonly ScriptItem[], knobs: Variant['knobs'] = {}): Variant => ({
  knobs: { downtime: 0, 'gives-up': false, ...knobs },
  script,
});
export const faultFree = withScript([]);

/** The site never restarts. */
export const crashSite = (at: number) => ({ at, command: crash('site') });

const loseVote = lose(message('hotel', 'site', 'vote'), 90 * ms);
export const voteLost = withScript([loseVote]);
export const voteLate = withScript([
  inFlight(delay(message('airline', 'site', 'vote'), 2 * second), 90 * ms),
]);
export const voteLostAndCrash = withScript([loseVote, crashSite(700 * ms)]);

const restartAirline = [
  { at: second, command: crash('airline') },
  { at: 2 * second, command: restart('airline') },
];
export const airlineRestarts = withScript([crashSite(500 * ms), ...restartAirline]);
export const airlineRestartsAndGivesUp = withScript([crashSite(500 * ms), ...restartAirline], {
  'gives-up': true,
});
export const bothRestart: Variant = { ...airlineWaits, script: restartAirline };
export const bothRestartAfterAbort: Variant = {
  knobs: { 'gives-up': false, 'hotel-full': true },
  script: restartAirline,
};

/** The hotel gets “prepare” late, so that its vote reaches the site at this time instead of at 380 ms. */
export const withSlowHotel = (voteSeconds: number): Variant => ({
  knobs: { downtime: 0, limit: 3 },
  params: { voteTimeoutUs: 5 * second },
  script: [inFlight(delay(message('site', 'hotel', 'prepare'), voteSeconds * second - 380 * ms))],
});
