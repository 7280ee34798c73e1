/** A finished run, with the facts from which a picture is drawn and worded. */

import type { Subject } from '#/engine/contracts';
import type { MeasureName } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { createSubjectMatcher } from '#/engine/results/findings';
import { getResult, type Result, type Status } from '#/engine/results/result';
import { type FinishedRun, runToEnd } from '#/engine/runs/finished-run';
import type { Variant as AuthoredVariant } from '#/engine/scenario/builders/authored';
import type { TimedCommand } from '#/engine/scenario/faults';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { type Variant, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import { assertValidCommand, assertValidVariant } from '#/engine/scenario/validate-input';
import { encodeLink } from '#/engine/share-links/codec';
import { createPayload, runPayload } from '#/engine/share-links/payload';
import {
  countMatches,
  type Effect,
  type Entry,
  findMatch,
  formatSuggestion,
  type Json,
  type NodeId,
  type Pattern,
  Recording,
  type RunHistory,
  Simulation,
  type View,
} from '#/engine/sim';
import { isHistoryEntry } from '#/engine/sim/trace/run-history';
import { second } from '#/engine/units';
import type { ScenarioRunner } from '../verify/scenario-runner';
import type { Tone } from './computed-picture';

export class PictureRun {
  readonly variant: Variant;
  readonly finished: FinishedRun;
  readonly result: Result;
  /** The result's status, or the status of the picture's `properties` if it names any. */
  readonly status: Status;

  /**
   * @param label Names the run if its frame has several.
   * @param commands A user's commands, in time order. Unlike the variant's script, they can extend the run.
   * @throws If the variant is invalid, a command of its script is rejected, or a property is unknown.
   */
  constructor(
    readonly runner: ScenarioRunner,
    variant: AuthoredVariant,
    readonly label: string,
    properties: readonly string[] | undefined,
    private readonly commands: readonly TimedCommand[] = [],
  ) {
    const parsed = variantSchema.safeParse(variant);
    if (!parsed.success) throw new Error(`Invalid variant: ${formatIssues(parsed.error).join('; ')}.`);
    this.variant = parsed.data;
    this.finished =
      commands.length === 0
        ? runner.run(this.variant)
        : runToEnd(runner.scenario, runner.module, this.variant, commands);
    const rejected = this.finished.commands?.find(({ rejection }) => rejection !== null);
    if (rejected) throw new Error(`A command of the script is rejected. ${rejected.rejection}`);
    this.result = getResult(runner.scenario, runner.module, this.finished);
    this.status = properties ? judgeProperties(this.result, properties) : this.result.status;
  }

  get history(): RunHistory {
    return this.finished.records;
  }

  /** Returns a number that the scenario's spec reports, such as `parcels`. Throws if there is none. */
  number(name: string): number {
    const value = this.result.numbers[name];
    if (value !== undefined) return value;
    throw new Error(
      `No number is called ${name}. There are: ${Object.keys(this.result.numbers).join(', ')}.`,
    );
  }

  /** Returns the disk writes or recorded effects with this name, in time order. */
  effects<Value = Json>(name: string): readonly Effect<Value>[] {
    return this.history.effects.filter((effect) => effect.name === name) as Effect<Value>[];
  }

  /** Returns the entries that a pattern can match. Of a very long run, only calls, writes and faults are kept. */
  getEntries({ type }: Pattern): readonly Entry[] {
    const { finished } = this;
    if (finished.hasTrace || !isHistoryEntry({ type } as Entry)) return finished.trace;
    return finished.history.filter((item) => item.type !== 'recorded');
  }

  find(pattern: Pattern): Entry | null {
    return findMatch(pattern, this.getEntries(pattern));
  }

  /**
   * Returns the state after all events up to a time in microseconds, or up to the time of an event.
   * @throws If the event never occurs.
   */
  viewAt(moment: Pattern | number): View {
    const at = typeof moment === 'number' ? moment : this.find(moment)?.at;
    if (at === undefined) throw new Error(`The run has no event ${JSON.stringify(moment)}.`);
    return this.applyCommands(at).simulation.run(at).view();
  }

  /** Simulates up to the last command that is due by `untilUs`, and finds each command's position among the events. */
  private applyCommands(untilUs = Number.POSITIVE_INFINITY) {
    const { scenario, module } = this.runner;
    const config = buildInteractiveConfig(scenario, module, this.variant);
    const simulation = new Simulation(config, module.protocol, { trace: null });
    const steps = this.commands
      .filter(({ at }) => at <= untilUs)
      .map(({ at, command }) => {
        const { index } = simulation.run(at);
        simulation.apply(command, at);
        return { index, at, command };
      });
    return { simulation, steps };
  }

  count(pattern: Pattern): number {
    return countMatches(pattern, this.getEntries(pattern));
  }

  /** Returns a load measure over an interval in seconds, or null if there was nothing to measure. */
  measure(name: MeasureName, [from, to]: readonly [number, number], node?: string): number | null {
    const { metrics } = this.finished;
    if (!metrics) throw new Error('The protocol reports no load metrics.');
    return computeMeasure(metrics, name, from * second, to * second, node as NodeId | undefined);
  }

  /** Returns `harm` if the result names any of these requests or effects as harmed, and else `otherwise`. */
  mark(subjects: Subject | readonly Subject[], otherwise: Tone): Tone {
    return [subjects].flat().some(createSubjectMatcher(this.result.harmed)) ? 'harm' : otherwise;
  }

  /** Returns the URL fragment that opens this run in the Lab, at its start. */
  createLink(): string {
    const { scenario, module } = this.runner;
    const { variant } = this;
    // The Lab would leave out what is out of range, and show another run.
    assertValidVariant(scenario, module, variant);
    for (const { command } of this.commands) assertValidCommand(scenario, module, command);
    const recording = new Recording(buildInteractiveConfig(scenario, module, variant), module.protocol);
    const payload = createPayload({ scenario, module, variant, recording, index: 0, at: 0 });
    const hash = encodeLink(runPayload.parse({ ...payload, steps: this.applyCommands().steps }));
    if (hash === null) throw new Error('The variant is too long for a link.');
    return hash;
  }
}

function judgeProperties(result: Result, names: readonly string[]): Status {
  const verdicts = names.map((name) => {
    const verdict = result.properties.find(({ property }) => property === name);
    if (verdict) return verdict;
    const known = result.properties.map(({ property }) => property);
    throw new Error(`There is no property "${name}".${formatSuggestion(name, known)}`);
  });
  if (verdicts.some(({ harm, verdict }) => harm !== null || verdict === 'allowed')) return 'violated';
  if (verdicts.some(({ verdict }) => verdict === 'violated'))
    return result.status === 'untested' ? 'untested' : 'degraded';
  return verdicts.some(({ verdict }) => verdict !== 'unchecked') ? 'ok' : 'untested';
}
