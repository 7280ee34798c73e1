/**
 * Formats all that a puzzle shows, by replaying recorded moves. Nothing is searched.
 *
 * A Break's solution is printed move by move: `+` and `-` list the marks that came and went. Of any other play or
 * trial, only the sentences and final marks that are new in the puzzle are printed. Its hash covers the rest: earlier
 * frames, messages, both layouts, positions and screen reader text.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { SimulationError } from '#/engine/sim';
import { type CasePlays, getCaseKey } from '../../puzzles/audit-break';
import { HARDER_GOAL_PREFIX, isMainPlay, TRY_SEPARATOR } from '../../puzzles/audit-live';
import { listDeadEndCases, startBreak } from '../../puzzles/break';
import { findDecidingEvent } from '../../puzzles/deciding-event';
import { type Defence, formatDefence, getTrialVariant, hasSlider, listDefences } from '../../puzzles/defend';
import { describeMoves, formatMove, getToken } from '../../puzzles/describe-play';
import { CASE_FIELDS } from '../../puzzles/explore-plays';
import { findAttack } from '../../puzzles/find-attack';
import { toGoalPuzzle } from '../../puzzles/harder-goal';
import { findFirstKeyMoment, findKeyMoment, type KeyMoment } from '../../puzzles/key-moment';
import { getLiveResult, judgeTry, parseTry, setUpTry } from '../../puzzles/live';
import { getBreakOutcome, getTrialOutcome, judgeDay, type PuzzleOutcome } from '../../puzzles/outcome';
import type { Play } from '../../puzzles/play';
import { getTrialResults, type LoadedPuzzle } from '../../puzzles/solution';
import type { BreakPuzzle, DefendPuzzle, LivePuzzle, Trial } from '../../schema/puzzle';
import { stripTerms } from '../../term-markup';
import { drawMoment, drawRun } from './draw-run';
import { formatBrief } from './format-brief';
import { formatChanges, hash } from './format-marks';

/** See `drawRun`. */
const DAY_FRAME_GROWTH = 2;

/** Returns the items that it hasn't been given before. */
type NewItemFilter = (items: readonly string[]) => string[];

function createNewItemFilter(): NewItemFilter {
  const seen = new Set<string>();
  return (items) => {
    const added = [...new Set(items)].filter((item) => !seen.has(item));
    for (const item of added) seen.add(item);
    return added;
  };
}

function drawPosition({ network, view, position, trace }: Play) {
  const run = { view, history: position.history, metrics: null, checkpoint: null };
  return drawMoment(network.scenario, network.module, { run, entries: trace, hasEnded: false }).frame;
}

function hashPlay(play: Play): string {
  const positions = play.path.map((step) => [
    drawPosition(step).hash,
    step.position.entries.flatMap((entry) => (entry.type === 'sent' ? [getToken(step, entry)] : [])),
    step.listMoves().map((move) => formatMove(step, move)),
  ]);
  return hash([positions, describeMoves(play)]);
}

function formatNewItems(play: Play, keepNew: NewItemFilter): string[] {
  const sentences = keepNew(describeMoves(play).map(({ outcome }) => outcome));
  return [...sentences.map((text) => `  > ${text}`), ...formatChanges([], keepNew(drawPosition(play).marks))];
}

function formatOutcome(
  { status, text, reaction, ...cause }: Partial<PuzzleOutcome>,
  play: Play | null,
): string {
  const parts = [status ? `${status} “${text}”` : `“${text}”`];
  if (reaction) parts.push(`${reaction.person} ${reaction.mood}`);
  if (reaction?.says) parts.push(`“${reaction.says}”`);
  const event = play && findDecidingEvent(play, cause);
  if (event) parts.push(`decided by [${event.caption}]`);
  return parts.join(', ');
}

function formatSolution(win: Play, keepNew: NewItemFilter): string[] {
  const moves = describeMoves(win);
  const marks = win.path.map((step) => drawPosition(step).marks);
  keepNew([...marks.flat(), ...moves.map(({ outcome }) => outcome)]);
  return [
    `solution: #${hashPlay(win)}`,
    ...formatChanges([], marks[0] ?? []),
    ...moves.flatMap(({ move, outcome }, i) => [
      `${i + 1}. ${move} > ${outcome}`,
      ...formatChanges(marks[i] ?? [], marks[i + 1] ?? []),
    ]),
  ];
}

function formatBreak({ puzzle, module, solution }: LoadedPuzzle<BreakPuzzle>, plays: CasePlays): string[] {
  const keepNew = createNewItemFilter();
  const start = startBreak(puzzle, module);
  const win = start.replay(solution.moves);
  const lines = [
    ...puzzle.goals.map(({ text, missed }) => `goal: ${text}, or else: ${missed}`),
    ...formatSolution(win, keepNew),
    `outcome: ${formatOutcome(getBreakOutcome(puzzle, win), win)}`,
  ];
  function addPlay(heading: string, play: Play): void {
    lines.push(heading, `  #${hashPlay(play)} ${play.moveIds.join(', ')}`, ...formatNewItems(play, keepNew));
  }

  for (const field of CASE_FIELDS) {
    for (const [index, item] of (puzzle[field] ?? []).entries()) {
      const key = getCaseKey(field, index);
      const moves = plays[key];
      if (moves === undefined) {
        lines.push(
          `${key}: ${item.text}`,
          `  #${hash(item)} (${item.unreached ?? 'the audit found no play'})`,
        );
        continue;
      }
      const play = start.replay(moves.split(', '));
      const text =
        field === 'outcomes'
          ? formatOutcome(getBreakOutcome(puzzle, play), play)
          : play
              .createJudge()
              .findText(field === 'deadEnds' ? listDeadEndCases(puzzle, play) : puzzle[field]);
      addPlay(`${key}: ${text}`, play);
    }
  }
  if (puzzle.oldTrick)
    addPlay(`oldTrick: ${puzzle.oldTrick.text}`, start.replayPossible(puzzle.oldTrick.moves));
  return lines;
}

/** Prints a key moment's text above all that the stage shows then, so that a reviewer sees whether they agree. */
function formatKeyMoment(moment: KeyMoment | null): string[] {
  if (!moment) return [];
  const { scenario, module, run } = moment.judge;
  const { frame } = drawMoment(scenario, module, { run, entries: run.trace, hasEnded: false });
  const messages = new Set(run.view.messages.map(({ kind, from, to }) => `${kind} ${from}>${to}`));
  return [
    `  key moment at ${moment.atUs / 1000} ms: ${moment.text}`,
    ...formatChanges([], frame.marks).map((line) => `  ${line}`),
    `    in flight: ${[...messages].join(', ') || 'nothing'}`,
  ];
}

/** Prints each sentence with the tries that give it. Its numbers and its marks are those of the first. */
function formatTries(
  system: LivePuzzle,
  module: ProtocolModule,
  start: { readonly label: string; readonly moves: readonly string[]; readonly text: string },
  plays: readonly string[],
): string[] {
  const keepNew = createNewItemFilter();
  function drawTry(ids: readonly string[]) {
    const moves = parseTry(system, module, ids);
    if (!moves) throw new SimulationError(`“${ids.join(', ')}” is no longer on offer.`);
    const setup = setUpTry(system, module, moves);
    const { runHash, end } = drawRun(setup.scenario, module, setup, DAY_FRAME_GROWTH);
    const judge = judgeTry(system, module, moves);
    const result = getLiveResult(system, judge);
    const moment = findKeyMoment(result.source?.keyMoment, setup, judge);
    return {
      ...result,
      runHash,
      marks: [...formatChanges([], keepNew(end.marks)), ...formatKeyMoment(moment)],
    };
  }
  const initial = drawTry(start.moves);
  return [
    `${start.label}: #${initial.runHash} ${start.text}`,
    ...initial.marks,
    ...plays.flatMap((tries) => {
      const [first = ''] = tries.split(TRY_SEPARATOR);
      const { isWon, outcome, reason, runHash, marks } = drawTry(first ? first.split(', ') : []);
      return [
        `${isWon ? 'win' : 'miss'}: ${formatOutcome(outcome, null)} > ${reason}`,
        `  #${runHash} ${tries}`,
        ...marks,
      ];
    }),
  ];
}

/** Lists the plays of a harder goal, by its prefix, or else the others. */
const listPlays = (plays: CasePlays, prefix?: string): string[] =>
  Object.entries(plays).flatMap(([key, tries]) =>
    (prefix ? key.startsWith(prefix) : isMainPlay(key)) ? tries : [],
  );

export function formatLive({ puzzle, module }: LoadedPuzzle<LivePuzzle>, plays: CasePlays): string[] {
  const lines = formatTries(
    puzzle,
    module,
    { label: 'healthy', moves: [], text: puzzle.healthy },
    listPlays(plays),
  );
  if (!puzzle.harderGoal) return lines;
  const { text, hint, start, prompt } = puzzle.harderGoal;
  const harder = toGoalPuzzle(puzzle, puzzle.harderGoal);
  return [
    ...lines,
    `## ${HARDER_GOAL_PREFIX}${text}`,
    `hint: ${hint}`,
    ...formatTries(
      harder,
      module,
      { label: 'start', moves: start, text: prompt },
      listPlays(plays, HARDER_GOAL_PREFIX),
    ),
  ];
}

function drawTrial(
  loaded: LoadedPuzzle<DefendPuzzle>,
  defence: Defence,
  trial: Trial,
  keepNew: NewItemFilter,
) {
  const { puzzle, module } = loaded;
  const attack = findAttack(loaded, defence, puzzle.trials.indexOf(trial));
  if (attack)
    return {
      attack,
      runHash: hashPlay(attack),
      judge: attack.createJudge(),
      lines: formatNewItems(attack, keepNew),
    };
  const scenario = { ...puzzle.scenario, runLength: 'fixed' } as const;
  const variant = getTrialVariant(puzzle, defence, trial);
  const { runHash, end } = drawRun(scenario, module, { variant, commands: [] }, DAY_FRAME_GROWTH);
  const judge = judgeDay(puzzle, module, defence, trial);
  const moment = findFirstKeyMoment(trial.keyMoments, { scenario, variant, commands: [] }, judge);
  return {
    attack,
    runHash,
    judge,
    lines: [...formatChanges([], keepNew(end.marks)), ...formatKeyMoment(moment)],
  };
}

function formatDefend(loaded: LoadedPuzzle<DefendPuzzle>): string[] {
  const { puzzle, solution } = loaded;
  const keepNew = createNewItemFilter();
  const trials = puzzle.trials.flatMap((trial, index) => [
    `## ${trial.title}`,
    ...listDefences(puzzle).flatMap((defence) => {
      const { holds, text } = getTrialResults(solution, defence.id)[index] ?? {};
      // Sliders have many defences, so only the first with each wording is drawn.
      if (hasSlider(puzzle) && keepNew([`${index} ${text?.replace(/[\d.,]+/g, '#')}`]).length === 0)
        return `${formatDefence(puzzle, defence)}: ${holds ? 'holds' : 'fails'}, ${text}`;
      const { attack, runHash, judge, lines } = drawTrial(loaded, defence, trial, keepNew);
      const outcome = formatOutcome(getTrialOutcome(puzzle, trial, judge), attack);
      return [
        `${formatDefence(puzzle, defence)}: #${hash([runHash, text])} ${holds ? 'holds' : 'fails'}, ${outcome}`,
        ...keepNew([`  ${text}`]),
        ...lines,
      ];
    }),
  ]);
  return [`explanation: ${puzzle.explanation}`, ...trials];
}

function formatDetails({ puzzle, module, solution }: LoadedPuzzle, plays: CasePlays): readonly string[] {
  if (!module) return formatBrief(puzzle, solution);
  if (puzzle.kind === 'live') return formatLive({ puzzle, module, solution }, plays);
  return puzzle.kind === 'break'
    ? formatBreak({ puzzle, module, solution }, plays)
    : formatDefend({ puzzle, module, solution });
}

/** @throws {SimulationError} If a recorded move is no longer possible. */
export function formatPuzzle(loaded: LoadedPuzzle, plays: CasePlays): string {
  const { puzzle } = loaded;
  const details = formatDetails(loaded, plays);
  return [
    `# ${puzzle.id}: ${puzzle.title} (${puzzle.concept})`,
    `rules: ${stripTerms(puzzle.rules)}`,
    ...puzzle.hints.map((hint) => `hint: ${hint}`),
    ...details,
  ].join('\n');
}
