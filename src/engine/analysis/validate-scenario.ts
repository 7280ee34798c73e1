/**
 * Validation that the scenario schema can't express, mainly that every name refers to something. The
 * `validate` functions return error messages.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { assertLabelled } from '#/engine/presentation/labels';
import { getPropertyNames } from '#/engine/results/judge-run';
import { getSpec } from '#/engine/results/snapshot';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { assertKnown, buildConfig } from '#/engine/scenario/build-config';
import { type Scalar, validateKnobValue } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { assertValidCommand, assertValidVariant } from '#/engine/scenario/validate-input';
import { type Command, type Entry, editDistance, isRepairVerb, Simulation } from '#/engine/sim';

type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** Yields every object in `value`, outermost first. */
function* walkObjects(value: unknown): Generator<Fields> {
  if (!isObject(value)) return;
  yield value;
  for (const inner of Object.values(value)) yield* walkObjects(inner);
}

function getCallIds({ workload }: Fields): readonly string[] {
  if (!Array.isArray(workload)) return [];
  return workload.flatMap(({ id }: { id?: string }) => (id === undefined ? [] : [id]));
}

/** Returns the call id that a check or pattern refers to, if any. */
const getCallReference = ({ op, operation, type }: Fields): unknown =>
  operation ?? (type === undefined ? undefined : op);

/** Returns the candidate closest to `input`, or null if there are none. */
export function findClosest(input: string, candidates: readonly string[]): string | null {
  const [first] = [...candidates].sort((a, b) => editDistance(input, a) - editDistance(input, b));
  return first ?? null;
}

/**
 * Reports duplicate and unknown ids of workload calls.
 * @param extraSources Other data that may define calls, such as a lesson's extra scenarios.
 */
export function validateCallIds(data: unknown, extraSources: readonly unknown[] = []): readonly string[] {
  const objects = [...walkObjects(data)];
  const knownIds = [
    ...new Set(
      [...objects, ...extraSources.flatMap((source) => [...walkObjects(source)])].flatMap(getCallIds),
    ),
  ];
  const duplicates = objects.flatMap((object) => {
    const ids = getCallIds(object);
    return ids.filter((id, i) => ids.indexOf(id) !== i);
  });
  const unknownNames = objects.flatMap((object) => {
    const name = getCallReference(object);
    return typeof name === 'string' && !knownIds.includes(name) ? [name] : [];
  });
  return [
    ...[...new Set(duplicates)].map((id) => `Two calls of one workload have the id ${id}.`),
    ...[...new Set(unknownNames)].map((name) => {
      const closest = findClosest(name, knownIds);
      const hint = closest === null ? 'Add this id to a call in the workload.' : `Did you mean ${closest}?`;
      return `No call has the id ${name}. ${hint}`;
    }),
  ];
}

/** Returns an error for each name that occurs twice. `noun` is a plural, such as "knobs". */
export function findDuplicates(noun: string, names: readonly string[]): string[] {
  const duplicates = names.filter((name, i) => names.indexOf(name) !== i);
  return [...new Set(duplicates)].map((name) => `Two ${noun} are called ${name}.`);
}

export function validateScenario(scenario: Scenario, module: ProtocolModule): readonly string[] {
  const errors: string[] = [];
  const nodes = new Set<string>(scenario.nodes.map((n) => n.id));
  const requireNode = (id: string, location: string) => {
    if (!nodes.has(id)) errors.push(`${location} names ${id}, which is not a node.`);
  };
  const { protocol } = module;
  if (scenario.protocol !== protocol.name) errors.push(`The scenario is not of protocol ${protocol.name}.`);
  errors.push(
    ...findDuplicates(
      'knobs',
      scenario.knobs.map((k) => k.id),
    ),
  );
  errors.push(
    ...findDuplicates(
      'actions',
      scenario.actions.map((a) => a.id),
    ),
  );
  for (const knob of scenario.knobs) {
    const rejection = validateKnobValue(knob, knob.default);
    if (rejection !== null) errors.push(`A knob's default is invalid: ${rejection}`);
  }
  for (const item of scenario.workload ?? []) requireNode(item.node, 'The workload');
  for (const id of Object.keys(scenario.durable ?? {})) requireNode(id, 'The initial durable state');
  for (const id of scenario.explore?.mayCrash ?? []) requireNode(id, 'The bounds');
  for (const { id, host } of scenario.nodes) if (host) requireNode(host, `The host of ${id}`);
  for (const action of scenario.actions) {
    for (const { command } of getActionCommands(action)) {
      if ('node' in command) requireNode(command.node, `The action ${action.id}`);
    }
  }
  errors.push(...validateCallIds(scenario), ...validateReferences(scenario, module));
  errors.push(...validatePropertyNames(scenario, module));
  return errors.length > 0 ? errors : validateBySimulation(scenario, module);
}

/**
 * Finds the errors that only a simulation shows: actions that the simulator rejects, slider limits that it
 * rejects, and names that have no label.
 */
function validateBySimulation(scenario: Scenario, module: ProtocolModule): readonly string[] {
  try {
    const bounds = scenario.explore;
    if (bounds) buildConfig(scenario, module, { params: bounds.params ?? {} });
    const config = buildConfig(scenario, module);
    const { labels } = module;
    for (const kind of Object.keys(scenario.kinds ?? {})) assertKnown('message', kind, labels.messageKinds);
    const sink = (entry: Entry): void => assertLabelled(entry, labels);
    const simulation = new Simulation(config, module.protocol, { trace: null, sink });
    const actionErrors = scenario.actions.flatMap(({ id, command }) => {
      const rejection = simulation.validateCommand(command);
      return rejection !== null && !mayBeValidLater(command)
        ? [`The action ${id} is rejected. ${rejection}`]
        : [];
    });
    if (actionErrors.length > 0) return actionErrors;
    // The Lab and its links repeat a scenario's own calls and commands, so these must be in range too.
    assertValidVariant(scenario, module, { workload: scenario.workload });
    for (const { command } of [...(config.script ?? []), ...scenario.actions.flatMap(getActionCommands)])
      assertValidCommand(scenario, module, command);
    const limitErrors = scenario.knobs.flatMap((knob) => {
      const limits =
        typeof knob.kind === 'object' && 'min' in knob.kind ? [knob.kind.min, knob.kind.max] : [];
      return limits.flatMap((limit) => {
        const reason = getStartError(scenario, module, { [knob.id]: limit });
        return reason === null ? [] : [`The minimum or maximum of ${knob.id} is rejected. ${reason}`];
      });
    });
    simulation.run();
    return limitErrors;
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)];
  }
}

/** Returns why a simulation can't start with these knob values, or null. */
function getStartError(
  scenario: Scenario,
  module: ProtocolModule,
  knobs: Readonly<Record<string, Scalar>>,
): string | null {
  try {
    new Simulation(buildConfig(scenario, module, { knobs }), module.protocol, { trace: null });
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Checks that the knobs, actions and spec that the scenario refers to exist. */
function validateReferences(scenario: Scenario, module: ProtocolModule): readonly string[] {
  const errors: string[] = [];
  const knobs = new Set(scenario.knobs.map((knob) => knob.id));
  const actions = new Set(scenario.actions.map((action) => action.id));
  const scriptedIds = new Set(
    [...(scenario.workload ?? []), ...(scenario.script ?? [])].flatMap((item) =>
      'id' in item && item.id !== undefined ? [item.id] : [],
    ),
  );
  const requireId = (knownIds: ReadonlySet<string>, id: string, noun: string) => {
    if (!knownIds.has(id)) errors.push(`${noun} refers to the unknown id ${id}.`);
  };
  for (const id of scenario.primaryKnobs ?? []) requireId(knobs, id, 'primaryKnobs');
  for (const { id, undo } of scenario.actions) {
    if (undo !== undefined) requireId(actions, undo, `The action ${id}`);
  }
  for (const { id, bind } of scenario.knobs) {
    if ('scripted' in bind) requireId(scriptedIds, bind.scripted, `The knob ${id}`);
  }
  if (scenario.spec !== undefined && !Object.hasOwn(module.specs, scenario.spec))
    errors.push(`Protocol ${module.protocol.name} has no spec called ${scenario.spec}.`);
  if ((scenario.faultDefaults?.atUs ?? 0) > scenario.stop.atUs)
    errors.push('faultDefaults.atUs is after the end of the run.');
  return errors;
}

/** True for commands that are rejected at the start of a run but may be valid later. */
const mayBeValidLater = (command: Command): boolean => 'message' in command || isRepairVerb(command.verb);

/** Checks that each name of a property has one definition, and that it is the spec's. */
function validatePropertyNames(scenario: Scenario, module: ProtocolModule): readonly string[] {
  const { protocol, specs, invariants = {} } = module;
  const allProperties = Object.values(specs).flatMap(getPropertyNames);
  const required = [
    ...(scenario.checks ?? []).map((check) => (typeof check === 'string' ? check : check.property)),
    ...Object.values(invariants).map(({ property }) => property),
  ];
  const available = getPropertyNames(getSpec(scenario, module));
  return [
    ...Object.keys(invariants)
      .filter((name) => allProperties.includes(name))
      .map((name) => `Protocol ${protocol.name} has both an invariant and a property called "${name}".`),
    ...required
      .filter((name) => !available.includes(name))
      .map((name) => `The scenario's spec has no property "${name}".`),
  ];
}
