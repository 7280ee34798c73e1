/** One app runs on three networks. The kitchen crashes before the fourth orders. */

import type { Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/network-is-homogeneous';

export const fixedTimeout: Variant = {};
export const adaptiveTimeout: Variant = { knobs: { 'timeout-mode': 'adaptive' } };
export const shortTimeout: Variant = { knobs: { timeout: 200 } };
export const ferryInPort: Variant = { knobs: { 'ferry-delay': 5 } };

export const ferryCloser: Variant = { knobs: { 'ferry-delay': 150, timeout: 200 } };
