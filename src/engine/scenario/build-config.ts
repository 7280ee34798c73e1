/** Builds a simulation config from a scenario and a variant. */

import type { ProtocolModule } from '#/engine/contracts';
import {
  type Command,
  canonicalJson,
  DEFAULT_RULES,
  formatSuggestion,
  type Json,
  type LinkConfig,
  type LinkRef,
  type LinkRules,
  type NodeId,
  type Pattern,
  type ScriptItem,
  type SimulationConfig,
  SimulationError,
} from '#/engine/sim';
import { applyKnobSetting, type KnobSettings, type Scalar, validateKnobValue } from './knobs';
import type { Scenario, Variant } from './schema/scenario';

type Calls = NonNullable<Scenario['workload']>;
type Script = NonNullable<Scenario['script']>;

const getAdjustment = (
  adjustments: KnobSettings['adjustments'],
  id: string | undefined,
  field: KnobSettings['adjustments'][number]['adjusts'],
): number | undefined =>
  id === undefined
    ? undefined
    : adjustments.findLast((adjustment) => adjustment.id === id && adjustment.adjusts === field)?.to;

/** Applies the start times that knobs set to the workload, keeping it in time order. */
function adjustWorkload(calls: Calls, adjustments: KnobSettings['adjustments']): Calls {
  const adjusted = calls.map((call) => ({
    ...call,
    at: getAdjustment(adjustments, call.id, 'start') ?? call.at,
  }));
  return adjustments.length === 0 ? adjusted : adjusted.sort((a, b) => a.at - b.at);
}

/** Replaces a parameter's new value, or the size of a clock step. Other commands have no value. */
function withValue(command: Command, value: number): Command {
  if (command.verb === 'set') return { ...command, value };
  // Adding 0 turns −0 into 0, as a JSON round trip would.
  return command.verb === 'clock' ? { ...command, stepUs: Math.round(value) + 0 } : command;
}

/** Expands timed faults into commands. A fault that outlasts the run gets no end command. */
function expandScript(
  script: Script,
  { adjustments, params }: Pick<KnobSettings, 'adjustments' | 'params'>,
  stopUs: number,
): readonly ScriptItem[] {
  return script.flatMap((item): readonly ScriptItem[] => {
    if (!('durationUs' in item)) return [item as ScriptItem];
    if (item.only && params[item.only.param] !== item.only.is) return [];
    const at = getAdjustment(adjustments, item.id, 'start') ?? item.at;
    const durationUs = getAdjustment(adjustments, item.id, 'length') ?? item.durationUs;
    const value = getAdjustment(adjustments, item.id, 'value');
    const command = value === undefined ? item.command : withValue(item.command, value);
    if (durationUs <= 0 || canonicalJson(command as Json) === canonicalJson(item.endCommand as Json))
      return [];
    const end = { at: at + durationUs, command: item.endCommand };
    return end.at > stopUs ? [{ at, command }] : [{ at, command }, end];
  });
}

/** Throws if `name` is unknown, suggesting the closest known one. */
export function assertKnown(noun: string, name: string, known: readonly string[]): void {
  if (!known.includes(name))
    throw new SimulationError(`There is no ${noun} called ${name}.${formatSuggestion(name, known)}`);
}

/** Throws on the first unknown name in a script, where a typo would otherwise silently disable a fault. */
export function assertKnownNames(
  script: readonly ScriptItem[],
  scenario: Scenario,
  { protocol, labels }: ProtocolModule,
): void {
  const nodes = scenario.nodes.map(({ id }) => id as string);
  const assertNodes = (names: readonly (string | undefined)[]) => {
    for (const name of names) if (name !== undefined) assertKnown('node', name, nodes);
  };
  const checkCommand = (command: Command): void => {
    if ('node' in command) assertNodes([command.node]);
    if ('links' in command) assertNodes(command.links.flatMap(({ from, to }) => [from, to]));
    if ('message' in command) assertNodes([command.message.from, command.message.to]);
    if (command.verb === 'set') assertKnown('parameter', command.param, Object.keys(protocol.params));
  };
  const checkPattern = ({ node, from, to, kind }: Pattern): void => {
    assertNodes([node, from, to]);
    if (kind !== undefined) assertKnown('message', kind, labels.messageKinds);
  };
  for (const item of script) {
    checkCommand(item.command);
    if ('when' in item) checkPattern(item.when);
  }
}

type MutableRules = { -readonly [K in keyof LinkRules]?: LinkRules[K] };
interface MutableLink {
  readonly between: readonly [NodeId, NodeId];
  readonly rules: MutableRules;
  readonly back: MutableRules;
}

/** Resolves all rules in both directions, so that a later change to one direction doesn't affect the other. */
function resolveLinks(scenario: Scenario): readonly MutableLink[] {
  return scenario.links.map(({ between, rules, back }) => ({
    between: between as readonly [NodeId, NodeId],
    rules: { ...DEFAULT_RULES, ...rules } as MutableRules,
    back: { ...DEFAULT_RULES, ...rules, ...back } as MutableRules,
  }));
}

/**
 * Returns the mutable rules of one direction.
 * @throws {SimulationError} If there is no such link.
 */
function getRules(links: readonly MutableLink[], { from, to }: LinkRef): MutableRules {
  const forward = links.find(({ between }) => between[0] === from && between[1] === to);
  if (forward) return forward.rules;
  const backward = links.find(({ between }) => between[1] === from && between[0] === to);
  if (backward) return backward.back;
  throw new SimulationError(`No link goes from ${from} to ${to}.`);
}

/** Returns a node's clock settings. Knobs override the scenario, and later knobs override earlier ones. */
function resolveClock(
  { id, offsetUs, driftPpm }: Scenario['nodes'][number],
  clocks: KnobSettings['clocks'],
): { offsetUs?: number; driftPpm?: number } {
  const initial = {
    ...(offsetUs === undefined ? {} : { offsetUs }),
    ...(driftPpm === undefined ? {} : { driftPpm }),
  };
  return Object.assign(initial, ...clocks.filter(({ node }) => node === id).map(({ setting }) => setting));
}

/**
 * Builds the config for a variant of a scenario. Variant settings override knob defaults, which override the
 * scenario.
 * @throws {SimulationError} If a knob, parameter, node or link is unknown, or a value is invalid.
 */
export function buildConfig(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): SimulationConfig {
  const settings: KnobSettings = {
    params: { ...scenario.params, ...variant.params },
    rules: [],
    queues: [],
    clocks: [],
    adjustments: [],
  };
  for (const knob of scenario.knobs) applyKnobSetting(settings, knob, knob.default);
  for (const [param, value] of Object.entries(variant.params ?? {})) settings.params[param] = value;
  for (const [id, value] of Object.entries(variant.knobs ?? {})) {
    const knob = scenario.knobs.find((k) => k.id === id);
    if (!knob) {
      const knobIds = scenario.knobs.map((k) => k.id);
      throw new SimulationError(`${scenario.name} has no knob called ${id}.${formatSuggestion(id, knobIds)}`);
    }
    const error = validateKnobValue(knob, value);
    if (error !== null) throw new SimulationError(error);
    applyKnobSetting(settings, knob, value);
  }
  for (const [param, value] of Object.entries(settings.params)) assertValidParam(module, param, value);
  for (const { node } of settings.clocks) {
    if (!scenario.nodes.some(({ id }) => id === node))
      throw new SimulationError(`No node is called ${node}.`);
  }

  assertKnownNames((variant.script ?? []) as readonly ScriptItem[], scenario, module);

  const links = resolveLinks(scenario);
  for (const { links: refs, rules } of settings.rules) {
    for (const ref of refs) Object.assign(getRules(links, ref), rules);
  }
  for (const { links: refs, limit } of settings.queues) {
    for (const ref of refs) {
      const rules = getRules(links, ref);
      if (rules.bandwidth) rules.bandwidth = { ...rules.bandwidth, queueLimit: limit };
    }
  }
  for (const { rules, ...ref } of variant.rules ?? []) Object.assign(getRules(links, ref), rules);
  return {
    seed: variant.seed ?? scenario.seed,
    nodes: scenario.nodes.map((node) => ({
      id: node.id,
      role: node.role,
      ...resolveClock(node, settings.clocks),
    })),
    links: links as readonly LinkConfig[],
    params: settings.params,
    durable: scenario.durable ?? {},
    workload: adjustWorkload(
      variant.workload ?? scenario.workload ?? [],
      settings.adjustments,
    ) as NonNullable<SimulationConfig['workload']>,
    script: [
      ...expandScript(scenario.script ?? [], settings, scenario.stop.atUs),
      ...(variant.script ?? []),
    ] as NonNullable<SimulationConfig['script']>,
    stop: scenario.stop as NonNullable<SimulationConfig['stop']>,
  };
}

/** Throws unless the protocol has the parameter, and the value is of its type and among its choices. */
export function assertValidParam(module: ProtocolModule, param: string, value: Scalar): void {
  const defaultValue = module.protocol.params[param];
  if (!Object.hasOwn(module.protocol.params, param))
    throw new SimulationError(
      `Protocol ${module.protocol.name} has no parameter ${param}.${formatSuggestion(param, Object.keys(module.protocol.params))}`,
    );
  if (typeof defaultValue !== typeof value)
    throw new SimulationError(`${param} must be a ${typeof defaultValue}.`);
  const choices = module.choices[param];
  if (choices && !choices.includes(String(value))) {
    throw new SimulationError(`${param} is one of ${choices.join(', ')}, not ${String(value)}.`);
  }
}
