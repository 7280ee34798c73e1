/** Draws runs without a browser, for the golden files. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Token } from '#/engine/contracts/scene';
import { createMarker, createSceneRun, getScene, type Layout } from '#/engine/presentation/scenes';
import { formatReason, getDisplayStatus, getResult } from '#/engine/results/result';
import { createSnapshot, getSpec, type RunState } from '#/engine/results/snapshot';
import { buildConfig } from '#/engine/scenario/build-config';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Entry, type HistoryEvent, type Micros, Simulation } from '#/engine/sim';
import { formatMark, formatToken, hash } from './format-marks';

/** Enough for what a scene reads of the trace. */
const KEPT_ENTRIES = 10_000;

interface Moment {
  readonly run: RunState;
  /** The trace so far, or its last part. */
  readonly entries: readonly Entry[];
  readonly hasEnded: boolean;
}

/**
 * Draws one moment of a run.
 * @returns `frame` has the wide layout's marks as text, and a hash of everything in both layouts. `shown` is the
 * frame as a scene oracle reads it.
 */
export function drawMoment(scenario: Scenario, module: ProtocolModule, { run, entries, hasEnded }: Moment) {
  const scene = getScene(scenario, module);
  const { view } = run;
  const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, hasEnded);
  const result = getResult(scenario, module, run, hasEnded, snapshot);
  const displayRun = {
    view,
    history: snapshot,
    now: view.at,
    hasEnded,
    params: view.params,
    getName: snapshot.getName,
    mark: createMarker(() => result),
  };
  const getRecent = (durationUs: Micros) => entries.filter(({ at }) => at >= view.at - durationUs);
  const inLayout = (layout: Layout) => createSceneRun(scenario, scene, layout, displayRun, getRecent);
  const wide = inLayout('wide');
  const narrow = inLayout('narrow');
  const marks = scene.draw(wide);
  const wideMarks = [...marks, ...(scene.drawQueues?.(wide) ?? [])];
  const narrowMarks = [...scene.draw(narrow), ...(scene.drawQueues?.(narrow) ?? [])];
  const frame = {
    atUs: view.at,
    marks: wideMarks.map(formatMark),
    headline: hasEnded ? `${getDisplayStatus(result)} “${result.text}”` : '',
    why: formatReason(result) || null,
    hash: hash([wideMarks, narrowMarks]),
  };
  const shown = { history: run.history, view, result, marks };
  return { frame, wide, shown };
}

/**
 * Simulates a run, and draws its messages and a sample of its frames.
 * @param growth Each frame is drawn after this many times the events of the one before. 1 draws every event.
 * @returns `shown` is the last frame as a scene oracle reads it.
 */
export function drawRun(
  scenario: Scenario,
  module: ProtocolModule,
  { variant, commands }: { readonly variant: Variant; readonly commands: readonly TimedCommand[] },
  growth: number,
) {
  const scene = getScene(scenario, module);
  const config = buildConfig(scenario, module, variant);
  const history: HistoryEvent[] = [];
  const entries: Entry[] = [];
  const sink = (entry: Entry) => {
    if (entries.push(entry) > 2 * KEPT_ENTRIES) entries.splice(0, KEPT_ENTRIES);
  };
  const simulation = new Simulation(config, module.protocol, { trace: null, sink, history });
  const tokensByKind = new Map<string, Map<string, Token | null>>();
  let lastDrawnId = -1;

  function draw(hasEnded: boolean) {
    const view = simulation.view();
    const checkpoint = hasEnded ? { config, state: simulation.checkpoint() } : null;
    const run = { view, history, metrics: null, checkpoint };
    const moment = drawMoment(scenario, module, { run, entries, hasEnded });
    for (const entry of entries.slice(entries.findLastIndex(({ id }) => id <= lastDrawnId) + 1)) {
      if (entry.type !== 'sent') continue;
      lastDrawnId = entry.id;
      const token = scene.drawMessage(entry, moment.wide);
      const tokens = tokensByKind.get(entry.kind) ?? new Map<string, Token | null>();
      tokensByKind.set(entry.kind, tokens.set(token ? formatToken(token) : 'hidden', token));
    }
    return moment;
  }

  const frames = [draw(false).frame];
  let nextFrameIndex = 0;
  function runUntil(untilUs: Micros): void {
    while ((simulation.nextAt() ?? Number.POSITIVE_INFINITY) <= untilUs && simulation.next()) {
      if (simulation.index < nextFrameIndex) continue;
      nextFrameIndex = Math.floor(simulation.index * growth);
      frames.push(draw(false).frame);
    }
  }
  for (const { at, command } of commands) {
    runUntil(at);
    simulation.apply(command, at);
  }
  runUntil(scenario.stop.atUs);
  const { frame: end, shown } = draw(true);
  const runHash = hash([frames, end, [...tokensByKind.values()].map((tokens) => [...tokens])]);
  return { frames, end, tokensByKind, runHash, shown };
}
