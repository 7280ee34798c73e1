/** Puts a puzzle's solution into words, for the answer key and for presenting. */

import { groups } from 'd3-array';
import { formatList } from '#/engine/text';
import { listCardTexts, parseArrangement } from '../briefs/arrangement';
import type { DefendPuzzle } from '../schema/puzzle';
import { startBreak } from './break';
import { type Design, formatDesign, listDesigns } from './defend';
import { describeMoves } from './describe-play';
import { describeTry } from './describe-try';
import { getLiveResult, judgeTry, parseTry } from './live';
import { isSoundDesign, type LoadedPuzzle, type Solution } from './solution';

type Option = Design['options'][number];

/** Joins neighbouring stops of a slider: "1 s to 3 s or 8 s". */
function formatRanges(stops: readonly Option[], chosen: readonly Option[]): string {
  const ranges = groups(chosen, (option, i) => stops.indexOf(option) - i).map(([, [first, ...others]]) =>
    [first, ...others.slice(-1)].map((option) => option?.label).join(' to '),
  );
  return formatList(ranges, 'or');
}

/** Lists every design that holds. Those that differ only in the last slider become one, with a range. */
function listSoundDesigns(puzzle: DefendPuzzle, solution: Solution): string[] {
  const sound = listDesigns(puzzle).filter(({ id }) => isSoundDesign(solution, id));
  const index = puzzle.choices.findLastIndex(({ isSlider }) => isSlider);
  const slider = puzzle.choices[index];
  if (!slider) return sound.map((design) => formatDesign(puzzle, design));
  const getOtherIds = ({ options }: Design) =>
    options
      .toSpliced(index, 1)
      .map(({ id }) => id)
      .join();
  return groups(sound, getOtherIds).map(([, designs]) => {
    const { id, options } = designs[0] as Design;
    const label = formatRanges(
      slider.options,
      designs.flatMap((design) => design.options[index] ?? []),
    );
    return formatDesign(puzzle, { id, options: options.with(index, { id, label, variant: {} }) });
  });
}

const formatSteps = (steps: readonly string[]) => steps.map((step, i) => `(${i + 1}) ${step}`).join(' ');

/**
 * @returns Whole sentences. `answer` has a Live puzzle's faults, a Break's shortest win, every design that holds in a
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
      const moves = parseTry(puzzle, solution.moves) ?? [];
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
        answer: `${listSoundDesigns(puzzle, solution).join('. Or: ') || 'No design holds'}.`,
        reason: puzzle.explanation,
      };
  }
}
