/** Time units in microseconds: `3 * second`, `20 * ms`. */

export const ms = 1_000;
export const second = 1_000_000;
