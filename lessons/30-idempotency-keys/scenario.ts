/** Nora pays for a pizza. The receipt gets lost, and the service doesn't recognise the retry. */

import pizzaPaid from '#/catalogue/orders/scenarios/pizza-paid';
import { adapt, crash, lose, message, ms, restart, type ScriptItem, type World } from '#/course/author';

const only = { param: 'memory', is: 'with the work' };

export default adapt(pizzaPaid, {
  name: 'idempotency-keys',
  checks: [
    { property: 'charged at most once', only },
    { property: 'a receipt means a charge', only },
  ],
});

/** The `nth` crash, while it works on a request: 0 writes are done, or the first one. It is back before the next try. */
const crashes = (writes: number, nth = 1): ScriptItem[] => [
  { at: nth === 1 ? 5_000 : 300_000, command: crash('till', { afterEffect: writes, on: 'bake 1' }) },
  { when: { type: 'crashed', node: 'till', nth }, afterUs: 120 * ms, command: restart('till') },
];

const saves = (memory: string) => ({ 'saves-key': memory, 'no-receipts': 0 });
const after = saves('after the work');
const before = saves('before the work');
const together = saves('with the work');

export const receiptLost: World = {};
export const recognised: World = { knobs: { 'saves-key': 'with the work' } };

/** Charged, and then down before the key is saved. */
export const crashBetween: World = { knobs: after, script: crashes(1) };
export const oneWrite: World = { knobs: together, script: crashes(1) };

/** The key is saved first. */
export const keyFirst: World = { knobs: before };
export const keyFirstCrash: World = { knobs: before, script: crashes(0) };
export const keyFirstLaterCrash: World = { knobs: before, script: crashes(1) };

const loseRequest: ScriptItem[] = [lose(message('phone', 'till', 'order'), 25 * ms)];
export const keyFirstRequestLost: World = { knobs: before, script: loseRequest };
export const requestLost: World = { knobs: together, script: loseRequest };

/** Nora reloads the page and pays again: to the service, that is another purchase. */
export const newKey: World = {
  knobs: { 'saves-key': 'with the work', retries: 0 },
  workload: [10_000, 400_000].map((at, i) => ({
    id: i === 0 ? 'nora-pays' : 'nora-pays-again',
    at,
    node: 'phone',
    op: { f: 'pay', value: 10 },
  })),
};

/** Down before the first charge and after the second, and no receipt arrives for 0.7 s. */
const evening = (memory: string, retries: number, lost = 0.7): World => ({
  knobs: { 'saves-key': memory, retries, 'no-receipts': lost },
  script: [...crashes(0), ...crashes(1, 2)],
});
export const badEvening = evening('never', 2);
export const solved = evening('with the work', 3);
export const givenUp = evening('with the work', 2);
export const afterCharge = evening('after the work', 3);
/** The second request finds its key, so there is no second charge that a crash could follow. */
export const beforeCharge: World = { ...evening('before the work', 3), script: crashes(0) };
export const repaired = evening('with the work', 2, 0);
