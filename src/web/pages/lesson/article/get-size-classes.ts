import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { stripTerms } from '#/course/term-markup';
import { getScene } from '#/engine/presentation/scenes';
import { cx } from '#/web/ui';
import styles from './Puzzle.module.css';

/** In stage units, which on a phone are about pixels. */
const MAX_LOW_SCENE_HEIGHT = 250;
/** In characters, on a phone. A second line must not take its room from an opening's stage. */
const MAX_ONE_LINE_GOAL = 54;

/** True for a Break with a compact scene and one goal. */
function isLow({ puzzle, module }: LoadedPuzzle): boolean {
  if (!module || puzzle.kind !== 'break' || puzzle.goals.length > 1) return false;
  return (getScene(puzzle.scenario, module).size?.[1] ?? Infinity) <= MAX_LOW_SCENE_HEIGHT;
}

/** Returns the classes that set `--frame-height` to the height of a puzzle's frame. */
export function getSizeClasses(loaded: LoadedPuzzle): string | undefined {
  const { puzzle } = loaded;
  const hasSlimBar =
    (puzzle.kind === 'live' || puzzle.kind === 'defend') && !puzzle.timeline && !puzzle.chart;
  // A chart or a second row of buttons takes room from the stage.
  const isCrowded = puzzle.kind === 'live' && Boolean(puzzle.chart || puzzle.action);
  return cx(
    styles.sized,
    hasSlimBar && styles.slim,
    puzzle.kind === 'brief' && styles.cards,
    isLow(loaded) && styles.low,
    isCrowded && styles.crowded,
    stripTerms(puzzle.rules).length > MAX_ONE_LINE_GOAL && styles.longGoal,
  );
}
