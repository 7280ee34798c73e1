/** Sweeps the faults and the slider of a Live puzzle, and groups the tries by what the learner reads. */

import { range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import { runToEnd } from '#/engine/runs/finished-run';
import { getFaultDefaults, listLinksToIsolate, MAX_DELAY_FACTOR } from '#/engine/scenario/faults';
import { draw, Purpose, scaleToRange } from '#/engine/sim/rng';
import type { LivePuzzle } from '../schema/puzzle';
import type { CasePlays } from './audit-break';
import { validateCoverage } from './case-coverage';
import { findSlider, getLiveResult, judgeTry, parseTry } from './live';
import { addMoves, type Fault, getLiveMoveId, type LiveMove, removeMoves } from './live-moves';
import type { LoadedPuzzle } from './solution';

/** Multiples of the scenario's suggested delay, from a slight pull to a full one. */
const DELAY_FACTORS = [0.1, 0.3, 0.6, 1, 2, MAX_DELAY_FACTOR];
const MAX_SLIDER_VALUES = 20;
const PAIRS = 150;
/** For each sentence, in the golden file. */
const MAX_LISTED_TRIES = 14;
/** Three lines on a phone, after the verdict. */
const MAX_RESULT_LENGTH = 140;

/** Joins the tries that give one sentence, in `CasePlays`. */
export const TRY_SEPARATOR = ' | ';

type Try = readonly LiveMove[];

function listDrops({ scenario, variant }: LivePuzzle, module: ProtocolModule): Fault[] {
  const scene = getScene(scenario, module);
  if (scene.sampleEvery) return [];
  const run = runToEnd(scenario, module, variant);
  const context = { params: run.view.params, getName: (id: string) => id, history: run };
  return run.trace
    .filter((entry) => entry.type === 'sent')
    .filter((sent) => scene.drawMessage(sent, context))
    .map(({ from, to, kind, nth }) => ({ type: 'drop', message: { from, to, kind, nth } }));
}

function listSliderMoves(puzzle: LivePuzzle): LiveMove[] {
  const slider = findSlider(puzzle);
  if (!slider) return [];
  const { min, max, step, start } = slider;
  const stride = step * Math.ceil((max - min) / step / MAX_SLIDER_VALUES);
  return [...range(min, max, stride), max]
    .map((value) => Number(value.toFixed(6)))
    .filter((value) => value !== start)
    .map((value) => ({ type: 'slider', value }));
}

/** Lists what one gesture can do. */
function listGestures(puzzle: LivePuzzle, module: ProtocolModule): Try[] {
  const { scenario, action } = puzzle;
  const links = scenario.links.map(({ between: [a, b] }) => ({ a, b }));
  const linkGroups = [
    ...links.map((link) => [link]),
    ...scenario.nodes.map(({ id }) => listLinksToIsolate(scenario, module.clientRole, id, links)),
  ];
  const delaysUs = DELAY_FACTORS.map(
    (factor) => 1000 * Math.ceil((factor * getFaultDefaults(scenario).delayUs) / 1000),
  );
  return [
    ...(action ? [[{ type: 'action' } as const]] : []),
    ...scenario.nodes.map(({ id }): Try => [{ type: 'crash', node: id }]),
    ...linkGroups.map((group): Try => group.map((link) => ({ type: 'cut', ...link }))),
    ...listDrops(puzzle, module).map((drop) => [drop]),
    ...links.map((link): Try => [{ type: 'lose', ...link }]),
    ...delaysUs.flatMap((delayUs) =>
      linkGroups.map((group): Try => group.map((link) => ({ type: 'delay', ...link, delayUs }))),
    ),
    ...listSliderMoves(puzzle).map((move) => [move]),
  ];
}

/** Lists the solution, each gesture at each moment, and a sample of pairs, each also with one fault repaired. */
export function listAuditedTries(puzzle: LivePuzzle, module: ProtocolModule): readonly Try[] {
  const gestures = listGestures(puzzle, module);
  const laterMoments = (puzzle.moments ?? []).slice(1).map(({ id }): Try => [{ type: 'moment', id }]);
  const singles = gestures.flatMap((moves) => [moves, ...laterMoments.map((at) => [...moves, ...at])]);
  const solution = parseTry(puzzle, puzzle.solution) ?? [];
  const pick = (tries: readonly Try[], seed: number, turn: number) =>
    tries[scaleToRange(draw(seed, Purpose.choose, 0, turn), tries.length)] as Try;
  const pairs = range(PAIRS).map((seed) => addMoves(pick(singles, seed, 0), pick(gestures, seed, 1)));
  const all = [
    solution,
    ...singles,
    // A learner often leaves a failed fault in place, and then finds the right one.
    ...gestures.map((moves) => addMoves(moves, solution)),
    ...pairs,
    ...pairs.map((moves) => removeMoves(moves, moves.slice(0, 1))),
  ].filter((moves) => moves.some(({ type }) => type !== 'moment'));
  return [...new Map(all.map((moves) => [moves.map(getLiveMoveId).sort().join(), moves])).values()];
}

export interface LiveAudit {
  /** What to change. */
  readonly problems: readonly string[];
  readonly tries: number;
  readonly wins: number;
  /** The first tries that give each sentence, whatever its numbers. */
  readonly plays: CasePlays;
}

export function auditLive({ puzzle, module }: LoadedPuzzle<LivePuzzle>): LiveAudit {
  const { explanations, misses, outcomes = [] } = puzzle;
  const problems = new Map<string, string>();
  const groups = new Map<string, string[]>();
  const shown = new Set<unknown>();
  const tries = listAuditedTries(puzzle, module);
  let wins = 0;
  for (const moves of tries) {
    const name = moves.map(getLiveMoveId).join(', ');
    const report = (problem: string) =>
      problems.set(problem, problems.get(problem) ?? `${problem} For example: ${name}.`);
    const judge = judgeTry(puzzle, module, moves);
    const { isWon, outcome, reason } = getLiveResult(puzzle, judge);
    const found = judge.findCase(isWon ? explanations : misses);
    shown.add(found).add(judge.findCase(outcomes));
    const sentence = `${outcome.text} ${reason}`;
    const wording = `${isWon ? 'win' : 'miss'}: ${sentence.replace(/(?<![$\d])\d+([,.]\d+)*/g, '#')}`;
    groups.set(wording, [...(groups.get(wording) ?? []), name]);
    if (isWon) wins++;
    if (isWon && !found) report('Add a case to explanations: none fits some wins.');
    if (sentence.length > MAX_RESULT_LENGTH)
      report(`Shorten “${wording}” to ${MAX_RESULT_LENGTH} characters.`);
    if (outcome.status === 'ok' && judge.getResult().status === 'violated')
      report(`The outcome “${outcome.text}” has the status ok, although a safety property is violated.`);
  }
  return {
    problems: [
      ...problems.values(),
      ...(wins === tries.length ? ['Every fault wins. Choose a goal that needs the idea.'] : []),
      ...validateCoverage([...explanations, ...misses, ...outcomes], shown),
    ],
    tries: tries.length,
    wins,
    plays: Object.fromEntries(
      [...groups].map(([wording, names]) => [wording, names.slice(0, MAX_LISTED_TRIES).join(TRY_SEPARATOR)]),
    ),
  };
}
