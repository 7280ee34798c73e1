/**
 * Detects knobs that have no effect on the current run, and what the user must do first to give them one. It
 * works by comparing the run with others that differ in that knob.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { buildConfig } from '#/engine/scenario/build-config';
import { createKnobCommand, getInitialKnobValue, type Scalar } from '#/engine/scenario/knobs';
import { createPlaygroundScenario, type PlaygroundScenario } from '#/engine/scenario/playground-scenario';
import type { Action, Knob, Scenario, Variant } from '#/engine/scenario/schema/scenario';
import {
  type Context,
  type Entry,
  type HistoryEvent,
  type Params,
  type Protocol,
  type Role,
  Simulation,
  type SimulationConfig,
  SimulationError,
  type View,
} from '#/engine/sim';

/**
 * Returns representative values other than `current`: all options, or a slider's limits and a few values
 * between.
 */
function sampleOtherValues({ kind }: Knob, current: Scalar): readonly Scalar[] {
  if (kind === 'switch') return [current !== true];
  if (Array.isArray(kind)) return kind.map(({ value }) => value).filter((value) => value !== current);
  const { min, max, step } = kind;
  const snap = (value: number) => Math.min(max, Math.max(min, min + step * Math.round((value - min) / step)));
  const currentNumber = Number(current);
  const values = [
    max,
    min,
    snap((min + max) / 2),
    snap(min + (max - min) / 10),
    snap(currentNumber * 2),
    snap(currentNumber / 2),
  ];
  return [...new Set(values)].filter((value) => value !== currentNumber);
}

/** A run, with the parameters and links that it used. */
export interface ObservedRun {
  /** The trace hash at the start and after each event. */
  readonly digests: readonly number[];
  readonly params: ReadonlySet<string>;
  /** The directions that messages were sent in, as `from to`. */
  readonly directions: ReadonlySet<string>;
  /** False if the run was cut off at the event limit. */
  readonly isComplete: boolean;
  /** The final view. */
  readonly view: View;
  readonly history: readonly HistoryEvent[];
}

/** Wraps a role's handlers so that reads of `ctx.params` go through `track`. */
function instrumentRole(role: Role, track: (params: Params) => Params): Role {
  const wrapped = Object.entries(role).map(([name, handler]) => {
    if (typeof handler !== 'function' || name.startsWith('describe')) return [name, handler];
    return [
      name,
      (ctx: Context & { params: Params }, ...others: unknown[]) => {
        ctx.params = track(ctx.params);
        return handler(ctx, ...(others as [never, never]));
      },
    ];
  });
  return Object.fromEntries(wrapped);
}

function observeRun(config: SimulationConfig, protocol: Protocol, maxEvents: number): ObservedRun {
  const params = new Set<string>();
  const directions = new Set<string>();
  const track = (source: Params): Params =>
    new Proxy(source, {
      get: (target, name) => {
        params.add(String(name));
        return target[String(name)];
      },
    });
  const roles = Object.entries(protocol.roles).map(([name, role]) => [name, instrumentRole(role, track)]);
  const history: HistoryEvent[] = [];
  const sink = (entry: Entry): void => {
    if (entry.type === 'sent') directions.add(`${entry.from} ${entry.to}`);
  };
  const simulation = new Simulation(
    config,
    { ...protocol, roles: Object.fromEntries(roles) },
    { trace: null, sink, history },
  );
  const digests = [simulation.digest];
  while (digests.length <= maxEvents && simulation.next()) digests.push(simulation.digest);
  const isComplete = simulation.nextAt() === null;
  return {
    digests,
    params,
    directions,
    isComplete,
    view: simulation.view(),
    history,
  };
}

type FinalState = Pick<ObservedRun, 'view' | 'history'>;

/** Simulates `config` and returns its final view and history, or `diverged` if its digests differ from the observed run's. */
function compareRun(
  config: SimulationConfig,
  protocol: Protocol,
  { digests, isComplete }: ObservedRun,
): FinalState | 'diverged' {
  // Records are not part of the digest, so the same digests can come with a different history.
  const history: HistoryEvent[] = [];
  const simulation = new Simulation(config, protocol, { trace: null, history });
  if (simulation.digest !== digests[0]) return 'diverged';
  for (let i = 1; i < digests.length; i++) {
    if (!simulation.next() || simulation.digest !== digests[i]) return 'diverged';
  }
  return isComplete && simulation.next() ? 'diverged' : { view: simulation.view(), history };
}

/** A user action that may give a knob an effect: setting another knob, pressing a button, or dropping messages. */
export interface Prerequisite {
  /** Completes "First …", as in "raise “Requests lost”". */
  readonly description: string;
  /** Ids of the knobs that it sets. */
  readonly knobIds: readonly string[];
  readonly apply: (variant: Variant) => Variant;
}

function describeChange({ label, kind }: Knob, value: Scalar, current: Scalar): string {
  if (kind === 'switch') return `switch “${label}” ${value === true ? 'on' : 'off'}`;
  if (!Array.isArray(kind)) return `${Number(value) > Number(current) ? 'raise' : 'lower'} “${label}”`;
  return `set “${label}” to “${kind.find((option) => option.value === value)?.label ?? value}”`;
}

/** Returns one prerequisite per sampled value of a knob. */
function getKnobPrerequisites(knob: Knob, { knobs }: Variant): readonly Prerequisite[] {
  const current = getInitialKnobValue(knob, knobs);
  return sampleOtherValues(knob, current).map((value) => ({
    description: describeChange(knob, value, current),
    knobIds: [knob.id],
    apply: (variant) => ({ ...variant, knobs: { ...variant.knobs, [knob.id]: value } }),
  }));
}

/**
 * Returns the prerequisite of pressing an action's button, at the action's own trigger event or else at the
 * figure's start time.
 */
function getActionPrerequisite(action: Action, { opening, moments }: Scenario): Prerequisite {
  const atUs = opening && 'atUs' in opening ? opening.atUs : 0;
  const when = action.at ?? (opening && 'moment' in opening ? moments?.[opening.moment]?.when : undefined);
  const commands = getActionCommands(action).map(({ afterUs, command }) =>
    when ? { when, afterUs, command } : { at: atUs + afterUs, command },
  );
  return {
    description: `press “${action.label}”`,
    knobIds: Object.keys(action.setKnobs ?? {}),
    apply: ({ knobs, script = [], ...others }) => ({
      ...others,
      knobs: { ...knobs, ...action.setKnobs },
      script: [...script, ...commands],
    }),
  };
}

function getLossPrerequisite({ links }: Scenario): Prerequisite {
  const lossyRules = links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b, rules: { loss: 0.5 } },
    { from: b, to: a, rules: { loss: 0.5 } },
  ]);
  return {
    description: 'let messages get lost',
    knobIds: [],
    apply: ({ rules = [], ...others }) => ({ ...others, rules: [...rules, ...lossyRules] }),
  };
}

const combinePrerequisites = (first: Prerequisite, second: Prerequisite): Prerequisite => ({
  description: `${first.description}, and ${second.description}`,
  knobIds: [...first.knobIds, ...second.knobIds],
  apply: (variant) => second.apply(first.apply(variant)),
});

export interface KnobAnalysisRequest {
  readonly scenario: Scenario;
  /** The variant that the run was opened with. */
  readonly variant?: Variant;
  readonly knobs?: Readonly<Record<string, Scalar>>;
  /** The user's manual commands. */
  readonly script?: Variant['script'];
}

/** Limits in events. The defaults suit a page; tests may use more. */
export interface EventLimits {
  /** For longer runs, only knobs whose setting is never read are detected as ineffective. */
  readonly maxCompared: number;
  /** How far to simulate when trying a prerequisite. */
  readonly maxTrial: number;
}
const DEFAULT_LIMITS: EventLimits = { maxCompared: 100_000, maxTrial: 20_000 };
const MAX_OBSERVED_EVENTS = 3_000_000;
/** Pairs of prerequisites are only tried in runs up to this many events. */
const MAX_EVENTS_FOR_PAIRS = 300;

export class KnobAnalyzer {
  private readonly scenario: Scenario;
  private readonly playground: PlaygroundScenario;
  private readonly current: Variant;
  private readonly run: ObservedRun;
  private readonly baseKnobIds: ReadonlySet<string>;
  private readonly prerequisites: readonly Prerequisite[];
  private readonly trialRuns = new Map<Prerequisite, ObservedRun | null>();

  constructor(
    { scenario, variant = {}, knobs = {}, script = [] }: KnobAnalysisRequest,
    private readonly module: ProtocolModule,
    private readonly limits = DEFAULT_LIMITS,
  ) {
    this.scenario = scenario;
    this.baseKnobIds = new Set(scenario.knobs.map(({ id }) => id));
    this.playground = createPlaygroundScenario(scenario, module, variant);
    this.current = {
      ...variant,
      knobs: { ...variant.knobs, ...knobs },
      script: [...(variant.script ?? []), ...script],
    };
    this.run = observeRun(this.buildConfig(this.current), module.protocol, MAX_OBSERVED_EVENTS);
    this.prerequisites = [
      ...scenario.knobs.flatMap((knob) => getKnobPrerequisites(knob, this.current)),
      ...scenario.actions.map((action) => getActionPrerequisite(action, scenario)),
      getLossPrerequisite(scenario),
      // The playground adds many sliders, so try only one value of each.
      ...this.knobs
        .filter(({ id, bind }) => !this.baseKnobIds.has(id) && 'param' in bind)
        .flatMap((knob) =>
          getKnobPrerequisites(knob, this.current).slice(0, typeof knob.default === 'number' ? 1 : undefined),
        ),
    ];
  }

  /** All playground knobs, in display order. */
  get knobs(): readonly Knob[] {
    return this.playground.scenario.knobs;
  }

  /** True if no value of the knob changes this run. False if the run is too long to tell. */
  isIneffective(knob: Knob): boolean {
    const { run } = this;
    const isDecidable = this.isUnread(knob, run)
      ? run.isComplete
      : run.digests.length <= this.limits.maxCompared;
    return isDecidable && !this.hasEffect(knob, this.current, run);
  }

  /**
   * Returns what makes an ineffective knob matter, such as "raise “Requests lost”", or null if nothing is
   * found.
   */
  findPrerequisite(knob: Knob): string | null {
    const isBaseKnob = this.baseKnobIds.has(knob.id);
    // The playground adds too many link knobs to search for each one's prerequisite.
    if ('links' in knob.bind && !isBaseKnob) return null;
    const enablesKnob = (prerequisite: Prerequisite): boolean => {
      if (prerequisite.knobIds.includes(knob.id)) return false;
      const variant = prerequisite.apply(this.current);
      const run = this.trialRuns.get(prerequisite) ?? this.tryVariant(variant);
      this.trialRuns.set(prerequisite, run);
      return run !== null && this.hasEffect(knob, variant, run);
    };
    const match = this.prerequisites.find(enablesKnob);
    if (match || !isBaseKnob || this.run.digests.length > MAX_EVENTS_FOR_PAIRS)
      return match?.description ?? null;
    const basePrerequisites = this.prerequisites.filter(({ knobIds }) =>
      knobIds.every((id) => this.baseKnobIds.has(id)),
    );
    for (const [i, first] of basePrerequisites.entries()) {
      for (const second of basePrerequisites.slice(i + 1)) {
        const pair = combinePrerequisites(first, second);
        if (new Set(pair.knobIds).size === pair.knobIds.length && enablesKnob(pair)) return pair.description;
      }
    }
    return null;
  }

  private buildConfig(variant: Variant): SimulationConfig {
    return buildConfig(this.scenario, this.module, this.playground.toBaseVariant(variant));
  }

  /** Returns null if the variant is invalid or the simulation fails. */
  private tryVariant(variant: Variant): ObservedRun | null {
    return catchSimulationError(() =>
      observeRun(this.buildConfig(variant), this.module.protocol, this.limits.maxTrial),
    );
  }

  /** True if the run never reads what the knob sets. */
  private isUnread({ bind }: Knob, { params, directions }: ObservedRun): boolean {
    if ('links' in bind) return !bind.links.some(({ from, to }) => directions.has(`${from} ${to}`));
    if (!('param' in bind) || params.has(bind.param)) return false;
    // A scripted fault may also depend on the parameter.
    return !(this.scenario.script ?? []).some((item) => 'only' in item && item.only?.param === bind.param);
  }

  /** True if some value of the knob changes the run or its displayed result. */
  private hasEffect(knob: Knob, variant: Variant, run: ObservedRun): boolean {
    const isUnread = this.isUnread(knob, run);
    const baseline = this.serializeResult(run);
    return sampleOtherValues(knob, getInitialKnobValue(knob, variant.knobs)).some((value) => {
      if (isUnread)
        return baseline !== this.serializeResult({ ...run, view: withParam(run.view, knob, value) });
      const knobs = { ...variant.knobs, [knob.id]: value };
      const other = catchSimulationError(() =>
        compareRun(this.buildConfig({ ...variant, knobs }), this.module.protocol, run),
      );
      return other === 'diverged' || (other !== null && baseline !== this.serializeResult(other));
    });
  }

  private serializeResult({ view, history }: FinalState): string {
    return JSON.stringify(
      getResult(this.scenario, this.module, { view, history, metrics: null, checkpoint: null }),
    );
  }
}

/** Sets a knob's parameter in a view, since a spec may read a parameter that no node reads. */
function withParam(view: View, knob: Knob, value: Scalar): View {
  const command = 'param' in knob.bind ? createKnobCommand(knob, value) : null;
  if (command?.verb !== 'set') return view;
  return { ...view, params: { ...view.params, [command.param]: command.value } };
}

function catchSimulationError<T>(run: () => T): T | null {
  try {
    return run();
  } catch (error) {
    if (error instanceof SimulationError) return null;
    throw error;
  }
}
