/** Judges the swept tries of a Live puzzle or a sandbox, and groups them by what the learner reads. */

import { range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import type { Case, HarderGoal, LivePuzzle } from '../schema/puzzle';
import { type LiveSystem, MAX_PROMISE_LENGTH, type Safeguard, type Sandbox } from '../schema/sandbox';
import type { CasePlays } from './audit-break';
import { validateCoverage } from './case-coverage';
import { type GoalPuzzle, toGoalPuzzle } from './harder-goal';
import type { Judge } from './judge';
import { findKeyMoment } from './key-moment';
import { listBlindTries, listDragPoints, listGoalTries } from './list-goal-tries';
import {
  listAuditedTries,
  listSandboxTries,
  removeRepeats,
  type Sweep,
  type SweptTries,
  type Try,
} from './list-tries';
import {
  findSlider,
  getLiveResult,
  judgeTry,
  type LiveResult,
  parseTry,
  setUpTry,
  type TryResult,
  withSliderValue,
} from './live';
import { getLiveMoveId } from './live-moves';
import { createTrack, judgeWithSafeguard, type Track } from './round-tracks';
import { getRoundResult, type LoadedRound, loadRound, type RoundResult, setSwitch } from './rounds';
import { getSandboxResult, type LoadedSandbox, listPromises, type SandboxResult } from './sandbox';
import type { LoadedPuzzle } from './solution';

/** For each sentence, in the golden file. */
const MAX_LISTED_TRIES = 3;
/** The headline and three lines on a phone. */
const MAX_RESULT_LENGTH = 140;

/** In CSS pixels: the axis on a phone that is 390 wide, and the least of it on which a handle must win. */
const PHONE_AXIS_WIDTH = 270;
const MIN_WINDOW_WIDTH = 24;
/** To how many places a sample drags a round's handle, and each drag point of a harder goal. */
const GOAL_STEPS = { plain: 40, load: 16 };

/** Joins the tries that give one sentence, in `CasePlays`. */
export const TRY_SEPARATOR = ' | ';
/** Starts the keys of a harder goal's tries, in `CasePlays`. */
export const HARDER_GOAL_PREFIX = 'harder goal: ';

/** Starts the keys of a round's tries. */
export const getRoundPrefix = ({ id }: Safeguard): string => `round ${id}: `;

/** False for the keys of a harder goal's or a round's tries. */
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

interface AuditSubject<Result extends TryResult> {
  readonly system: LiveSystem;
  readonly module: ProtocolModule;
  readonly tries: SweptTries;
  /** The author's texts, each of which some try must show. */
  readonly cases: readonly Case[];
  getResult(judge: Judge): Result;
  /** Returns the cases that gave the outcome. */
  listShown(result: Result, judge: Judge): readonly (Case | undefined)[];
  /** Returns what to change, and false for each check that passes. */
  validate(result: Result, judge: Judge): readonly (string | false)[];
}

const maskNumbers = (text: string) => text.replace(/(?<![$\d])\d+([,.]\d+)*/g, '#');

const validateLength = (text: string, maxLength: number) =>
  text.length > maxLength && `Shorten “${maskNumbers(text)}” to ${maxLength} characters.`;

/**
 * Puts the recorded tries that are still on offer before the swept ones. Any new switch or tool changes the sweep's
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

function audit<Result extends TryResult>(subject: AuditSubject<Result>, sweep: Sweep): LiveAudit {
  const { system, module, tries, cases } = subject;
  const problems = new Map<string, string>();
  const groups = new Map<string, string[]>();
  const shown = new Set<unknown>();
  let [wins, unexplained] = [0, 0];
  for (const moves of tries.all) {
    const name = moves.map(getLiveMoveId).join(', ');
    const judge = judgeTry(system, module, moves);
    const result = subject.getResult(judge);
    const { isWon, outcome, caseReason: reason, source } = result;
    for (const item of [source, ...subject.listShown(result, judge)]) shown.add(item);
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
): LiveAudit =>
  audit(
    {
      system: puzzle,
      module,
      tries: prependRecorded(puzzle, module, listAuditedTries(puzzle, module, sweep), recorded),
      cases: [...puzzle.explanations, ...puzzle.misses, ...(puzzle.outcomes ?? [])],
      getResult: (judge) => getLiveResult(puzzle, judge),
      listShown: (_, judge) => [judge.findCase(puzzle.outcomes ?? [])],
      validate: (result, judge) => [
        result.isWon && !result.source && 'Add a case to explanations: none fits some wins.',
        ...validateOutcome(result, judge),
      ],
    },
    sweep,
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
      getResult: (judge) => getLiveResult(puzzle, judge),
      listShown: (_, judge) => [judge.findCase(goal.outcomes ?? [])],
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

/** Adds the problems and plays of a harder goal or a round, and keeps the counts. */
function appendAudit(main: LiveAudit, prefix: string, { problems, plays }: LiveAudit): LiveAudit {
  const entries = Object.entries(plays).map(([wording, tries]) => [prefix + wording, tries]);
  return {
    ...main,
    problems: [...main.problems, ...problems.map((problem) => prefix + problem)],
    plays: { ...main.plays, ...Object.fromEntries(entries) },
  };
}

/** Audits both goals of a puzzle. The counts are those of the first. */
export function auditLive(
  loaded: LoadedPuzzle<LivePuzzle>,
  sweep: Sweep = 'sample',
  recorded: CasePlays = {},
): LiveAudit {
  const { puzzle, module } = loaded;
  const first = auditFirstGoal(loaded, sweep, recorded);
  if (!puzzle.harderGoal) return first;
  return appendAudit(first, HARDER_GOAL_PREFIX, auditHarderGoal(puzzle, puzzle.harderGoal, module, sweep));
}

/** Lasting harm must fail the guarantee, or else the price, if that lists its property. */
function validateHarm({ price }: Sandbox, { isBroken, promises }: SandboxResult, judge: Judge) {
  if (isBroken) return [];
  const paidProperties = promises[1]?.failure ? (price?.covers ?? []) : [];
  return judge
    .getResult()
    .properties.filter(({ property, harm }) => harm && !paidProperties.includes(property))
    .map(
      ({ property }) =>
        `The sandbox isn’t broken, although the spec finds lasting harm to “${property}”. Fail the guarantee, or a price that covers it.`,
    );
}

function validatePromises({ promises, outcome, source }: SandboxResult, sweep: Sweep) {
  const hasFailure = promises.some(({ failure }) => failure);
  return [
    ...promises.map(({ text }) => validateLength(text, MAX_PROMISE_LENGTH)),
    // A reason that only the full sweep shows couldn't be pinned, so the spec's will do there.
    sweep === 'sample' &&
      hasFailure &&
      !source &&
      `Add a reason that explains “${maskNumbers(outcome.text)}”.`,
  ];
}

function validateRoundSentence({ round }: LoadedRound, { state, source, isBroken }: RoundResult) {
  const isFrom = (cases: readonly Case[] = []) => cases.some((one) => one === source);
  return [
    state === 'harmless' && !isFrom(round.misses) && 'Add a case to misses: none fits some harmless runs.',
    state === 'harmless' && isBroken && 'A run that fails the guarantee must count as harm.',
    state === 'broken' && !source && 'Add a case to breaks: none fits some harmful runs.',
    state === 'protected' && !isFrom(round.cures) && 'Add a case to cures: none fits some stopped attacks.',
    state === 'still broken' && !source && 'Add a reason for an attack that gets past the safeguard.',
  ];
}

function listRoundTries(loaded: LoadedRound, track: Track | undefined, sweep: Sweep): readonly Try[] {
  const { safeguard, module, start, attack } = loaded;
  const steps = GOAL_STEPS[module.meter ? 'load' : 'plain'] * (sweep === 'all' ? 5 : 1);
  const dragged = range(steps + 1).flatMap((step) => [track?.moveTo(step / steps) ?? start]);
  return removeRepeats([start, attack, ...dragged]).flatMap((moves) =>
    judgeWithSafeguard(loaded, moves).state === 'untested'
      ? [moves]
      : [moves, setSwitch(safeguard, moves, true)],
  );
}

/** Drags a round's handle along its track, with the safeguard off and on. Also proves that a finger can win it. */
function auditRound(loaded: LoadedRound, sweep: Sweep, findErrors: ErrorFinder): LiveAudit {
  const { system, module, round, handle } = loaded;
  const track = handle ? createTrack(loaded, handle) : undefined;
  const all = listRoundTries(loaded, track, sweep);
  const result = audit(
    {
      system,
      module,
      tries: { all, basic: new Set(all) },
      cases: [...(round.misses ?? []), ...(round.breaks ?? []), ...round.cures],
      getResult: (judge) => getRoundResult(loaded, judge),
      listShown: () => [],
      validate: (judged, judge) => [
        ...validateRoundSentence(loaded, judged),
        ...validateHarm(system, judged, judge),
        ...findErrors(judge, system),
      ],
    },
    sweep,
  );
  if (!handle) return result;
  const width = measureRange(
    (pixels) => track?.moveTo(track.share + pixels / PHONE_AXIS_WIDTH) ?? null,
    (moves) => judgeWithSafeguard(loaded, moves).isWon,
  );
  return { ...result, problems: [...result.problems, ...validateWindow(width)] };
}

/** Checks a try's run further, as a test's oracle does. A round's system may have lanes of its own. */
type ErrorFinder = (judge: Judge, system: Sandbox) => readonly string[];

/** Audits free play, whose counts it returns, and each round. Some try must show each failure of a promise. */
export function auditSandbox(
  loaded: LoadedSandbox,
  sweep: Sweep = 'sample',
  recorded: CasePlays = {},
  findErrors: ErrorFinder = () => [],
): LiveAudit {
  return loaded.sandbox.switches.reduce(
    (result, safeguard) => {
      const round = loadRound(loaded, safeguard);
      return round
        ? appendAudit(result, getRoundPrefix(safeguard), auditRound(round, sweep, findErrors))
        : result;
    },
    auditFreePlay(loaded, sweep, recorded, findErrors),
  );
}

function auditFreePlay(
  { sandbox, module }: LoadedSandbox,
  sweep: Sweep,
  recorded: CasePlays,
  findErrors: ErrorFinder,
): LiveAudit {
  const { reasons, vacuous } = sandbox;
  return audit(
    {
      system: sandbox,
      module,
      tries: prependRecorded(sandbox, module, listSandboxTries(sandbox, module, sweep), recorded),
      cases: [
        ...reasons,
        ...listPromises(sandbox).flatMap(({ failures }) => failures),
        ...(vacuous ? [vacuous] : []),
      ],
      getResult: (judge) => getSandboxResult(sandbox, judge),
      listShown: ({ promises }) =>
        promises.length === 0 ? [vacuous] : promises.map(({ failure }) => failure),
      validate: (result, judge) => [
        ...validatePromises(result, sweep),
        ...validateHarm(sandbox, result, judge),
        ...findErrors(judge, sandbox),
      ],
    },
    sweep,
  );
}
