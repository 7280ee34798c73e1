/** A food shop's servers and its door each write a log. Payment's clock is slow. */

import { delay, inFlight, lose, message, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/logical-clocks/scenarios/lamport';

export const byLamportTimestamp: Variant = { knobs: { sort: 'number', 'payment-clock': 0 } };

const pizzaOrder = message('shop', 'payment', 'job');
const tacoOrder = { ...pizzaOrder, nth: 2 };
const delayPizza = inFlight(delay(pizzaOrder, 600 * ms), 20 * ms);

export const pizzaLost: Variant = { ...byLamportTimestamp, script: [lose(pizzaOrder, 20 * ms)] };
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
/** The taco overtakes the pizza, and the pizza then overtakes the taco. */
export const twoOvertakes: Variant = {
  ...byLamportTimestamp,
  script: [delayPizza, inFlight(delay(message('payment', 'kitchen', 'job'), 200 * ms), 20 * ms)],
};

export const withFastNetwork = (latency: number): Variant => ({
  knobs: { 'payment-clock': 30, latency },
  script: [{ at: 0, command: { verb: 'clock', node: 'kitchen', offsetUs: -15 * ms } }],
});
