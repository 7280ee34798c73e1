/** A food shop's servers and its door each write a log. Payment's clock is slow. */

import { delay, inFlight, lose, message, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/logical-clocks/scenarios/lamport';

/** Payment's clock is 200 ms slow, and the log is sorted by wall-clock time. */
export const byClock: Variant = {};
export const byLamportTimestamp: Variant = { knobs: { sort: 'number' } };

const pizzaOrder = message('shop', 'payment', 'job');
const tacoOrder = { ...pizzaOrder, nth: 2 };
const delayPizza = inFlight(delay(pizzaOrder, 600 * ms), 20 * ms);

export const pizzaLostByClock: Variant = { script: [lose(pizzaOrder, 20 * ms)] };
export const pizzaLost: Variant = { ...byLamportTimestamp, ...pizzaLostByClock };
export const tacoLost: Variant = { ...byLamportTimestamp, script: [lose(tacoOrder, 20 * ms)] };
/** The taco overtakes the pizza. */
export const pizzaLate: Variant = {
  ...byLamportTimestamp,
  script: [delayPizza],
};
/** The taco overtakes the pizza, and is then lost on its way to Kitchen. */
export const pizzaLateTacoLost: Variant = {
  ...byLamportTimestamp,
  script: [delayPizza, lose(message('payment', 'kitchen', 'job'), 20 * ms)],
};

export const accurateClocks: Variant = { knobs: { 'payment-clock': 0 } };
