/** Judges the swept tries of a Live puzzle, and groups them by what the learner reads. */

import { range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import type { LiveSystem } from '../schema/live-system';
import type { Case, HarderGoal, LivePuzzle } from '../schema/puzzle';
import type { CasePlays } from './audit-break';
import { validateCoverage } from './case-coverage';
import { type GoalPuzzle, toGoalPuzzle } from './harder-goal';
import type { Judge } from './judge';
import { findKeyMoment } from './key-moment';
import { listBlindTries, listDragPoints, listGoalTries } from './list-goal-tries';
import { listAuditedTries, type Sweep, type SweptTries, type Try } from './list-tries';
import {
  findSlider,
  getLiveResult,
  judgeTry,
  type LiveResult,
  parseTry,
  setUpTry,
  withSliderValue,
} from './live';
import { getLiveMoveId } from './live-moves';
import type { LoadedPuzzle } from './solution';

/** For each sentence, in the golden file. */
const MAX_LISTED_TRIES = 3;
/** The headline and three lines on a phone. */
const MAX_RESULT_LENGTH = 140;

/** In CSS pixels: the axis on a phone that is 390 wide, and the least of it on which a handle must win. */
const PHONE_AXIS_WIDTH = 270;
const MIN_WINDOW_WIDTH = 24;
/** To how many places a sample drags each drag point of a harder goal. */
const GOAL_STEPS = { plain: 40, load: 16 };

/** Joins the tries that give one sentence, in `CasePlays`. */
export const TRY_SEPARATOR = ' | ';
/** Starts the keys of a harder goal's tries, in `CasePlays`. */
export const HARDER_GOAL_PREFIX = 'harder goal: ';

/** False for the keys of a harder goal's tries. */
export const isMainPlay = (key: string): boolean => /^(win|miss): /.test(key);

export interface LiveAudit {
  /** What to change. */
  readonly problems: readonly string[];
  readonly tries: number;
  readonly wins: number;
  /** How many tries get no reason. */
  readonly unexplained: number;
  /** The first tries that give each sentence, whatever its numbers. Recorded tries come first. */
  readonly plays: CasePlays;
}

/** Sees each judged try, so that other checks needn't simulate it again. */
type TryListener = (moves: Try, judge: Judge) => void;

interface AuditSubject {
  readonly system: LivePuzzle;
  readonly module: ProtocolModule;
  readonly tries: SweptTries;
  /** The author's texts, each of which some try must show. */
  readonly cases: readonly Case[];
  /** Returns what to change, and false for each check that passes. */
  validate(result: LiveResult, judge: Judge): readonly (string | false)[];
}

const maskNumbers = (text: string) => text.replace(/(?<![$\d])\d+([,.]\d+)*/g, '#');

const validateLength = (text: string, maxLength: number) =>
  text.length > maxLength && `Shorten “${maskNumbers(text)}” to ${maxLength} characters.`;

/**
 * Puts the recorded tries that are still on offer before the swept ones. Any new tool changes the sweep's
 * random sample, which would otherwise replace unrelated tries in the golden file.
 */
function prependRecorded(
  system: LiveSystem,
  module: ProtocolModule,
  swept: SweptTries,
  recorded: CasePlays,
): SweptTries {
  const getName = (moves: Try) => moves.map(getLiveMoveId).join(', ');
  const names = Object.entries(recorded).flatMap(([key, tries]) =>
    isMainPlay(key) ? tries.split(TRY_SEPARATOR) : [],
  );
  // `basic` holds the swept tries by identity.
  const sweptByName = new Map(swept.all.map((moves) => [getName(moves), moves]));
  const first = names
    .map((name) => sweptByName.get(name) ?? parseTry(system, module, name.split(', ')))
    .filter((moves) => moves !== null);
  return { ...swept, all: [...first, ...swept.all.filter((moves) => !names.includes(getName(moves)))] };
}

function audit(subject: AuditSubject, sweep: Sweep, onTry?: TryListener): LiveAudit {
  const { system, module, tries, cases } = subject;
  const problems = new Map<string, string>();
  const groups = new Map<string, string[]>();
  const shown = new Set<unknown>();
  let [wins, unexplained] = [0, 0];
  for (const moves of tries.all) {
    const name = moves.map(getLiveMoveId).join(', ');
    const judge = judgeTry(system, module, moves);
    onTry?.(moves, judge);
    const result = getLiveResult(system, judge);
    const { isWon, outcome, caseReason: reason, source } = result;
    for (const item of [source, judge.findCase(system.outcomes ?? [])]) shown.add(item);
    const wording = `${isWon ? 'win' : 'miss'}: ${maskNumbers(`${outcome.text} ${reason}`)}`;
    groups.set(wording, [...(groups.get(wording) ?? []), name]);
    if (isWon) wins++;
    if (!reason) unexplained++;
    const found = [
      ...subject.validate(result, judge),
      // The first try with a sentence is the one that the golden file shows.
      source?.keyMoment &&
        (groups.get(wording)?.length === 1 || (isWon && tries.basic.has(moves))) &&
        !findKeyMoment(source.keyMoment, setUpTry(system, module, moves), judge) &&
        `The key moment “${source.keyMoment.text}” is missing from a run, or its conditions fail there.`,
      !reason && tries.basic.has(moves) && `Add a reason for “${outcome.text}”.`,
    ];
    for (const problem of found)
      if (problem && !problems.has(problem)) problems.set(problem, `${problem} For example: ${name}.`);
  }
  return {
    problems: [
      ...problems.values(),
      ...(wins === tries.all.length ? ['Every fault wins. Choose a goal that needs the idea.'] : []),
      // `unreached` is about the sample, which is what the golden file pins.
      ...(sweep === 'sample' ? validateCoverage(cases, shown) : []),
    ],
    tries: tries.all.length,
    wins,
    unexplained,
    plays: Object.fromEntries(
      [...groups].map(([wording, names]) => [wording, names.slice(0, MAX_LISTED_TRIES).join(TRY_SEPARATOR)]),
    ),
  };
}

const validateOutcome = ({ outcome, caseReason }: LiveResult, judge: Judge) => [
  validateLength(`${outcome.text} ${caseReason}`, MAX_RESULT_LENGTH),
  outcome.status === 'ok' &&
    judge.getResult().status === 'violated' &&
    `The outcome “${outcome.text}” has the status ok, although a safety property is violated.`,
];

const auditFirstGoal = (
  { puzzle, module }: LoadedPuzzle<LivePuzzle>,
  sweep: Sweep,
  recorded: CasePlays,
  onTry?: TryListener,
): LiveAudit =>
  audit(
    {
      system: puzzle,
      module,
      tries: prependRecorded(puzzle, module, listAuditedTries(puzzle, module, sweep), recorded),
      cases: [...puzzle.explanations, ...puzzle.misses, ...(puzzle.outcomes ?? [])],
      validate: (result, judge) => [
        result.isWon && !result.source && 'Add a case to explanations: none fits some wins.',
        ...validateOutcome(result, judge),
      ],
    },
    sweep,
    onTry,
  );

/** Returns across how many pixels a handle wins, up to `MIN_WINDOW_WIDTH`. `moveBy` is null where it can't go. */
function measureRange(moveBy: (pixels: number) => Try | null, wins: (moves: Try) => boolean): number {
  function measure(direction: number, maxPixels: number): number {
    for (let pixels = 1; pixels <= maxPixels; pixels++) {
      const moves = moveBy(direction * pixels);
      if (!moves || !wins(moves)) return pixels - 1;
    }
    return maxPixels;
  }
  const left = measure(-1, MIN_WINDOW_WIDTH);
  return left + measure(1, MIN_WINDOW_WIDTH - left);
}

const validateWindow = (width: number): string[] =>
  width < MIN_WINDOW_WIDTH
    ? [
        `The winning window is ${width} px wide on a phone. Widen it to ${MIN_WINDOW_WIDTH} px, or shorten the axis.`,
      ]
    : [];

/** Returns how far the solution's most delicate drag point can move and still win, in pixels on a phone. */
function measureWindow(
  puzzle: GoalPuzzle,
  module: ProtocolModule,
  solution: Try,
  wins: (moves: Try) => boolean,
): number {
  const usPerPixel = (puzzle.faultWindow.toUs - puzzle.faultWindow.fromUs) / PHONE_AXIS_WIDTH;
  const widths = listDragPoints(puzzle, module, solution).map(({ atUs, moveTo }) =>
    measureRange((pixels) => moveTo(Math.round(atUs + pixels * usPerPixel)), wins),
  );
  const slider = findSlider(puzzle);
  if (!slider) return Math.min(...widths);
  // Without the tools beside it, the slider is at least as wide as the axis.
  const stops = range(slider.min, slider.max + slider.step / 2, slider.step);
  const winning = stops.filter((value) => wins(withSliderValue(puzzle, solution, value)));
  return Math.min(...widths, Math.floor((PHONE_AXIS_WIDTH * winning.length) / (stops.length - 1)));
}

/** Also proves that no blind move wins an opening's harder goal, and that a finger can. */
export function auditHarderGoal(
  opening: LivePuzzle,
  goal: HarderGoal,
  module: ProtocolModule,
  sweep: Sweep = 'sample',
): LiveAudit {
  const puzzle = toGoalPuzzle(opening, goal);
  const [start = [], solution = []] = [goal.start, goal.solution].map(
    (ids) => parseTry(puzzle, module, ids) ?? [],
  );
  const steps = GOAL_STEPS[module.meter ? 'load' : 'plain'] * (sweep === 'all' ? 5 : 1);
  const all = listGoalTries(puzzle, module, [solution, start], steps);
  const result = audit(
    {
      system: puzzle,
      module,
      tries: { all, basic: new Set(all) },
      cases: [...goal.explanations, ...goal.misses, ...(goal.outcomes ?? [])],
      validate: (result, judge) => [
        !result.source && `Add a case: none fits some ${result.isWon ? 'wins' : 'misses'}.`,
        ...validateOutcome(result, judge),
      ],
    },
    sweep,
  );
  const wins = (moves: Try) => judgeTry(puzzle, module, moves).meets(goal.when);
  const problems = [...result.problems];
  const blindWin = listBlindTries(puzzle, module, start).find(wins);
  if (blindWin) problems.push(`A blind move wins: ${blindWin.map(getLiveMoveId).join(', ')}.`);
  return {
    ...result,
    problems: [...problems, ...validateWindow(measureWindow(puzzle, module, solution, wins))],
  };
}

/** Audits both goals of a puzzle. The counts, and the tries that `onTry` gets, are those of the first. */
export function auditLive(
  loaded: LoadedPuzzle<LivePuzzle>,
  sweep: Sweep = 'sample',
  recorded: CasePlays = {},
  onTry?: TryListener,
): LiveAudit {
  const { puzzle, module } = loaded;
  const first = auditFirstGoal(loaded, sweep, recorded, onTry);
  if (!puzzle.harderGoal) return first;
  const { problems, plays } = auditHarderGoal(puzzle, puzzle.harderGoal, module, sweep);
  const entries = Object.entries(plays).map(([wording, tries]) => [HARDER_GOAL_PREFIX + wording, tries]);
  return {
    ...first,
    problems: [...first.problems, ...problems.map((problem) => HARDER_GOAL_PREFIX + problem)],
    plays: { ...first.plays, ...Object.fromEntries(entries) },
  };
}
