/** The searches that tell whether a Break is a good puzzle. They are too slow for every build. */

import { draw, Purpose, scaleToRange } from '#/engine/sim/rng';
import type { BreakPuzzle, Case } from '../schema/puzzle';
import {
  createBreakSearch,
  isLossDue,
  listDeadEndCases,
  MAX_BREAK_STATES,
  MOVES_AFTER_LOSS,
  meetsGoals,
  startBreak,
} from './break';
import { validateCoverage } from './case-coverage';
import { MAX_OFFLINE_STATES } from './compute-solution';
import { describeOutcome, getToken } from './describe-play';
import { CASE_FIELDS, type CaseField, explorePlays } from './explore-plays';
import type { NetworkMove } from './manual-network';
import { getBreakOutcome } from './outcome';
import type { Play } from './play';
import type { LoadedPuzzle } from './solution';
import { explore, getPath, type SearchNode, type SearchResult, solve } from './solver';

const RANDOM_PLAYS = 400;
const MAX_BLIND_MOVES = 40;
/** The number of wins, of dead ends and of other positions whose texts are checked. */
const SAMPLE_SIZE = 150;
/** Three lines on a phone. */
const MAX_OUTCOME_LENGTH = 150;

type Edge = { readonly from: SearchNode; readonly move: string; readonly to: SearchNode };
type Strategy = (moves: readonly NetworkMove[], turn: number) => NetworkMove | undefined;

const findWait: Strategy = (moves) => moves.find(({ type }) => type === 'wait');
const isDelivery = ({ type }: NetworkMove) => type === 'deliver';

const chooseAtRandom =
  (seed: number): Strategy =>
  (moves, turn) =>
    moves[scaleToRange(draw(seed, Purpose.choose, 0, turn), moves.length)];

const BLIND_STRATEGIES: Readonly<Record<string, Strategy>> = {
  'Only waiting': findWait,
  'Waiting first': (moves, turn) => findWait(moves, turn) ?? moves.find(isDelivery),
  'Oldest first': (moves, turn) => moves.find(isDelivery) ?? findWait(moves, turn),
  'Newest first': (moves, turn) => moves.findLast(isDelivery) ?? findWait(moves, turn),
};

function playBlindly(puzzle: BreakPuzzle, { network, position: start }: Play, strategy: Strategy) {
  let position = start;
  let piles = 0;
  for (let turn = 0; turn < MAX_BLIND_MOVES; turn++) {
    const moves = network.listMoves(position);
    piles = Math.max(piles, moves.filter(isDelivery).length);
    const move = strategy(moves, turn);
    if (!move) break;
    position = network.play(position, move);
    if (meetsGoals(puzzle, network.createJudge(position))) return { isWon: true, piles };
  }
  return { isWon: false, piles };
}

/** Returns all moves, those that win, and those that lose the last win. Null if there are too many positions. */
function mapPositions(puzzle: BreakPuzzle, start: Play) {
  const sources = new Map<SearchNode, SearchNode[]>();
  const all: Edge[] = [];
  for (const { from, move, to, isNew } of explore(createBreakSearch(puzzle, start))) {
    if (isNew) sources.set(to, []);
    if (sources.size > MAX_BREAK_STATES) return null;
    if (!from) continue;
    sources.get(to)?.push(from);
    all.push({ from, move, to });
  }
  const wins = all.filter(({ to }) => to.isWon);
  const winnable = new Set(wins.map(({ to }) => to));
  for (const node of winnable) for (const source of sources.get(node) ?? []) winnable.add(source);
  const deadEnds = all.filter(({ from, to }) => winnable.has(from) && !winnable.has(to));
  return { states: sources.size, all, wins, deadEnds, winnable };
}

/** Takes half of a sample from near the start, where learners are, and spreads the rest evenly. */
function takeSample(edges: readonly Edge[]): readonly Edge[] {
  const half = SAMPLE_SIZE / 2;
  return edges.filter((_, i) => i < half || i % Math.ceil(edges.length / half) === 0);
}

/** One play for each case that the audit has reached, by `getCaseKey`. Its moves are joined by ", ". */
export type CasePlays = Readonly<Record<string, string>>;

export const getCaseKey = (field: CaseField, index: number): string => `${field}[${index}]`;

/** Finds a play that shows each case: the first of the samples, or else the shortest of all. */
function auditCoverage(puzzle: BreakPuzzle, start: Play, samples: Record<CaseField, readonly Play[]>) {
  const getCases = (field: CaseField): readonly Case[] => puzzle[field] ?? [];
  const cases = CASE_FIELDS.flatMap(getCases);
  const shown = new Set<Case>();
  const plays: Record<string, string> = {};
  function addPlay(field: CaseField, play: Play): void {
    const candidates = field === 'deadEnds' ? listDeadEndCases(puzzle, play) : getCases(field);
    const found = play.createJudge().findCase(candidates);
    if (!found) return;
    shown.add(found);
    plays[getCaseKey(field, getCases(field).indexOf(found))] ??= play.moveIds.join(', ');
  }

  for (const field of CASE_FIELDS) for (const play of samples[field]) addPlay(field, play);
  const isComplete = () => cases.every((item) => shown.has(item));
  for (const [field, play] of isComplete() ? [] : explorePlays(puzzle, start)) {
    addPlay(field, play);
    if (isComplete()) break;
  }
  return { plays, problems: validateCoverage(cases, shown) };
}

type PositionMap = NonNullable<ReturnType<typeof mapPositions>>;

/** Returns the share of random clickers, from 0 to 1, who win within 40 clicks. Each starts over after a loss. */
function measureRandomClicks({ all, winnable }: PositionMap): number {
  const successors = new Map<SearchNode, SearchNode[]>();
  for (const { from, to } of all) successors.set(from, [...(successors.get(from) ?? []), to]);
  const root = all[0]?.from;
  if (!root) return 1;
  const wins = Array.from({ length: RANDOM_PLAYS }).filter((_, seed) => {
    let [node, lostMoves] = [root, 0];
    for (let click = 0; click < MAX_BLIND_MOVES && !node.isWon; click++) {
      const options = successors.get(node) ?? [];
      const next = options[scaleToRange(draw(seed, Purpose.choose, 0, click), options.length)];
      const isLost = lostMoves > MOVES_AFTER_LOSS;
      [node, lostMoves] = next && !isLost ? [next, winnable.has(next) ? 0 : lostMoves + 1] : [root, 0];
    }
    return node.isWon;
  });
  return wins.length / RANDOM_PLAYS;
}

export interface BreakAudit {
  /** See `measureRandomClicks`. Null if there are too many positions. */
  readonly randomClickRate: number | null;
  /** What to change. */
  readonly problems: readonly string[];
  readonly states: number;
  readonly fix: SearchResult | null;
  /** The sampled plays for each explanation, dead end and outcome, shortest first, so that an author can check the text. */
  readonly examples: ReadonlyMap<string, readonly Play[]>;
  readonly plays: CasePlays;
}

/** Plays on at random from a dead end, until the panel would announce the loss. */
function playOut(puzzle: BreakPuzzle, play: Play, keptMoves: number, seed: number): Play {
  if (isLossDue(puzzle, play, keptMoves)) return play;
  const moves = play.network.listMoves(play.position);
  return playOut(
    puzzle,
    play.after(chooseAtRandom(seed)(moves, play.moves.length) as NetworkMove),
    keptMoves,
    seed,
  );
}

/** Checks that a sample of the positions can be drawn and explained, and that some play shows each text. */
function auditTexts(puzzle: BreakPuzzle, start: Play, map: PositionMap) {
  const problems = new Map<string, string>();
  const examples = new Map<string, Play[]>();
  const replay = (edges: readonly Edge[]) =>
    takeSample(edges).map(({ from, move }) => start.replay([...getPath(from), move]));
  const report = (problem: string, play: Play) => {
    if (!problems.has(problem)) problems.set(problem, `${problem} For example: ${play.moveIds.join(', ')}.`);
  };
  const groups = [
    ['explanations', map.wins],
    ['deadEnds', map.deadEnds],
  ] as const;
  for (const [field, edges] of groups) {
    for (const play of replay(edges)) {
      const text = play.createJudge().findText(puzzle[field]);
      if (text === null) report(`Add a case to ${field}: none fits some plays.`, play);
      else examples.set(text, [...(examples.get(text) ?? []), play]);
    }
  }
  const losses = replay(map.deadEnds).flatMap((play, i) =>
    [0, 1].map((k) => playOut(puzzle, play, play.moves.length - 1, 2 * i + k)),
  );
  for (const play of [...replay(map.wins), ...losses]) {
    const { text, status } = getBreakOutcome(puzzle, play);
    const key = `Outcome when ${losses.includes(play) ? 'lost' : 'won'}, ${status}: ${text}`;
    examples.set(key, [...(examples.get(key) ?? []), play]);
    if (status === 'ok' && play.createJudge().getResult().status === 'violated')
      report(`The outcome “${text}” has the status ok, although a safety property is violated.`, play);
  }
  for (const play of replay(map.all)) {
    const outcome = describeOutcome(play);
    if (!outcome) report('Let the scene’s describeEvent say what each delivery does.', play);
    if (outcome.length > MAX_OUTCOME_LENGTH)
      report(`Shorten the scene’s sentences to ${MAX_OUTCOME_LENGTH} characters per move.`, play);
    for (const { sent } of play.position.waiting)
      if (!getToken(play, sent)) report(`The scene hides “${sent.kind}”. Draw it, or don’t hold it.`, play);
  }
  const wins = replay(map.wins);
  const oldTricks = puzzle.oldTrick ? [start.replayPossible(puzzle.oldTrick.moves)] : [];
  const coverage = auditCoverage(puzzle, start, {
    explanations: wins,
    deadEnds: replay(map.deadEnds),
    outcomes: [...wins, ...losses, ...oldTricks],
  });
  return { problems: [...problems.values(), ...coverage.problems], examples, plays: coverage.plays };
}

export function auditBreak({ puzzle, module }: LoadedPuzzle<BreakPuzzle>): BreakAudit {
  const start = startBreak(puzzle, module);
  const map = mapPositions(puzzle, start);
  const texts = map && auditTexts(puzzle, start, map);
  const problems = texts?.problems ?? [
    `There are more than ${MAX_BREAK_STATES} positions, so dead ends would go unnoticed. Hold fewer kinds, or lower untilUs.`,
  ];
  for (const [name, strategy] of Object.entries(BLIND_STRATEGIES)) {
    if (!puzzle.isTutorial && playBlindly(puzzle, start, strategy).isWon)
      problems.push(`${name} wins without thought. Add a goal that it misses.`);
  }
  let fix: SearchResult | null = null;
  if (puzzle.fix) {
    const { variant, maxMoves } = puzzle.fix;
    fix = solve(createBreakSearch(puzzle, startBreak(puzzle, module, variant)), MAX_OFFLINE_STATES, maxMoves);
    if (fix.outcome === 'win') problems.push(`The fix doesn’t stop this win: ${fix.moves.join(', ')}.`);
    if (fix.outcome === 'unfinished' && fix.searchedMoves !== maxMoves)
      problems.push(
        `The search with the fix is unfinished. Set fix.maxMoves to at most ${fix.searchedMoves}.`,
      );
  }
  return {
    problems,
    randomClickRate: map && measureRandomClicks(map),
    states: map?.states ?? MAX_BREAK_STATES,
    fix,
    examples: texts?.examples ?? new Map(),
    plays: texts?.plays ?? {},
  };
}

/** Returns the share of random plays that win, from 0 to 1, and the most piles that any of them has at one time. */
export function measureRandomPlay({ puzzle, module }: LoadedPuzzle<BreakPuzzle>) {
  const start = startBreak(puzzle, module);
  const randomPlays = Array.from({ length: RANDOM_PLAYS }, (_, seed) =>
    playBlindly(puzzle, start, chooseAtRandom(seed)),
  );
  return {
    randomWinRate: randomPlays.filter(({ isWon }) => isWon).length / RANDOM_PLAYS,
    maxPiles: Math.max(...randomPlays.map(({ piles }) => piles)),
  };
}
