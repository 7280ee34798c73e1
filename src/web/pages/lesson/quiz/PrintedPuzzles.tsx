/** Puzzles for a handout: each unsolved, with its goal, its rules and its starting picture. */

import { useMemo } from 'react';
import { startBreak } from '#/course/puzzles/break';
import { getFullRules } from '#/course/puzzles/full-rules';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle, SimulatedPuzzle } from '#/course/schema/puzzle';
import { stripTerms } from '#/course/term-markup';
import { RunProvider } from '#/web/figure/run';
import { Stage } from '#/web/figure/stage/Stage';
import { PlayStage } from '#/web/puzzle';
import { createStartPlayer } from '#/web/puzzle/create-start-player';
import { attachUnits } from '#/web/ui';
import { PrintedOptions } from '../PrintedOptions';
import { useIsPrinting } from '../use-is-printing';
import styles from './PrintedPuzzles.module.css';

function BreakStart({ puzzle, module }: LoadedPuzzle<BreakPuzzle>) {
  const start = useMemo(() => startBreak(puzzle, module), [puzzle, module]);
  return <PlayStage play={start} />;
}

function TimedStart({ puzzle, module, solution }: LoadedPuzzle<SimulatedPuzzle>) {
  const player = useMemo(() => createStartPlayer({ puzzle, module, solution }), [puzzle, module, solution]);
  return (
    <RunProvider value={player}>
      <Stage />
    </RunProvider>
  );
}

/** Renders nothing, except while the page is being printed. */
export function PrintedPuzzles({ puzzles }: { puzzles: readonly LoadedPuzzle[] }) {
  const isPrinting = useIsPrinting();
  if (!isPrinting) return null;
  return (
    <div className={styles.list} data-part="printed-puzzles">
      {puzzles.map(({ puzzle, module, solution }, i) => (
        <div key={puzzle.id} className={styles.puzzle}>
          <div className="prose">
            <h3>{`Puzzle ${i + 1}${puzzle.isOptional ? ' (optional)' : ''}: ${puzzle.title}`}</h3>
            <p>{attachUnits(stripTerms(getFullRules(puzzle)))}</p>
            <PrintedOptions puzzle={puzzle} />
          </div>
          {module && (
            <div className={styles.stage}>
              {puzzle.kind === 'break' ? (
                <BreakStart puzzle={puzzle} module={module} solution={solution} />
              ) : (
                <TimedStart puzzle={puzzle} module={module} solution={solution} />
              )}
            </div>
          )}
        </div>
      ))}
    </div>
  );
}
