/**
 * A table in which every cell is a run: each choice of some switches, in each of some worlds. A cell is met if all of the
 * properties hold at its end. The page draws the same table, and opens any cell in the figure.
 */

import { name, words, z } from '#/scenario/schema/zod';

export const grid = z.strictObject({
  id: name,
  text: words,
  kind: z.literal('grid'),
  /** How many worlds are met: `{met}` of `{all}`. */
  says: words,
  /** Knobs that are on or off. */
  switches: z.array(name).check(z.minLength(2), z.maxLength(7)),
  /** The knob that chooses the world, and the values it is given. */
  worlds: z.strictObject({ knob: name, values: z.array(name).check(z.minLength(2), z.maxLength(12)) }),
  /** `short`: what the column says, in a word or two. */
  properties: z.array(z.strictObject({ property: name, short: words })).check(z.minLength(1), z.maxLength(6)),
  /** For no switch, one, two and so on: in how many worlds the best choice of so many is met. */
  best: z.array(z.int()),
  /** The only choice of so many switches that does best. */
  choice: z.array(name),
});
export type GridSpec = Omit<z.infer<typeof grid>, 'id' | 'text' | 'kind'>;
