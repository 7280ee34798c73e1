import type { Variant } from '#/course/author';

export { default } from '#/protocols/unique-ids/scenarios/unique-ids';

export const timestamps: Variant = {};
export const rush: Variant = { knobs: { orders: 100 } };
export const constrained: Variant = { knobs: { unique: true } };

export const rushWithBFast: Variant = { knobs: { orders: 100, 'b-clock': 200 } };
export const constrainedRushWithBFast: Variant = { knobs: { ...rushWithBFast.knobs, unique: true } };
export const snowflakeWithBFast: Variant = { knobs: { ...rushWithBFast.knobs, scheme: 'snowflake' } };

/** Emil's order at B gets the ID 615, and so does an order at A, 300 ms later. */
export const emilWithBFast: Variant = { knobs: { 'b-clock': 300 } };

export const snowflake: Variant = { knobs: { scheme: 'snowflake' } };
export const sameMachineId: Variant = { knobs: { scheme: 'snowflake', 'same-machine': true } };

/** A's clock shows the times from 200 to 500 ms twice. */
export const clockSetBack: Variant = { knobs: { scheme: 'snowflake', orders: 100, 'clock-step': 300 } };

/** With this seed, checkout A has two customers: at 410 ms and at 670 ms. Its clock jumps at 500 ms. */
export const withClockSetBackBy = (stepMs: number): Variant => ({
  seed: 61,
  knobs: { scheme: 'snowflake', orders: 4, 'clock-step': stepMs },
});
