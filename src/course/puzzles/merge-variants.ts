import type { Variant } from '#/engine/scenario/schema/scenario';

/** Combines variants. Later settings win, and scripts and link rules add up. */
export const mergeVariants = (...variants: readonly (Variant | undefined)[]): Variant => ({
  ...Object.assign({}, ...variants),
  knobs: Object.assign({}, ...variants.map((variant) => variant?.knobs)),
  params: Object.assign({}, ...variants.map((variant) => variant?.params)),
  rules: variants.flatMap((variant) => variant?.rules ?? []),
  script: variants.flatMap((variant) => variant?.script ?? []),
});
