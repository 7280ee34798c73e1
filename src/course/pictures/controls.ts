/** Builders for the controls of a picture. Each has finitely many values, so every frame can be computed ahead. */

import { formatNumber } from '#/engine/text';
import type { PictureControl } from './computed-picture';

export interface Control<Value = unknown> extends Omit<PictureControl, 'name'> {
  /** One for each option. */
  readonly values: readonly Value[];
}

export type Controls = Readonly<Record<string, Control>>;
export type NoControls = Record<never, Control>;

/** The value of each control at one position. */
export type Values<C extends Controls> = { readonly [Name in keyof C]: C[Name]['values'][number] };

/** Creates a control of any type. A kind uses it for its own handle. `start` is one of `values`. */
export const createControl = <Value>(
  type: Control['type'],
  label: string,
  values: readonly Value[],
  start: Value,
  format: (value: Value) => string,
): Control<Value> => ({ type, label, values, options: values.map(format), start: values.indexOf(start) });

interface SliderOptions {
  readonly start: number;
  /** Follows the number, such as "ms". */
  readonly unit?: string;
  /** Replaces the number and its unit. */
  readonly format?: (value: number) => string;
}

export const control = {
  /** `control.toggle('Ignore repeats')` starts switched off. */
  toggle: (label: string, start = false) =>
    createControl('switch', label, [false, true], start, (isOn) => (isOn ? 'on' : 'off')),
  /** `control.choice('Waits', { fixed: 'fixed', jitter: 'with jitter' }, 'fixed')` maps values to labels. */
  choice: <Value extends string>(
    label: string,
    options: Readonly<Record<Value, string>>,
    start: NoInfer<Value>,
  ) => createControl('choice', label, Object.keys(options) as Value[], start, (value) => options[value]),
  /** `control.slider('Loss', [0, 10, 30], { start: 30, unit: '%' })`. The values are spaced evenly on the track. */
  slider: (label: string, values: readonly number[], { start, unit, format }: SliderOptions) =>
    createControl(
      'slider',
      label,
      values,
      start,
      format ?? ((value) => (unit ? `${formatNumber(value)} ${unit}` : formatNumber(value))),
    ),
};

/** Creates Back and Next buttons. The value is the step's index, and starts at 0. */
export const createStepControl = (count: number): Control<number> =>
  createControl(
    'steps',
    'Step',
    Array.from({ length: count }, (_, i) => i),
    0,
    (i) => `${i + 1} of ${count}`,
  );

/**
 * Turns one of an author's controls into a handle, which the kind draws on the thing that it moves.
 * @throws If there is no control with this name.
 */
export function toHandle(controls: Controls, name: string | undefined): Controls {
  if (name === undefined) return controls;
  const dragged = controls[name];
  if (!dragged) throw new Error(`There is no control called ${name} to drag.`);
  return { ...controls, [name]: { ...dragged, type: 'handle' } };
}
