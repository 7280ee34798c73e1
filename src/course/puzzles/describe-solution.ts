/** Puts a puzzle's solution into words, for the answer key and for presenting. */

import { groups } from 'd3-array';
import { formatList } from '#/engine/text';
import { listCardTexts, parseArrangement } from '../cards/briefs/arrangement';
import type { DefendPuzzle } from '../schema/puzzle';
import { startBreak } from './break';
import { type Defence, formatDefence, listDefences } from './defend';
import { describeMoves } from './describe-play';
import { describeTry } from './describe-try';
import { getLiveResult, judgeTry, parseTry } from './live';
import { isSoundDefence, type LoadedPuzzle, type Solution } from './solution';

type Option = Defence['options'][number];

/** Joins neighbouring stops of a slider: "1 s to 3 s or 8 s". */
function formatRanges(stops: readonly Option[], chosen: readonly Option[]): string {
  const ranges = groups(chosen, (option, i) => stops.indexOf(option) - i).map(([, [first, ...others]]) =>
    [first, ...others.slice(-1)].map((option) => option?.label).join(' to '),
  );
  return formatList(ranges, 'or');
}

/** Lists every defence that holds. Those that differ only in the last slider become one, with a range. */
function listSoundDefences(puzzle: DefendPuzzle, solution: Solution): string[] {
  const sound = listDefences(puzzle).filter(({ id }) => isSoundDefence(solution, id));
  const index = puzzle.choices.findLastIndex(({ isSlider }) => isSlider);
  const slider = puzzle.choices[index];
  if (!slider) return sound.map((defence) => formatDefence(puzzle, defence));
  const getOtherIds = ({ options }: Defence) =>
    options
      .toSpliced(index, 1)
      .map(({ id }) => id)
      .join();
  return groups(sound, getOtherIds).map(([, defences]) => {
    const { id, options } = defences[0] as Defence;
    const label = formatRanges(
      slider.options,
      defences.flatMap((defence) => defence.options[index] ?? []),
    );
    return formatDefence(puzzle, { id, options: options.with(index, { id, label, variant: {} }) });
  });
}

const formatSteps = (steps: readonly string[]) => steps.map((step, i) => `(${i + 1}) ${step}`).join(' ');

/**
 * @returns Whole sentences. `answer` has a Live puzzle's faults, a Break's shortest win, every defence that holds in a
 * Defend, or a brief's smallest design. `reason` says why that works.
 */
export function describeSolution({ puzzle, solution, module }: LoadedPuzzle): {
  answer: string;
  reason: string;
} {
  if (!module) {
    const cards = listCardTexts(puzzle, parseArrangement(puzzle, solution.moves[0] ?? '') ?? []);
    return {
      answer: `One design that holds: ${formatSteps(cards.map((text) => `${text}.`))}`,
      reason: puzzle.explanation,
    };
  }
  switch (puzzle.kind) {
    case 'live': {
      const moves = parseTry(puzzle, module, solution.moves) ?? [];
      const { reason } = getLiveResult(puzzle, judgeTry(puzzle, module, moves));
      return { answer: describeTry(puzzle, module, moves), reason };
    }
    case 'break': {
      const win = startBreak(puzzle, module).replay(solution.moves);
      return {
        answer: formatSteps(describeMoves(win).map(({ move, outcome }) => `${move}. ${outcome}`)),
        reason: win.createJudge().findText(puzzle.explanations) ?? '',
      };
    }
    case 'defend':
      return {
        answer: `${listSoundDefences(puzzle, solution).join('. Or: ') || 'No design holds'}.`,
        reason: puzzle.explanation,
      };
  }
}
