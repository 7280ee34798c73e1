/** Prepares a run for its spec: its history, with every request counted as answered, failed or waiting. */

import type { LoadMetrics, ProtocolModule, RequestCounts, RunSnapshot, Spec } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { type MeasureName, measureNames } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { findPendingWork } from '#/engine/runs/run-end';
import { assertKnown } from '#/engine/scenario/build-config';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import {
  extractHistory,
  type HistoryEvent,
  type RequestRecord,
  type RunCheckpoint,
  type RunHistory,
  SimulationError,
  type View,
} from '#/engine/sim';

/** A run up to some position. */
export interface RunState {
  readonly view: View;
  readonly history: readonly HistoryEvent[];
  /** What `extractHistory` makes of `history`, if the caller has it already. */
  readonly records?: RunHistory | undefined;
  readonly metrics: Metrics | null;
  /** The end of the run. Without it, no repair is tried, and no unmet obligation counts as harm. */
  readonly checkpoint: RunCheckpoint | null;
}

/**
 * Returns the spec that the scenario names, or else the first.
 * @throws {SimulationError} If the protocol has no such spec.
 */
export function getSpec(scenario: Pick<Scenario, 'spec'>, { specs }: ProtocolModule): Spec {
  const names = Object.keys(specs);
  const name = scenario.spec ?? names[0] ?? '';
  assertKnown('spec', name, names);
  return specs[name] as Spec;
}

/** @param hasEnded False for a position before the end of the run. */
export function createSnapshot(
  scenario: Scenario,
  module: ProtocolModule,
  spec: Spec,
  { view, history: events, records, metrics }: Omit<RunState, 'checkpoint'>,
  hasEnded: boolean,
): RunSnapshot {
  const history = records ?? extractHistory(events);
  const requests = history.requests.filter(({ f }) => !spec.requests.ignoredOps?.includes(f));
  function isSettled(): boolean {
    if (view.hasScriptedCall) return false;
    const pending = findPendingWork(view, module);
    // A routine timer, such as an election timeout, may still get an open request its answer.
    const mayChange =
      !pending.isIdle &&
      (requests.some(({ outcome }) => outcome === 'open') || spec.dependsOnRoutineTimers?.(history));
    return pending.messages.length === 0 && !pending.hasTimers && !mayChange;
  }
  const limitUs = hasEnded ? Math.max(scenario.stop.atUs, view.graceEndsAt) : null;
  const { counts, shortfall, abandoned } = classifyRequests(requests, spec, limitUs, view);
  return {
    counts,
    shortfall,
    abandoned,
    unstarted: spec.requests.countUnstarted?.({ ...history, requests }, view, limitUs ?? view.at) ?? 0,
    operations: history.operations,
    requests,
    effects: history.effects,
    outages: history.outages,
    faults: history.faults,
    commands: history.commands,
    repairedAt:
      events.findLast((item) => item.type === 'command' && item.command.verb === 'repair')?.at ?? null,
    view,
    hasEnded,
    // Finding pending work copies a live view, which a search can't afford after every event.
    isSettled: hasEnded && isSettled(),
    load: toLoadMetrics(metrics),
    getName: (id) => scenario.nodes.find((node) => node.id === id)?.label ?? id,
    findInconsistency(model) {
      if (!module.checkConsistency)
        throw new SimulationError(`${module.protocol.name} was loaded without a checker for ${model}.`);
      const verdict = module.checkConsistency(model, history.operations);
      return verdict && 'undecided' in verdict ? null : verdict;
    },
  };
}

/** @param limitUs The run's time limit, or null before the end of the run. */
function classifyRequests(
  requests: readonly RequestRecord[],
  { requests: { validRefusals, getDeadlineUs, serverRoles } }: Spec,
  limitUs: number | null,
  { params, nodes }: View,
): Pick<RunSnapshot, 'counts' | 'shortfall' | 'abandoned'> {
  const deadlineUs = getDeadlineUs?.(params) ?? -1;
  const clients = new Map(
    nodes.flatMap((node) => (serverRoles?.includes(node.role) ? [] : [[node.id, node]])),
  );
  const classify = ({
    node,
    outcome,
    observation,
    startedAt,
  }: RequestRecord): Exclude<keyof RequestCounts, 'total'> => {
    if (outcome === 'ok') return 'answered';
    if (outcome === 'open') {
      if (limitUs !== null && clients.get(node)?.status === 'crashed') return 'abandoned';
      return limitUs === null || limitUs - startedAt <= deadlineUs ? 'inProgress' : 'unanswered';
    }
    if (observation?.as === 'crash' && clients.has(node)) return 'abandoned';
    if (observation?.as !== 'error') return 'unanswered';
    return validRefusals?.includes(String(observation.value)) ? 'answered' : 'failed';
  };
  const counts = {
    total: requests.length,
    answered: 0,
    failed: 0,
    unanswered: 0,
    abandoned: 0,
    inProgress: 0,
  };
  const shortfall: RequestRecord[] = [];
  const abandoned: RequestRecord[] = [];
  for (const request of requests) {
    const kind = classify(request);
    counts[kind]++;
    if (kind === 'failed' || kind === 'unanswered') shortfall.push(request);
    else if (kind === 'abandoned') abandoned.push(request);
  }
  return { counts, shortfall, abandoned };
}

function toLoadMetrics(metrics: Metrics | null): LoadMetrics | null {
  if (!metrics) return null;
  return {
    measure: (name, from, to, node) =>
      from < to && (measureNames as readonly string[]).includes(name)
        ? computeMeasure(metrics, name as MeasureName, from, to, node)
        : null,
    untilUs: metrics.buckets.at(-1)?.toUs ?? 0,
  };
}
