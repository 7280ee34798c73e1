/** Translates knob values to simulator settings and commands, and back. */

import {
  type Command,
  type Latency,
  type LinkRef,
  type LinkRules,
  type Micros,
  type NodeId,
  SimulationError,
  type View,
} from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { Knob } from './schema/scenario';

export type Scalar = string | number | boolean;

/** Creates a latency with the given profile and a mean of about `us`. */
function createLatency(profile: Latency['profile'], us: number): Latency {
  switch (profile) {
    case 'constant':
      return { profile, us };
    case 'uniform':
      return { profile, minUs: Math.round(us / 2), maxUs: Math.round((us * 3) / 2) };
    case 'exponential':
      return { profile, minUs: Math.round(us / 4), meanUs: us - Math.round(us / 4) };
    case 'long-tailed':
      // A Pareto distribution with shape 1.5 has a mean of three times its minimum.
      return { profile, minUs: Math.round(us / 3) };
  }
}

function getMeanLatency(latency: Latency): number {
  switch (latency.profile) {
    case 'constant':
      return latency.us;
    case 'uniform':
      return (latency.minUs + latency.maxUs) / 2;
    case 'exponential':
      return latency.minUs + latency.meanUs;
    case 'long-tailed':
      return latency.minUs * 3;
  }
}

/** Returns why a knob can't take a value, or null. */
export function validateKnobValue(knob: Knob, value: Scalar): string | null {
  const { kind } = knob;
  if (kind === 'switch') return typeof value === 'boolean' ? null : `${knob.id} is on or off.`;
  if (Array.isArray(kind)) {
    if (kind.some((k) => k.value === value)) return null;
    return `${knob.id} is one of ${kind.map((k) => k.value).join(', ')}.`;
  }
  const isCount = kind.unit === '' && Number.isInteger(kind.step);
  const isInRange = typeof value === 'number' && value >= kind.min && value <= kind.max;
  if (isInRange && (!isCount || Number.isInteger(value))) return null;
  return `${knob.id} is a ${isCount ? 'whole ' : ''}number from ${kind.min} to ${kind.max}${kind.unit ? ` ${kind.unit}` : ''}.`;
}

const scaleValue = (value: Scalar, scale: number): number => Math.round(Number(value) * scale);

/**
 * Returns the command that sets a knob during a run.
 * @param view The current state, for settings that depend on the existing link rules.
 * @throws {SimulationError} If the knob adjusts the script, which is fixed once the run starts.
 */
export function createKnobCommand(knob: Knob, value: Scalar, view?: View): Command {
  const { bind } = knob;
  if ('param' in bind) {
    const scaledValue = typeof value === 'number' ? scaleValue(value, bind.scale ?? 1) : value;
    return { verb: 'set', param: bind.param, value: scaledValue };
  }
  if ('clock' in bind) return { verb: 'clock', node: bind.node, ...toClockSetting(bind, value) };
  if ('scripted' in bind)
    throw new SimulationError(`${knob.label} belongs to the whole run: set it before the run starts.`);
  return {
    verb: 'rule',
    links: bind.links,
    rules: toLinkRules(bind, value, view && getLinkRules(bind.links, view)),
  };
}

type ClockBinding = Extract<Knob['bind'], { clock: string }>;
type ScriptBinding = Extract<Knob['bind'], { scripted: string }>;
type LinkBinding = Exclude<Knob['bind'], { param: string } | ClockBinding | ScriptBinding>;
type ClockSetting = { readonly offsetUs: Micros } | { readonly driftPpm: number };

/**
 * Returns the clock setting for a knob value. Changing the offset makes the clock jump; changing the drift
 * doesn't.
 */
function toClockSetting(bind: ClockBinding, value: Scalar, scale = bind.scale ?? 1): ClockSetting {
  // Adding 0 turns −0 into 0, as a JSON round trip would.
  const scaledValue = scaleValue(value, scale) + 0;
  return bind.clock === 'offset' ? { offsetUs: scaledValue } : { driftPpm: scaledValue };
}

const getLinkRules = (links: LinkBinding['links'], view: View): LinkRules | undefined =>
  view.links.find((l) => l.from === links[0]?.from && l.to === links[0]?.to)?.rules;

function toLinkRules(bind: LinkBinding, value: Scalar, current: LinkRules | undefined): Partial<LinkRules> {
  if ('latency' in bind) {
    const profile = bind.latency === 'current' ? (current?.latency.profile ?? 'constant') : bind.latency;
    return { latency: createLatency(profile, scaleValue(value, bind.scale)) };
  }
  if ('shape' in bind) {
    const mean = current ? getMeanLatency(current.latency) : 10_000;
    return { latency: createLatency(String(value) as Latency['profile'], Math.round(mean)) };
  }
  if ('order' in bind) return { fifo: value === true };
  if ('bandwidth' in bind) {
    const bytesPerSecond = scaleValue(value, bind.scale);
    const queueLimit = current?.bandwidth?.queueLimit ?? bind.queueLimit;
    return { bandwidth: bytesPerSecond === 0 ? null : { bytesPerSecond, queueLimit } };
  }
  // A link without a bandwidth limit has no queue.
  if ('queue' in bind) {
    return current?.bandwidth ? { bandwidth: { ...current.bandwidth, queueLimit: Number(value) } } : {};
  }
  // Round to six digits, so that a slider's value survives the conversion to a probability and back.
  return { [bind.rule]: Math.round(Number(value) * bind.scale * 1e6) / 1e6 };
}

/** The simulator settings that result from the knob values at the start of a run. */
export interface KnobSettings {
  readonly params: Record<string, Scalar>;
  readonly rules: { readonly links: readonly LinkRef[]; readonly rules: Partial<LinkRules> }[];
  /** Queue limits, applied after all bandwidth settings. */
  readonly queues: { readonly links: readonly LinkRef[]; readonly limit: number }[];
  readonly clocks: { readonly node: NodeId; readonly setting: ClockSetting }[];
  /** New start times, durations and values for calls and timed faults, by id. */
  readonly adjustments: {
    readonly id: string;
    readonly adjusts: ScriptBinding['adjusts'];
    readonly to: number;
  }[];
}

/** Records a knob's value in `settings`. */
export function applyKnobSetting(settings: KnobSettings, knob: Knob, value: Scalar): void {
  const { bind } = knob;
  if ('clock' in bind) {
    settings.clocks.push({ node: bind.node, setting: toClockSetting(bind, value) });
    for (const { node, scale } of bind.and ?? []) {
      settings.clocks.push({ node, setting: toClockSetting(bind, value, scale) });
    }
    return;
  }
  if ('scripted' in bind) {
    const scale = bind.scale ?? 1;
    // Times are rounded to whole microseconds. Values, such as a factor of 1.5, are not.
    const scaledValue =
      bind.adjusts === 'value' ? Number(value) * scale : (bind.fromUs ?? 0) + scaleValue(value, scale);
    settings.adjustments.push({ id: bind.scripted, adjusts: bind.adjusts, to: scaledValue });
    return;
  }
  if ('queue' in bind) {
    settings.queues.push({ links: bind.links, limit: Number(value) });
    return;
  }
  const command = createKnobCommand(knob, value);
  if (command.verb === 'set') settings.params[command.param] = command.value;
  else if (command.verb === 'rule') settings.rules.push(command);
}

/** Reads a knob's current value from a view. */
export function readKnobValue(knob: Knob, view: View): Scalar {
  const { bind } = knob;
  if ('param' in bind) {
    const value = view.params[bind.param] ?? knob.default;
    return typeof value === 'number' ? value / (bind.scale ?? 1) : value;
  }
  if ('clock' in bind) {
    const node = view.nodes.find((n) => n.id === bind.node);
    if (!node) return knob.default;
    const current = bind.clock === 'offset' ? node.offsetUs : node.driftPpm;
    return knob.kind === 'switch' ? current !== 0 : current / (bind.scale ?? 1);
  }
  // A view doesn't include the script.
  if ('scripted' in bind) return knob.default;
  const rules = getLinkRules(bind.links, view);
  if (!rules) return knob.default;
  if ('latency' in bind) return Math.round((getMeanLatency(rules.latency) / bind.scale) * 1e3) / 1e3;
  if ('shape' in bind) return rules.latency.profile;
  if ('order' in bind) return rules.fifo;
  if ('queue' in bind) return rules.bandwidth?.queueLimit ?? knob.default;
  if ('bandwidth' in bind) return rules.bandwidth ? rules.bandwidth.bytesPerSecond / bind.scale : 0;
  return Math.round((rules[bind.rule] / bind.scale) * 1e6) / 1e6;
}

/** Formats a slider's value, such as "17,000 km", "$1,200" or "3×". */
export function formatWithUnit(value: number, unit: string): string {
  const digits = formatNumber(value);
  if (unit === '$') return `$${digits}`;
  if (unit === '×') return `${digits}×`;
  return `${digits} ${unit}`.trimEnd();
}

/** Returns a knob's value in `knobs`, or its default. */
export const getInitialKnobValue = (
  knob: Knob,
  knobs: Readonly<Record<string, Scalar>> | undefined,
): Scalar => (knobs && Object.hasOwn(knobs, knob.id) ? (knobs[knob.id] as Scalar) : knob.default);
