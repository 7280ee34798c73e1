/** The settings of a figure: sliders, switches and choices, and what each of them sets. */

import type { Knob } from '#/scenario/schema/scenario';
import type { Authored } from '../schema/lesson';
import type { Link } from './links';
import { ms, second } from './units';

type Setting = Authored<Knob>;
type Range = Extract<Setting['kind'], { unit: string }>;
type Rest<Value> = Pick<Setting, 'help' | 'more' | 'only'> & { readonly default: Value };
type Unscaled<Bind> = Bind extends unknown ? Omit<Bind, 'scale'> & { readonly scale?: number } : never;

/** A parameter of the protocol. `lab protocol <name>` lists them. */
export const param = (name: string) => ({ param: name });
/** How long every message takes on these links. */
export const latency = (links: readonly Link[]) => ({ latency: 'constant', links }) as const;
/** The percentage of messages that these links lose. */
export const loss = (links: readonly Link[]) => ({ rule: 'loss', links, scale: 0.01 }) as const;
/** The percentage of messages that these links deliver twice. */
export const duplicates = (links: readonly Link[]) => ({ rule: 'duplicate', links, scale: 0.01 }) as const;
/** When the call or the fault with this id starts. */
export const startOf = (id: string) => ({ scripted: id, moves: 'start' }) as const;
/** How long the fault with this id lasts. */
export const lengthOf = (id: string) => ({ scripted: id, moves: 'length' }) as const;
/** How far a node's clock is off. */
export const clockOf = (node: string) => ({ clock: 'offset', node }) as const;

export const range = (min: number, max: number, step: number, unit: Range['unit'] = ''): Range => ({
  unit,
  min,
  max,
  step,
});

/** The engine counts in microseconds and bytes. */
const SCALES: Partial<Record<Range['unit'], number>> = {
  ms,
  s: second,
  min: 60 * second,
  kB: 1000,
  'kB/s': 1000,
};

/**
 * `slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 })`. Times and sizes are
 * converted by their unit, unless `sets` has a `scale` of its own.
 */
export function slider(
  id: string,
  label: string,
  sets: Unscaled<Setting['bind']>,
  kind: Range,
  rest: Rest<number>,
): Setting {
  const scale = SCALES[kind.unit];
  return { id, label, bind: (scale ? { scale, ...sets } : sets) as Setting['bind'], kind, ...rest };
}

/** `toggle('budget', 'Retry budget', param('budget'), { default: false })`. */
export function toggle(id: string, label: string, bind: Setting['bind'], rest: Rest<boolean>): Setting {
  return { id, label, bind, kind: 'switch', ...rest };
}

/** `choice('policy', 'Who approves?', param('policy'), { of: { leader: 'Only A', … }, default: 'leader' })`. */
export function choice(
  id: string,
  label: string,
  bind: Setting['bind'],
  { of, ...rest }: Rest<string> & { readonly of: Readonly<Record<string, string>> },
): Setting {
  return {
    id,
    label,
    bind,
    kind: Object.entries(of).map(([value, says]) => ({ value, label: says })),
    ...rest,
  };
}
