/** Nora's phone, the shop's tracker and a courier. Every byte that the tracker sends is on the bill. */

import pizzaTracker from '#/catalogue/live-updates/scenarios/pizza-tracker';
import { adapt, crash, lose, message, ms, type ScriptItem, second, type World } from '#/course/author';

export const report = (at: number, what: string) => ({
  at,
  node: 'courier',
  op: { f: 'report', value: what },
});

export default adapt(pizzaTracker, {
  name: 'transport-is-free',
  press: [],
  nodes: { phone: { label: 'Nora' } },
  /** At moments for which no pause between two questions is lucky: it is late by most of that pause. */
  workload: [
    report(11_200_000, 'on its way'),
    report(28_200_000, 'nearby'),
    report(48_200_000, 'at the door'),
  ],
  verdicts: [
    { property: 'news is shown within 5 s', yes: 'Nora knows within 5 s', no: 'Nora knows too late' },
  ],
});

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
