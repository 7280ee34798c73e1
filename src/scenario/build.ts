/** From a scenario, and what a variant changes of it, to the configuration of a world. */

import type { ProtocolModule } from '#/protocols';
import {
  DEFAULT_RULES,
  insteadOf,
  KernelError,
  type LinkConfig,
  type LinkRef,
  type LinkRules,
  type NodeId,
  type ScriptItem,
  type WorldConfig,
} from '#/sim';
import { type Preset, presetKnob, refuseKnob, type Scalar } from './knobs';
import { wantKnownNames } from './known-names';
import type { Scenario, Variant } from './schema/scenario';
import { callsOf, scriptOf } from './scripted';

type Rules = { -readonly [K in keyof LinkRules]?: LinkRules[K] };
interface Directions {
  readonly between: readonly [NodeId, NodeId];
  readonly rules: Rules;
  readonly back: Rules;
}

/** Every rule of both directions, as the kernel gives the way back each rule of the way there that it has none for. */
function linksOf(scenario: Scenario): readonly Directions[] {
  return scenario.links.map(({ between, rules, back }) => ({
    between: between as readonly [NodeId, NodeId],
    rules: { ...DEFAULT_RULES, ...rules } as Rules,
    back: { ...DEFAULT_RULES, ...rules, ...back } as Rules,
  }));
}

/** The rules of one direction, to be changed. Throws a sentence where there is no such link. */
function rulesOf(links: readonly Directions[], { from, to }: LinkRef): Rules {
  const forward = links.find(({ between }) => between[0] === from && between[1] === to);
  if (forward) return forward.rules;
  const backward = links.find(({ between }) => between[1] === from && between[0] === to);
  if (backward) return backward.back;
  throw new KernelError(`No link goes from ${from} to ${to}.`);
}

/** A node's clock as the scenario has it, then as its knobs have it, the last to turn it having its way. */
function clockOf(
  { id, offsetUs, driftPpm }: Scenario['nodes'][number],
  clocks: Preset['clocks'],
): { offsetUs?: number; driftPpm?: number } {
  const own = {
    ...(offsetUs === undefined ? {} : { offsetUs }),
    ...(driftPpm === undefined ? {} : { driftPpm }),
  };
  return Object.assign(own, ...clocks.filter(({ node }) => node === id).map(({ setting }) => setting));
}

/** Throws a sentence for a knob or parameter that does not exist or cannot take its value. */
export function worldConfig(scenario: Scenario, module: ProtocolModule, variant: Variant = {}): WorldConfig {
  const start: Preset = {
    params: { ...scenario.params, ...variant.params },
    rules: [],
    queues: [],
    clocks: [],
    moved: [],
  };
  for (const knob of scenario.knobs) presetKnob(start, knob, knob.default);
  for (const [param, value] of Object.entries(variant.params ?? {})) start.params[param] = value;
  for (const [id, value] of Object.entries(variant.knobs ?? {})) {
    const knob = scenario.knobs.find((k) => k.id === id);
    if (!knob) {
      const all = scenario.knobs.map((k) => k.id);
      throw new KernelError(`${scenario.name} has no knob called ${id}.${insteadOf(id, all)}`);
    }
    const refused = refuseKnob(knob, value);
    if (refused !== null) throw new KernelError(refused);
    presetKnob(start, knob, value);
  }
  for (const [param, value] of Object.entries(start.params)) checkParam(module, param, value);
  for (const { node } of start.clocks) {
    if (!scenario.nodes.some(({ id }) => id === node)) throw new KernelError(`No node is called ${node}.`);
  }

  wantKnownNames((variant.script ?? []) as readonly ScriptItem[], scenario, module);

  const links = linksOf(scenario);
  for (const { links: refs, rules } of start.rules) {
    for (const ref of refs) Object.assign(rulesOf(links, ref), rules);
  }
  for (const { links: refs, limit } of start.queues) {
    for (const ref of refs) {
      const rules = rulesOf(links, ref);
      if (rules.bandwidth) rules.bandwidth = { ...rules.bandwidth, queueLimit: limit };
    }
  }
  for (const { rules, ...ref } of variant.rules ?? []) Object.assign(rulesOf(links, ref), rules);
  return {
    seed: variant.seed ?? scenario.seed,
    nodes: scenario.nodes.map((node) => ({ id: node.id, role: node.role, ...clockOf(node, start.clocks) })),
    links: links as readonly LinkConfig[],
    params: start.params,
    durable: scenario.durable ?? {},
    workload: callsOf(variant.workload ?? scenario.workload ?? [], start.moved) as NonNullable<
      WorldConfig['workload']
    >,
    script: [
      ...scriptOf(scenario.script ?? [], start, scenario.stop.atUs),
      ...(variant.script ?? []),
    ] as NonNullable<WorldConfig['script']>,
    stop: scenario.stop as NonNullable<WorldConfig['stop']>,
  };
}

function checkParam(module: ProtocolModule, param: string, value: Scalar): void {
  const usual = module.protocol.params[param];
  if (usual === undefined)
    throw new KernelError(
      `Protocol ${module.protocol.name} has no parameter ${param}.${insteadOf(param, Object.keys(module.protocol.params))}`,
    );
  if (typeof usual !== typeof value) throw new KernelError(`${param} wants a ${typeof usual}.`);
  const words = module.choices[param];
  if (words && !words.includes(String(value))) {
    throw new KernelError(`${param} is one of ${words.join(', ')}, not ${String(value)}.`);
  }
}
