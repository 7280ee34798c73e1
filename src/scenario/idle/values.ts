/** The values of a knob that say most about it: all of a few, and of a slider its ends and some between. */

import type { Scalar } from '../knobs';
import type { Knob } from '../schema/scenario';

export function otherValues({ kind }: Knob, stands: Scalar): readonly Scalar[] {
  if (kind === 'switch') return [stands !== true];
  if (Array.isArray(kind)) return kind.map(({ value }) => value).filter((value) => value !== stands);
  const { min, max, step } = kind;
  const near = (value: number) => Math.min(max, Math.max(min, min + step * Math.round((value - min) / step)));
  const now = Number(stands);
  const values = [
    max,
    min,
    near((min + max) / 2),
    near(min + (max - min) / 10),
    near(now * 2),
    near(now / 2),
  ];
  return [...new Set(values)].filter((value) => value !== now);
}
