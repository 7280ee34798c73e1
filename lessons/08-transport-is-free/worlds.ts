/** The worlds that the lesson speaks of: how Nora's phone learns where her pizza is, and what the courier reports. */

import { crash, lose, message, ms, second } from '#/author';
import type { ScriptItem, World } from '#/scenarios';
import { report } from './scenario';

const loseChange = (nth: number): ScriptItem => lose(message('tracker', 'phone', 'change', nth), 25 * ms);
/** The third one, which says that the pizza is at the door. */
const lastLost = [loseChange(3)];

export const asksEverySecond: World = {};
export const asksEvery = (seconds: number, answer = 20): World => ({
  knobs: { 'ask-every': seconds, answer },
});
export const told: World = { knobs: { learns: 'is told' } };
export const toldAndAsks: World = { knobs: { learns: 'both', 'ask-every': 5, answer: 2 } };

export const toldLastLost: World = {
  knobs: { learns: 'is told', 'ask-every': 5, answer: 2 },
  script: lastLost,
};
export const toldAndAsksLastLost: World = { ...toldAndAsks, script: lastLost };
export const bigAnswersLastLost: World = { knobs: { learns: 'both', 'ask-every': 5 }, script: lastLost };
export const asksRarelyLastLost: World = {
  knobs: { learns: 'both', 'ask-every': 30, answer: 2 },
  script: lastLost,
};

export const reportsEverySecond: World = {
  workload: Array.from({ length: 60 }, (_, i) => report(i * 1_000_000 + 500_000, `${60 - i} s to go`)),
};
export const reportsArrivalOnly: World = { workload: [report(48_200_000, 'at the door')] };

/** The phone is told, and the last that it hears is "nearby". */
export const stillUnderWay: World = {
  ...told,
  workload: [report(11_200_000, 'on its way'), report(28_200_000, 'nearby')],
};
export const changeLost: World = { ...told, script: lastLost };
export const trackerCrashed: World = { ...told, script: [{ at: 40 * second, command: crash('tracker') }] };
