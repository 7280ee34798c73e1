/** One computed moment of a playground, for paper and for a page without scripts. */

import { useMemo } from 'react';
import { formatRowLabel, type Goal, type Playground } from '#/course/playground/playground';
import { readMeter } from '#/course/playground/read-meter';
import { solveGoal } from '#/course/playground/verify-playground';
import type { EndlessRun } from '#/engine/running/endless-run';
import { formatList } from '#/engine/text';
import { RunSource } from '#/web/playground/run-source';
import { attachUnits } from '#/web/ui';
import styles from './Puzzle.module.css';
import { StillDrawing } from './StillDrawing';

/** How many gaps the still lets pass after its goal is met, so that the numbers have settled. */
const SETTLING_GAPS = 8;

/** Shows the last goal solved, because that ends on the lesson's fix and its price. */
export function PlaygroundStill({ playground }: { playground: Playground }) {
  const { system, rows, meters, goals } = playground;
  const goal = goals.at(-1) as Goal;
  const session = useMemo(() => {
    const solved = solveGoal(playground, goal);
    solved?.advance(solved.nowUs + SETTLING_GAPS * playground.system.gapUs - 1);
    return solved;
  }, [playground, goal]);
  if (!session) return null;
  const shown = rows.findIndex(({ id }) => id === goal.needs[0].row);
  const run = session.runs[shown] as EndlessRun;
  const getLabel = (index: number) =>
    formatRowLabel(rows[index] as Playground['rows'][number], session.settings.values);
  return (
    <>
      <p className={styles.goal}>
        {attachUnits(
          `All rows got the same requests, and the same faults: ${formatList(session.marks.map(({ label }) => label))}. The picture shows “${getLabel(shown)}”.`,
        )}
      </p>
      <div className={styles.stage}>
        <StillDrawing player={new RunSource(system, run, run.getMoment(), false)} />
      </div>
      <ul className={styles.rows} data-part="playground-numbers">
        {session.runs.map((_, index) => {
          const numbers = meters.map((meter) => `${meter.label}: ${readMeter(meter, session)[index]?.text}`);
          return (
            <li key={rows[index]?.id}>
              <b>{getLabel(index)}.</b> {rows[index]?.rule} {attachUnits(`(${numbers.join(', ')})`)}
            </li>
          );
        })}
      </ul>
    </>
  );
}
