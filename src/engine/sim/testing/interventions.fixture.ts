/**
 * Random commands for property tests. An intervention is a few arbitrary integers, which are mapped
 * deterministically to a command that targets the current state of a run.
 */

import type { Command, Verb } from '../faults/command';
import { VERBS } from '../faults/fault-table';
import type { Protocol } from '../protocol';
import type { RunInput } from '../replay/recording';
import type { Simulation } from '../runtime/simulation';
import type { NodeId } from '../values';
import type { NodeView, View } from '../view';

/** `repair` only affects a script, and these runs have none. */
export const INTERVENTION_VERBS = VERBS.filter((verb) => verb !== 'repair');

/**
 * Runs `events` events, then applies a command. `verb` selects the command's verb, and `detail` its target
 * and arguments.
 */
export interface Intervention {
  readonly events: number;
  readonly verb: number;
  readonly detail: number;
}

/** Extracts successive mixed-radix digits from a number. */
class Digits {
  constructor(private rest: number) {}
  nextInt(n: number): number {
    const digit = this.rest % n;
    this.rest = Math.floor(this.rest / n);
    return digit;
  }
  pick<T>(list: readonly T[]): T | undefined {
    return list[this.nextInt(Math.max(1, list.length))];
  }
}

const PROFILES = [
  { profile: 'constant', us: 3_000 },
  { profile: 'uniform', minUs: 0, maxUs: 30_000 },
  { profile: 'exponential', minUs: 500, meanUs: 6_000 },
  { profile: 'long-tailed', minUs: 2_000 },
] as const;

const RULES = [
  { loss: 0.5 },
  { loss: 0, duplicate: 0.5 },
  { reorder: 0.5 },
  { fifo: true },
  { bandwidth: { bytesPerSecond: 20_000, queueLimit: 2 } },
  ...PROFILES.map((latency) => ({ latency })),
] as const;

const canRepair = (n: NodeView, verb: Verb): boolean =>
  (verb === 'restart' && n.status === 'crashed') ||
  (verb === 'resume' && n.status === 'paused') ||
  (verb === 'disarm' && n.armed !== null);

function findRepairVerbs(view: View): Verb[] {
  const ifRepairable = (verb: Verb) => (view.nodes.some((n) => canRepair(n, verb)) ? [verb] : []);
  const release = view.messages.some((m) => m.status === 'held') ? (['release'] as const) : [];
  const heal = view.links.some((l) => l.cut) ? (['heal'] as const) : [];
  return [
    ...ifRepairable('restart'),
    ...ifRepairable('resume'),
    ...ifRepairable('disarm'),
    ...release,
    ...heal,
  ];
}

/** Selects a command for the state in `view`. Some of the commands are invalid, to exercise rejections. */
export function selectCommand(view: View, protocol: Protocol, intervention: Intervention): Command {
  const digits = new Digits(intervention.detail);
  // Repair faults often enough for the run to make progress.
  const repairVerb = digits.nextInt(2) === 0 ? digits.pick(findRepairVerbs(view)) : undefined;
  const verb = repairVerb ?? (INTERVENTION_VERBS[intervention.verb % INTERVENTION_VERBS.length] as Verb);
  const candidates = view.nodes.filter((n) => canRepair(n, verb));
  const node = digits.pick(candidates.length > 0 ? candidates : view.nodes)?.id as NodeId;
  switch (verb) {
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'delay': {
      const matching = view.messages.filter((m) => (m.status === 'held') === (verb === 'release'));
      const target = digits.pick(matching.length > 0 ? matching : view.messages);
      const message = target
        ? { from: target.from, to: target.to, kind: target.kind, nth: target.nth, copy: target.copy }
        : { from: node, to: node, kind: 'nothing', nth: 1 };
      return verb === 'delay' ? { verb, message, byUs: digits.nextInt(40_000) } : { verb, message };
    }
    case 'cut':
    case 'heal':
    case 'rule': {
      const link = digits.pick(view.links);
      const links = link ? [{ from: link.from, to: link.to }] : [];
      if (link && digits.nextInt(2) === 0) links.push({ from: link.to, to: link.from });
      return verb === 'rule' ? { verb, links, rules: digits.pick(RULES) ?? {} } : { verb, links };
    }
    case 'crash': {
      const disk = digits.nextInt(3) === 0 ? 'lost' : 'kept';
      const armed = { verb, node, disk, afterEffect: digits.nextInt(4) } as const;
      const crashCommands = [{ verb, node, disk }, armed, { ...armed, on: 'invoke' }] as const;
      return crashCommands[digits.nextInt(3)] as Command;
    }
    case 'slow':
      return { verb, node, factor: 1 + digits.nextInt(5) };
    case 'clock':
      return [
        { verb, node, offsetUs: digits.nextInt(9_000) - 4_500 },
        { verb, node, driftPpm: digits.nextInt(400_000) - 200_000 },
        { verb, node, stepUs: digits.nextInt(90_000) - 45_000 },
      ][digits.nextInt(3)] as Command;
    case 'set': {
      const param = digits.pick(Object.keys(protocol.params)) ?? 'none';
      const current = view.params[param];
      const pickValue = () => {
        if (typeof current === 'number') return 1 + digits.nextInt(4);
        if (typeof current === 'boolean') return !current;
        return 'other';
      };
      const value = pickValue();
      return { verb, param, value };
    }
    case 'invoke':
      return { verb, node, op: { f: 'extra', value: digits.nextInt(100) } };
    default:
      return { verb, node };
  }
}

/** Selects a time from `now` to the next event, inclusive. */
export function selectTime(now: number, next: number | null, intervention: Intervention): number {
  const gap = next === null ? 5_000 : next - now;
  return now + Math.floor((gap * (intervention.detail % 5)) / 4);
}

/** Applies interventions, calling `onPosition` at every position. Returns the inputs needed to replay the run. */
export function applyInterventions(
  simulation: Simulation,
  interventions: readonly Intervention[],
  onPosition: (simulation: Simulation) => void = () => {},
): readonly RunInput[] {
  const inputs: RunInput[] = [];
  onPosition(simulation);
  for (const intervention of interventions) {
    for (let remaining = intervention.events; remaining > 0 && simulation.next(); remaining--)
      onPosition(simulation);
    const command = selectCommand(simulation.view(), simulation.core.protocol, intervention);
    const at = selectTime(simulation.now, simulation.nextAt(), intervention);
    inputs.push({ index: simulation.index, at, command });
    simulation.apply(command, at);
    onPosition(simulation);
  }
  for (let remaining = 40; remaining > 0 && simulation.next(); remaining--) onPosition(simulation);
  return inputs;
}
