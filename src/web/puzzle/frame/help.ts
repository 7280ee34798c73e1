import { useState } from 'react';
import type { PuzzlePanelProps } from '../puzzle-panel-props';
import type { ResultLine } from './ResultSentence';

/** Records that the solution was shown, which marks the puzzle to revisit. After a win, that is free. */
export function recordShownSolution(
  { saved, onChange }: Pick<PuzzlePanelProps, 'saved' | 'onChange'>,
  isWon: boolean,
): void {
  if (!isWon) onChange({ ...saved, hasGivenUp: true });
}

/**
 * Goes through a puzzle's hints.
 * @param subject What is on the stage. A hint stays until this changes.
 */
export function useHint({ loaded, saved, onChange }: PuzzlePanelProps, subject: unknown) {
  const { hints } = loaded.puzzle;
  const [shown, setShown] = useState<{ readonly subject: unknown } | null>(null);
  if (shown && shown.subject !== subject) setShown(null);
  const line: ResultLine = { verdict: 'Hint:', text: hints.at((saved.hints - 1) % hints.length) };
  return {
    line: shown ? line : undefined,
    show(): void {
      setShown({ subject });
      onChange({ ...saved, hints: saved.hints + 1 });
    },
  };
}
