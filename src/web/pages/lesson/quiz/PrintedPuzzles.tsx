/** Puzzles for a handout: each unsolved, with its goal, its rules and its starting picture. */

import { useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { BEGIN, listTray } from '#/course/briefs/arrangement';
import { startBreak } from '#/course/puzzles/break';
import { type Design, listDesigns } from '#/course/puzzles/defend';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle, DefendPuzzle, Puzzle } from '#/course/schema/puzzle';
import { PlayStage } from '#/web/puzzle';
import { Rules } from '#/web/puzzle/Rules';
import { useTrial } from '#/web/puzzle/use-trial';
import styles from './PrintedPuzzles.module.css';

function BreakStart({ puzzle, module }: LoadedPuzzle<BreakPuzzle>) {
  const start = useMemo(() => startBreak(puzzle, module), [puzzle, module]);
  return <PlayStage play={start} />;
}

function DefendStart(loaded: LoadedPuzzle<DefendPuzzle>) {
  const design = useMemo(() => listDesigns(loaded.puzzle)[0] as Design, [loaded.puzzle]);
  return useTrial(loaded, design, 0, 'start').stage;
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
      {puzzles.map(({ puzzle, module, solution, definitions }, i) => (
        <div key={puzzle.id} className={styles.puzzle}>
          <div className="prose">
            <h3>{`Puzzle ${i + 1}${puzzle.isOptional ? ' (optional)' : ''}: ${puzzle.title}`}</h3>
            <p>
              <Rules puzzle={puzzle} definitions={definitions} />
            </p>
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
                <DefendStart puzzle={puzzle} module={module} solution={solution} />
              )}
            </div>
          )}
        </div>
      ))}
    </div>
  );
}
