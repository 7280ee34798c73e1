/** Lists the tries that audits and oracles sweep: single faults, their spans, and samples of pairs. */

import { groups, range, sort } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { runToEnd } from '#/engine/runs/finished-run';
import { getFaultDefaults, listLinksToIsolate, MAX_DELAY_FACTOR } from '#/engine/scenario/faults';
import type { Micros } from '#/engine/sim';
import { draw, Purpose, scaleToRange } from '#/engine/sim/rng';
import type { LiveSystem } from '../schema/live-system';
import type { LivePuzzle } from '../schema/puzzle';
import { canEnd, getSpan, getSpanFrom, getStartUs, hasFixedDuration, placeFaults } from './fault-spans';
import { listMarkedTimes } from './lane-diagram';
import { findSlider, judgeTry, parseTry, readTryDiagram, setUpTry } from './live';
import {
  addMoves,
  type FaultSpan,
  getLiveMoveId,
  isLasting,
  type LastingFault,
  type LiveMove,
  removeMoves,
  type ToolFaultType,
} from './live-moves';

/** Multiples of the scenario's suggested delay, across the range of its slider. */
const DELAY_FACTORS = [0.1, 0.3, 0.6, 1, 2, MAX_DELAY_FACTOR];
/** How late one message is, as shares of the axis: behind its neighbours, behind a retry, and behind everything. */
const LATE_SHARES = [0.15, 0.4, 1];
/** How many tries with a late message a sample has for each of its other tries, at most. */
const LATE_TRIES_RATIO = 1 / 3;
const MAX_SLIDER_VALUES = 20;
const PAIRS = 150;
/** Evenly spaced times that are tried beside the marked ones. */
const SAMPLED_TIMES = 5;
/** How many tries with spans a sample has, and how many pairs. Under load, a run costs ten times as much. */
const SPAN_SAMPLE = { plain: 300, load: 50 };

export type Try = readonly LiveMove[];

/** `sample` is what `npm run lesson` and the slow tests try, and `all` what the long tests do. */
export type Sweep = 'sample' | 'all';

const pick = (tries: readonly Try[], seed: number, turn: number) =>
  tries[scaleToRange(draw(seed, Purpose.choose, 0, turn), tries.length)] as Try;

export function removeRepeats(tries: readonly Try[]): readonly Try[] {
  const withFaults = tries.filter((moves) => moves.some(({ type }) => type !== 'moment'));
  return [...new Map(withFaults.map((moves) => [moves.map(getLiveMoveId).sort().join(), moves])).values()];
}

/** Lists the messages that the stage draws one by one, with the times at which they are sent. */
function listDrawnMessages({ scenario }: LiveSystem, module: ProtocolModule, getRun: () => FinishedRun) {
  const scene = getScene(scenario, module);
  if (scene.sampleEvery) return [];
  const run = getRun();
  const context = { params: run.view.params, getName: (id: string) => id, history: run };
  return run.trace
    .filter((entry) => entry.type === 'sent')
    .filter((sent) => scene.drawMessage(sent, context))
    .map(({ at, from, to, kind, nth }) => ({ at, message: { from, to, kind, nth } }));
}

/**
 * Lists tries that add one late message to `base`, if the system has lanes. Those of the first message of each kind
 * on each link come first, so that a shortened list loses repeats first.
 */
export function addLateMessages(system: LiveSystem, module: ProtocolModule, base: Try): Try[] {
  if (!system.timeline) return [];
  const [startUs, { untilUs }] = [getStartUs(system.scenario), system.timeline];
  const messages = listDrawnMessages(system, module, () => judgeTry(system, module, base).run)
    .filter(({ at }) => startUs <= at && at < untilUs)
    .map(({ message }) => message);
  const ranked = groups(messages, ({ kind, from, to }) => `${kind} ${from} ${to}`).flatMap(([, alike]) =>
    alike.map((message, rank) => ({ message, rank })),
  );
  const delaysUs = LATE_SHARES.map((share) => 1000 * Math.floor((share * (untilUs - startUs)) / 1000));
  return sort(ranked, ({ rank }) => rank).flatMap(({ message }) =>
    delaysUs.map(
      (delayUs): Try => [
        { type: 'late', message, delayUs },
        ...removeMoves(base, [{ type: 'drop', message }]),
      ],
    ),
  );
}

/** Returns one list of tries with a late message for each of `bases`. A sample shortens them in proportion to `others`. */
function listLateTries(
  system: LiveSystem,
  module: ProtocolModule,
  bases: readonly Try[],
  others: SweptTries,
  sweep: Sweep,
): Try[][] {
  const count =
    sweep === 'all' ? Infinity : Math.floor((LATE_TRIES_RATIO * others.all.length) / bases.length);
  return bases.map((base) => addLateMessages(system, module, base).slice(0, count));
}

export function listSliderMoves(system: LiveSystem): LiveMove[] {
  const slider = findSlider(system);
  if (!slider) return [];
  const { min, max, step, start } = slider;
  const stride = step * Math.ceil((max - min) / step / MAX_SLIDER_VALUES);
  return [...range(min, max, stride), max]
    .map((value) => Number(value.toFixed(6)))
    .filter((value) => value !== start)
    .map((value) => ({ type: 'slider', value }));
}

/** Lists what one gesture can do. */
function listGestures(system: LiveSystem, module: ProtocolModule, delayFactors = DELAY_FACTORS): Try[] {
  const { scenario, action } = system;
  const links = scenario.links.map(({ between: [a, b] }) => ({ a, b }));
  const linkGroups = [
    ...links.map((link) => [link]),
    ...scenario.nodes.map(({ id }) => listLinksToIsolate(scenario, module.clientRole, id, links)),
  ];
  const delaysUs = delayFactors.map(
    (factor) => 1000 * Math.ceil((factor * getFaultDefaults(scenario).delayUs) / 1000),
  );
  const faults: Record<ToolFaultType, Try[]> = {
    crash: scenario.nodes.map(({ id }) => [{ type: 'crash', node: id }]),
    cut: linkGroups.map((group) => group.map((link) => ({ type: 'cut', ...link }))),
    drop: listDrawnMessages(system, module, () => runToEnd(scenario, module, system.variant)).map(
      ({ message }) => [{ type: 'drop', message }],
    ),
    lose: links.map((link) => [{ type: 'lose', ...link }]),
    delay: delaysUs.flatMap((delayUs) =>
      linkGroups.map((group): Try => group.map((link) => ({ type: 'delay', ...link, delayUs }))),
    ),
  };
  return [
    ...(action ? [[{ type: 'action' } as const]] : []),
    ...Object.values(faults).flat(),
    ...listSliderMoves(system).map((move) => [move]),
  ];
}

/** Returns the time until which the system has something to do, which is about where its axis ends. */
function findActiveUntil(system: LiveSystem, module: ProtocolModule, solution: Try): Micros {
  if (system.timeline) return system.timeline.untilUs;
  const { scenario, variant, commands } = setUpTry(system, module, solution);
  const lastUs = runToEnd(scenario, module, variant, commands).history.at(-1)?.at ?? 0;
  return lastUs > getStartUs(scenario) && !module.meter ? lastUs : scenario.stop.atUs;
}

/** Lists the marked moments of the healthy run and of the solution, and evenly spaced times, in order. */
function listEdgeTimes(system: LiveSystem, module: ProtocolModule, solution: Try): readonly Micros[] {
  const { moments = [] } = system;
  const [startUs, untilUs] = [getStartUs(system.scenario), findActiveUntil(system, module, solution)];
  const marked = [[], solution].flatMap((moves) => {
    const diagram = readTryDiagram(system, module, moves);
    return diagram ? listMarkedTimes(diagram) : [];
  });
  const sampled = range(SAMPLED_TIMES + 1).map(
    (i) => startUs + Math.round((i * (untilUs - startUs)) / SAMPLED_TIMES),
  );
  return [...new Set([...sampled, ...marked, ...moments.map(({ atUs }) => atUs)])]
    .filter((atUs) => startUs <= atUs && atUs <= untilUs)
    .sort((a, b) => a - b);
}

function listSpans(system: LiveSystem, fault: LastingFault, times: readonly Micros[]): FaultSpan[] {
  if (hasFixedDuration(system) || !canEnd(system, fault))
    return times.map((fromUs) => getSpanFrom(system, fault, fromUs));
  return times.flatMap((fromUs, i) => [null, ...times.slice(i + 1)].map((toUs) => ({ fromUs, toUs })));
}

/**
 * Lists each lasting fault, and the solution's, with each span between two edge times.
 * @returns `repairs` has those that begin by default and end last, as when the learner watches a run and then repairs it.
 */
function listSingleSpans(system: LiveSystem, module: ProtocolModule, solution: Try) {
  const times = listEdgeTimes(system, module, solution);
  const gestures = removeRepeats([solution, ...listGestures(system, module, [1, MAX_DELAY_FACTOR])]);
  const tries = gestures.flatMap((moves) => {
    const faults = moves.filter(isLasting);
    const [first] = faults;
    if (!first) return [];
    const { fromUs } = getSpan(system, moves, first);
    return listSpans(system, first, times).map((span) => ({
      moves: placeFaults(system, moves, faults, span),
      isRepair: span.fromUs === fromUs && span.toUs === times.at(-1),
    }));
  });
  return {
    all: tries.map(({ moves }) => moves),
    repairs: tries.filter(({ isRepair }) => isRepair).map(({ moves }) => moves),
  };
}

export interface SweptTries {
  readonly all: readonly Try[];
  /** The members of `all` that a learner meets first: single faults with the default span, and their plain repairs. */
  readonly basic: ReadonlySet<Try>;
}

/** Lists tries with moved and repaired faults: singles, and a sample of pairs. */
export function listSpanTries(
  system: LiveSystem,
  module: ProtocolModule,
  solution: Try,
  sweep: Sweep,
): SweptTries {
  const { all, repairs } = listSingleSpans(system, module, solution);
  const count = module.meter ? SPAN_SAMPLE.load : SPAN_SAMPLE.plain;
  const singles = sweep === 'all' ? all : range(count).map((seed) => pick(all, seed, 2));
  const partners = [all, listGestures(system, module)];
  const pairs = range(sweep === 'all' ? 3 * count : count / 2).map((seed) =>
    addMoves(pick(all, seed, 3), pick(partners[seed % 2] as Try[], seed, 4)),
  );
  return { all: [...repairs, ...singles, ...pairs], basic: new Set(repairs) };
}

/** Lists the solution, each gesture at each moment, and a sample of pairs, each also without one of its faults. */
function listDefaultTries(system: LiveSystem, module: ProtocolModule, solution: Try): SweptTries {
  const gestures = listGestures(system, module);
  const laterMoments = (system.moments ?? []).slice(1).map(({ id }): Try => [{ type: 'moment', id }]);
  const singles = gestures.flatMap((moves) => [moves, ...laterMoments.map((at) => [...moves, ...at])]);
  const pairs = range(PAIRS).map((seed) => addMoves(pick(singles, seed, 0), pick(gestures, seed, 1)));
  const all = [
    solution,
    ...singles,
    // A learner often leaves a failed fault in place, and then finds the right one.
    ...gestures.map((moves) => addMoves(moves, solution)),
    ...pairs,
    ...pairs.map((moves) => removeMoves(moves, moves.slice(0, 1))),
  ];
  return { all, basic: new Set(gestures) };
}

function combine(parts: readonly SweptTries[]): SweptTries {
  const getKey = (moves: Try) => moves.map(getLiveMoveId).sort().join();
  const basicKeys = new Set(parts.flatMap(({ basic }) => [...basic].map(getKey)));
  const all = removeRepeats(parts.flatMap((part) => part.all));
  return { all, basic: new Set(all.filter((moves) => basicKeys.has(getKey(moves)))) };
}

/** Lists the tries of a puzzle's audit: with and without spans, and with a late message, alone and in the solution. */
export function listAuditedTries(
  puzzle: LivePuzzle,
  module: ProtocolModule,
  sweep: Sweep = 'sample',
): SweptTries {
  const solution = parseTry(puzzle, module, puzzle.solution) ?? [];
  const others = combine([
    listDefaultTries(puzzle, module, solution),
    listSpanTries(puzzle, module, solution, sweep),
  ]);
  const [alone = [], inSolution = []] = listLateTries(puzzle, module, [[], solution], others, sweep);
  return combine([others, { all: [...alone, ...inSolution], basic: new Set(alone) }]);
}
