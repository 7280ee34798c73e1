/**
 * An oracle for results. It derives what happened from the raw trace, without any of the code that computes
 * results, and lists where a result contradicts that.
 */

import { existsSync } from 'node:fs';
import type { ProtocolModule, Subject } from '#/engine/contracts';
import { createMarker, createSceneRun, getScene } from '#/engine/presentation/scenes';
import { formatResult, getResult, type Result } from '#/engine/results/result';
import { createSnapshot, getSpec, type RunState } from '#/engine/results/snapshot';
import { buildConfig } from '#/engine/scenario/build-config';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { createLiveView, type Entry, type HistoryEvent, type Micros, Simulation } from '#/engine/sim';
import { findSceneErrors } from './scene-oracle.fixture';

export interface LearnerTrial {
  readonly variant: Variant;
  readonly commands: readonly TimedCommand[];
}

export type ComputeResult = (run: RunState, hasEnded: boolean) => Result;

interface RawRequest {
  readonly node: string;
  readonly at: Micros;
  state: 'queued' | 'open' | 'answered' | 'failed' | 'unanswered' | 'interrupted';
}

/** What the oracle reads from a trace. */
class TraceFacts {
  readonly requests: RawRequest[] = [];
  readonly down = new Set<string>();
  readonly outages: { node: string; from: Micros; to: Micros }[] = [];
  effects = 0;
  /** Every disk write and recorded effect, as "event node name". */
  readonly effectKeys = new Set<string>();
  private readonly byId = new Map<string, RawRequest>();

  constructor(private readonly spec: ReturnType<typeof getSpec>) {}

  add(item: HistoryEvent): void {
    const node = String(item.node);
    const fact = item.type === 'recorded' ? item.record : null;
    if (item.type === 'queued' && item.itemType === 'call')
      this.start(`#${item.id}`, item.name, item, 'queued');
    if (item.type === 'invoked') {
      const queued = this.byId.get(`#${item.cause}`);
      if (queued) this.byId.set(item.op, Object.assign(queued, { state: 'open' }));
      else this.start(item.op, item.f, item, 'open');
    }
    if (fact?.kind === 'request') this.start(`${node}:${fact.id}`, fact.f, item, 'open');
    if (item.type === 'completed') this.end(item.op, item);
    if (fact?.kind === 'response') this.end(`${node}:${fact.id}`, fact);
    if (item.type === 'persisted' && item.key === this.spec.effect) this.effects++;
    if (fact?.kind === 'effect' && fact.name === this.spec.effect) this.effects++;
    if (item.type === 'persisted') this.effectKeys.add(`${item.event} ${node} ${item.key}`);
    if (fact?.kind === 'effect') this.effectKeys.add(`${item.event} ${node} ${fact.name}`);
    if (item.type === 'crashed') {
      if (!this.down.has(node)) this.outages.push({ node, from: item.at, to: Number.POSITIVE_INFINITY });
      this.down.add(node);
      for (const request of this.requests)
        if (request.node === node && request.state === 'open') request.state = 'interrupted';
    }
    if (item.type === 'restarted') {
      this.down.delete(node);
      for (const outage of this.outages) if (outage.node === node) outage.to = Math.min(outage.to, item.at);
    }
  }

  private start(id: string, f: string, { node, at }: HistoryEvent, state: RawRequest['state']): void {
    if (this.spec.requests.ignoredOps?.includes(f)) return;
    const request = { node: String(node), at, state };
    this.requests.push(request);
    this.byId.set(id, request);
  }

  private end(id: string, response: { outcome: string; observation: { as: string; value?: unknown } }): void {
    const request = this.byId.get(id);
    if (!request) return;
    const { as, value } = response.observation;
    if (as === 'crash') {
      request.state = 'interrupted';
      return;
    }
    const isRefusal =
      as === 'error' && this.spec.requests.validRefusals?.some((refusal) => refusal === value);
    if (response.outcome === 'ok' || isRefusal) request.state = 'answered';
    else request.state = as === 'error' ? 'failed' : 'unanswered';
  }
}

const MAX_TEXT_LENGTH = 60;
/** Enough for what a scene reads of the trace. */
const KEPT_ENTRIES = 10_000;
/** Beyond this many events, invariants are only sampled. */
const MAX_CHECKED_EVENTS = 3_000;

function findTextErrors(result: Result): string[] {
  const { text } = result;
  return [
    /undefined|NaN|null|Infinity|[{}]| {2}| [.,]/.test(formatResult(result)) && 'has a missing value',
    !/^[\p{Lu}\d“$].*[.?…”]$/u.test(text) && 'is not a sentence',
    text.length > MAX_TEXT_LENGTH && `has more than ${MAX_TEXT_LENGTH} characters`,
  ].flatMap((error) => (error ? [`“${text}” ${error}`] : []));
}

/** Checks that a violation names things that happened, and that a mark is red exactly if it does. */
function findMarkErrors(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  result: Result,
  facts: TraceFacts,
  latestEntries: readonly Entry[],
): string[] {
  const { view } = run;
  const { status, harm, harmed } = result;
  const history = createSnapshot(scenario, module, getSpec(scenario, module), run, true);
  const displayRun = {
    view,
    history,
    now: view.at,
    hasEnded: true,
    params: view.params,
    getName: history.getName,
    mark: createMarker(() => result),
  };
  const scene = getScene(scenario, module);
  const getRecent = (durationUs: Micros) => latestEntries.filter(({ at }) => at >= view.at - durationUs);
  const sceneRun = createSceneRun(scenario, scene, 'wide', displayRun, getRecent);
  const marks = scene.draw(sceneRun);
  const sceneErrors = existsSync(`lessons/${scenario.name}`)
    ? findSceneErrors(scenario, { history: run.history, view, result, marks })
    : [];
  // Nothing shows the word "wrong", so it can only be a tone.
  const hasRedMark = JSON.stringify(marks).includes('"wrong"');
  if (status !== 'violated')
    return [
      ...sceneErrors,
      harmed.length > 0 && 'marks harm, but is not violated',
      hasRedMark && 'has a red mark, but is not violated',
    ].filter((error) => error !== false);
  const isInTrace = (subject: Subject) =>
    'index' in subject
      ? facts.effectKeys.has(`${subject.event} ${subject.node} ${subject.name}`)
      : ('startedAt' in subject ? subject.startedAt : subject.invokedAt) <= view.at;
  // A node that is down or paused may be drawn blank or out of date.
  const isShown = (subject: Subject) =>
    isInTrace(subject) && view.nodes.some(({ id, status }) => id === subject.node && status === 'running');
  const isOverload = module.meter && harm === 'stuck';
  // An overload's only harm is its failed calls, which are red anyway.
  const isRed = hasRedMark || (isOverload && marks.some((mark) => 'tone' in mark && mark.tone === 'failed'));
  return [
    ...sceneErrors,
    result.involved.length === 0 && 'is violated, but names no request or effect',
    harm === 'wrong' && !result.involved.every(isInTrace) && 'names a request or effect that the trace lacks',
    result.involved.some(isShown) && !isRed && 'is violated, but no mark is red',
  ].filter((error) => error !== false);
}

export class ResultOracle {
  /** The requests of the run without faults or changed knobs. */
  private baseline: readonly RawRequest[] | null = null;

  /** @param computeResult The code under test. */
  constructor(
    private readonly scenario: Scenario,
    private readonly module: ProtocolModule,
    private readonly computeResult: ComputeResult = (run, hasEnded) =>
      getResult(scenario, module, run, hasEnded),
  ) {
    this.baseline = this.check({ variant: {}, commands: [] }).requests;
  }

  /**
   * Simulates a trial, and returns its result and every contradiction in it.
   * @throws If the protocol or the spec throws.
   */
  check({ variant, commands }: LearnerTrial): {
    result: Result;
    errors: string[];
    requests: readonly RawRequest[];
  } {
    const { scenario, module } = this;
    const spec = getSpec(scenario, module);
    const limitUs = scenario.stop.atUs;
    const facts = new TraceFacts(spec);
    const history: HistoryEvent[] = [];
    const latestEntries: Entry[] = [];
    let readCount = 0;
    // Records are not trace entries, so they are merged in from the raw history.
    const readRecords = () => {
      for (const item of history.slice(readCount)) if (item.type === 'recorded') facts.add(item);
      readCount = history.length;
    };
    const sink = (entry: Entry) => {
      if (readCount < history.length) readRecords();
      facts.add(entry);
      if (scenario.scene && latestEntries.push(entry) > 2 * KEPT_ENTRIES)
        latestEntries.splice(0, KEPT_ENTRIES);
    };
    const baseConfig = buildConfig(scenario, module, variant);
    const config = { ...baseConfig, stop: { ...baseConfig.stop, atUs: 3 * limitUs } };
    const simulation = new Simulation(config, module.protocol, { trace: null, sink, history });
    const getCurrentResult = (hasEnded: boolean) =>
      this.computeResult(
        {
          view: simulation.view(),
          history,
          metrics: null,
          checkpoint: hasEnded
            ? {
                config: { ...baseConfig, stop: { atUs: Math.max(limitUs, simulation.now) } },
                state: simulation.checkpoint(),
              }
            : null,
        },
        hasEnded,
      );

    const invariants = Object.entries(module.invariants ?? {});
    let brokenInvariant: string | undefined;
    const earlierResults: Result[] = [];
    const afterEvent = (isCommand: boolean) => {
      const { index } = simulation;
      if (!brokenInvariant && invariants.length > 0 && (index < MAX_CHECKED_EVENTS || index % 100 === 0)) {
        const view = createLiveView(simulation);
        brokenInvariant = invariants.find(([, { holds }]) => !holds(view))?.[0];
      }
      // Every event of a short run, and then ever fewer.
      const stride = index <= 32 ? 1 : 1 << (30 - Math.clz32(index));
      if (isCommand || index % stride === 0) earlierResults.push(getCurrentResult(false));
    };
    const runUntil = (until: Micros) => {
      while ((simulation.nextAt() ?? Number.POSITIVE_INFINITY) <= until) {
        simulation.next();
        afterEvent(false);
      }
    };
    for (const { at, command } of commands) {
      runUntil(at);
      simulation.apply(command, at);
      afterEvent(true);
    }
    runUntil(limitUs);
    readRecords();

    const result = getCurrentResult(true);
    const { status, text } = result;
    const view = simulation.view();
    const errors = [...earlierResults, result].flatMap(findTextErrors);
    const expectEqual = (name: string, actual: unknown, expected: unknown) => {
      if (JSON.stringify(actual) !== JSON.stringify(expected))
        errors.push(`${name}: ${JSON.stringify(actual)}, but the trace has ${JSON.stringify(expected)}`);
    };

    const deadlineUs = spec.requests.getDeadlineUs?.(view.params);
    const count = (state: RawRequest['state']) => facts.requests.filter((r) => r.state === state).length;
    const isWaiting = ({ state }: RawRequest) => state === 'open' || state === 'queued';
    const isClient = (id: string) =>
      scenario.nodes.some((node) => node.id === id && !spec.requests.serverRoles?.includes(node.role));
    const isAbandoned = (request: RawRequest) =>
      isClient(request.node) &&
      (request.state === 'interrupted' || (isWaiting(request) && facts.down.has(request.node)));
    const isOverdue = (request: RawRequest) =>
      isWaiting(request) && (deadlineUs === undefined || request.at + deadlineUs < limitUs);
    const unanswered = facts.requests.filter(
      (request) =>
        !isAbandoned(request) &&
        (['unanswered', 'interrupted'].includes(request.state) || isOverdue(request)),
    ).length;
    expectEqual('abandoned', result.requests.abandoned, facts.requests.filter(isAbandoned).length);
    expectEqual('requests', result.requests.total, facts.requests.length);
    expectEqual('answered', result.requests.answered, count('answered'));
    expectEqual('failed', result.requests.failed, count('failed'));
    expectEqual('unanswered', result.requests.unanswered, unanswered);
    expectEqual('effects', result.effects ?? 0, facts.effects);
    expectEqual('nodes down', [...result.nodesDown].sort(), [...facts.down].sort());
    for (const { id, label = id } of scenario.nodes) {
      const sentences = formatResult(result).toLowerCase();
      const name = label.toLowerCase().replace(/\W/g, '\\$&');
      const isSaidDown = new RegExp(`\\b${name}”?(?: is|(?:(?:,| and) [^.]*)? are) down`).test(sentences);
      if (isSaidDown && !facts.down.has(id)) errors.push(`says that ${id} is down`);
    }

    if (status === 'running') errors.push('is still running at the end');
    if (result.isSettled && /\b(so far|yet|on its way|under way|is waiting)\b/.test(text))
      errors.push('describes a settled run as unfinished');
    const wasViolated = earlierResults.find((earlier) => earlier.status === 'violated');
    if (wasViolated && status !== 'violated')
      errors.push(`forgets an earlier violation: ${wasViolated.text}`);
    if (brokenInvariant && status !== 'violated')
      errors.push(`ignores the broken invariant “${brokenInvariant}”`);
    if (status === 'ok') {
      if (unanswered + count('failed') > 0) errors.push('is ok, but a request failed or got no answer');
      if (result.properties.some(({ verdict }) => verdict === 'violated'))
        errors.push('is ok with a red property');
    }
    const claimsAnswers = result.properties.some(
      ({ property, verdict }) => property === 'every request is answered' && verdict === 'ok',
    );
    if (claimsAnswers && unanswered + count('failed') > 0)
      errors.push('says that every request was answered');
    const hasWork = count('answered') > 0 || result.properties.some(({ verdict }) => verdict !== 'unchecked');
    if (status === 'ok' && !hasWork) errors.push('is ok, but nothing was checked');
    if (Object.keys(variant).length === 0) errors.push(...this.findMissedRequests(facts, commands));
    const run = {
      view,
      history,
      metrics: null,
      checkpoint: { config: baseConfig, state: simulation.checkpoint() },
    };
    errors.push(...findMarkErrors(scenario, module, run, result, facts, latestEntries));

    const requests = facts.requests.map((request) => ({ ...request }));
    if (result.isSettled && simulation.nextAt() !== null) {
      simulation.run();
      const later = getCurrentResult(true);
      if (later.status !== status || later.text !== text)
        errors.push(`changes when the run goes on: ${later.status}, ${later.text}`);
    }
    return { result, errors: [...new Set(errors)], requests };
  }

  /** Compares a client that went down with what it does in the baseline run. */
  private findMissedRequests(facts: TraceFacts, commands: LearnerTrial['commands']): string[] {
    const isCrashedByUser = (node: string) =>
      commands.some(({ command }) => command.verb === 'crash' && command.node === node);
    return facts.outages.flatMap(({ node, to }) => {
      if (!isCrashedByUser(node)) return [];
      const countAfter = (requests: readonly RawRequest[], at: Micros) =>
        requests.filter((request) => request.node === node && request.at > at).length;
      const expected = this.baseline ?? [];
      const isOnlyRestart = commands.length === 2 && commands[1]?.command.verb === 'restart';
      return isOnlyRestart && countAfter(expected, to) > 1 && countAfter(facts.requests, to - 1) === 0
        ? [`${node} makes no request after its restart`]
        : [];
    });
  }
}
