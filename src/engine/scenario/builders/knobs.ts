/** Builders for knobs (sliders, toggles and choices) and their bindings. */

import { ms, second } from '#/engine/units';
import type { Knob } from '../schema/scenario';
import type { Authored } from './authored';
import type { Link } from './commands';

type AuthoredKnob = Authored<Knob>;
type Range = Extract<AuthoredKnob['kind'], { unit: string }>;
type KnobFields<Value> = Pick<AuthoredKnob, 'help' | 'only'> & {
  readonly default: Value;
  readonly healthy?: Value;
};
type Unscaled<Bind> = Bind extends unknown ? Omit<Bind, 'scale'> & { readonly scale?: number } : never;

/** Binds to a protocol parameter. `lab protocol <name>` lists them. */
export const param = (name: string) => ({ param: name });
/** Binds to the constant latency of these links. */
export const latency = (links: readonly Link[]) => ({ latency: 'constant', links }) as const;
/** Binds to the loss rate of these links, in percent. */
export const loss = (links: readonly Link[]) => ({ rule: 'loss', links, scale: 0.01 }) as const;
/** Binds to the duplication rate of these links, in percent. */
export const duplicates = (links: readonly Link[]) => ({ rule: 'duplicate', links, scale: 0.01 }) as const;
/** Binds to the start time of the call or fault with this id. */
export const startOf = (id: string) => ({ scripted: id, adjusts: 'start' }) as const;
/** Binds to the duration of the fault with this id. */
export const durationOf = (id: string) => ({ scripted: id, adjusts: 'length' }) as const;
/** Binds to a node's clock offset. */
export const clockOffsetOf = (node: string) => ({ clock: 'offset', node }) as const;

export const range = (min: number, max: number, step: number, unit: Range['unit'] = ''): Range => ({
  unit,
  min,
  max,
  step,
});

/** Factors from display units to the simulator's units, microseconds and bytes. */
const SCALES: Partial<Record<Range['unit'], number>> = {
  ms,
  s: second,
  min: 60 * second,
  kB: 1000,
  'kB/s': 1000,
};

/**
 * Builds a slider. Times and sizes are scaled by their unit, unless the binding has its own `scale`. Loss,
 * duplication, clock error and the duration of a fault are failures, which are `healthy` at 0.
 * @example slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 })
 */
export function slider(
  id: string,
  label: string,
  binding: Unscaled<AuthoredKnob['bind']>,
  kind: Range,
  fields: KnobFields<number>,
): AuthoredKnob {
  const scale = SCALES[kind.unit];
  const isFailure =
    'rule' in binding || 'clock' in binding || ('adjusts' in binding && binding.adjusts === 'length');
  return {
    id,
    label,
    bind: (scale ? { scale, ...binding } : binding) as AuthoredKnob['bind'],
    kind,
    ...(isFailure && { healthy: 0 }),
    ...fields,
  };
}

/** Builds an on/off knob: `toggle('budget', 'Retry budget', param('budget'), { default: false })`. */
export function toggle(
  id: string,
  label: string,
  bind: AuthoredKnob['bind'],
  fields: KnobFields<boolean>,
): AuthoredKnob {
  return { id, label, bind, kind: 'switch', ...fields };
}

/**
 * Builds a menu.
 * @example
 * choice('policy', 'Who approves?', param('policy'), { options: { leader: 'Only A' }, default: 'leader' })
 */
export function choice(
  id: string,
  label: string,
  bind: AuthoredKnob['bind'],
  { options, ...fields }: KnobFields<string> & { readonly options: Readonly<Record<string, string>> },
): AuthoredKnob {
  return {
    id,
    label,
    bind,
    kind: Object.entries(options).map(([value, optionLabel]) => ({ value, label: optionLabel })),
    ...fields,
  };
}

/** Returns the options of a choice knob whose values are their own labels. */
export const toChoiceOptions = (values: readonly string[]) =>
  Object.fromEntries(values.map((value) => [value, value]));
