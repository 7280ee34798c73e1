/** Puzzles for a handout: each unsolved, with its goal, its rules and its starting picture. */

import { useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { BEGIN, listTray } from '#/course/briefs/arrangement';
import { startBreak } from '#/course/puzzles/break';
import { getFullRules } from '#/course/puzzles/full-rules';
import { findSlider } from '#/course/puzzles/live';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle, Puzzle, SimulatedPuzzle } from '#/course/schema/puzzle';
import { stripTerms } from '#/course/term-markup';
import { RunProvider } from '#/web/figure/run';
import { Stage } from '#/web/figure/stage/Stage';
import { PlayStage } from '#/web/puzzle';
import { createStartPlayer } from '#/web/puzzle/create-start-player';
import { attachUnits } from '#/web/ui';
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

/** Lists what the panel's controls would tell a learner. */
function listDetails(puzzle: Puzzle): readonly (readonly [label: string, items: readonly string[]])[] {
  if (puzzle.kind === 'brief')
    return puzzle.flows.map((flow) => [
      `${flow.service}. ${flow.trigger}${flow.slots ? `: put up to ${flow.slots} of these in order` : ''}`,
      listTray(flow, []).map(({ id, text }) => (id === BEGIN ? 'A transaction around some cards' : text)),
    ]);
  if (puzzle.kind === 'defend') {
    return [
      ...puzzle.choices.map(({ label, options }) => [label, options.map((option) => option.label)] as const),
      ['Tests', puzzle.trials.map(({ title }) => title)],
    ];
  }
  if (puzzle.kind === 'live') {
    const extras = [puzzle.action?.label, findSlider(puzzle)?.knob.label].flatMap((label) => label ?? []);
    return [['Your moves', ['Crash', 'Partition', 'Delay', 'Drop', ...extras]]];
  }
  const actions = (puzzle.network.actions ?? []).map(({ label }) => label);
  return [
    ['Goal', puzzle.goals.map(({ text }) => text)],
    ['Your moves', ['Deliver a waiting message', 'Wait for the next timer or call', ...actions]],
  ];
}

/** Renders nothing, except while the page is being printed. */
export function PrintedPuzzles({ puzzles }: { puzzles: readonly LoadedPuzzle[] }) {
  const [isPrinting, setIsPrinting] = useState(false);
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    addEventListener('beforeprint', () => flushSync(() => setIsPrinting(true)), { signal });
    addEventListener('afterprint', () => setIsPrinting(false), { signal });
    return () => listeners.abort();
  }, []);
  if (!isPrinting) return null;
  return (
    <div className={styles.list} data-part="printed-puzzles">
      {puzzles.map(({ puzzle, module, solution }, i) => (
        <div key={puzzle.id} className={styles.puzzle}>
          <div className="prose">
            <h3>{`Puzzle ${i + 1}${puzzle.isOptional ? ' (optional)' : ''}: ${puzzle.title}`}</h3>
            <p>{attachUnits(stripTerms(getFullRules(puzzle)))}</p>
            {listDetails(puzzle).map(([label, items]) => (
              <p key={label}>
                <b>{label}</b>
                <br />
                {items.join(' · ')}
              </p>
            ))}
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
