/** Nora's phone, the shop's tracker and a courier. Every byte that the tracker sends is billed. */

import {
  lose,
  message,
  ms,
  param,
  range,
  type ScriptItem,
  second,
  slider,
  type Variant,
} from '#/course/author';
import scenario, { createReport } from '#/protocols/live-updates/scenarios/transport-is-free';

export default scenario;

const shortInterval = slider('poll-interval', 'Asks every', param('pollIntervalUs'), range(1, 10, 1, 's'), {
  default: 5,
});

/** The stage of the opening. */
export const shop = {
  ...scenario,
  tryStartUs: 0,
  knobs: scenario.knobs.map((knob) => (knob.id === 'poll-interval' ? shortInterval : knob)),
};

const loseChange = (nth: number): ScriptItem => lose(message('tracker', 'phone', 'change', nth), 200 * ms);
/** Loses the third update, "at the door". */
const loseLastChange = [loseChange(3)];

export const pollEverySecond: Variant = {};
export const silentCourier: Variant = { workload: [] };
export const withPollInterval = (seconds: number): Variant => ({
  knobs: { 'poll-interval': seconds },
});
export const push: Variant = { knobs: { delivery: 'push' } };
const pushAndPoll: Variant = { knobs: { delivery: 'both', 'poll-interval': 10 } };

export const pushAndPollLastLost: Variant = { ...pushAndPoll, script: loseLastChange };

export const changeLost: Variant = { ...push, script: loseLastChange };

export const firstChangeLost: Variant = { ...push, script: [loseChange(1)] };
export const secondChangeLost: Variant = { ...push, script: [loseChange(2)] };
export const lastTwoChangesLost: Variant = { ...push, script: [loseChange(2), loseChange(3)] };

/** The tracker pushes this many reports in the minute, and the phone polls every 30 s. */
export const withReports = (count: number): Variant => ({
  knobs: { delivery: 'both', 'poll-interval': 30 },
  workload: Array.from({ length: count }, (_, i) =>
    createReport(
      Math.round(((i + 1) * 55 * second) / count),
      i === count - 1 ? 'at the door' : `${count - 1 - i} km away`,
    ),
  ),
});
