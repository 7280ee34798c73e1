/** The conditions of a challenge, each with its result in the current run. */

import { useEffect, useState } from 'react';
import { type ConditionGrade, findBrokenRules, gradeConditions } from '#/course/grading/challenge';
import type { Challenge, Condition } from '#/course/schema/challenge';
import type { Status } from '#/engine/scenario/result';
import { capitalize } from '#/engine/text';
import { StatusIcon } from '#/web/figure';
import type { Player } from '#/web/player';
import { useLesson } from '../LessonContext';
import { onRunEnd } from '../players/on-run-end';
import { usePlayerState } from '../players/use-player';
import card from '../questions/Card.module.css';
import { getAttempt } from './attempt';
import styles from './Challenge.module.css';

interface RunGrade {
  readonly conditions: readonly ConditionGrade[];
  readonly brokenRules: readonly string[];
}

interface ChecklistProps {
  challenge: Challenge;
  player: Player;
  conditions: readonly Condition[];
}

/** Grades each run that ends, and records a win. Returns null while the run is not at its end. */
function useRunGrade({ challenge, player, conditions }: ChecklistProps): RunGrade | null {
  const { simulator, dispatch } = useLesson();
  const [grade, setGrade] = useState<RunGrade | null>(null);
  const hasEnded = usePlayerState(player, (state) => state.hasEnded);
  useEffect(
    () =>
      onRunEnd(player, (run) => {
        const brokenRules = findBrokenRules(challenge, simulator.scenario, getAttempt(player));
        const grades = gradeConditions(conditions, run, simulator.scenario, simulator.module);
        setGrade({ conditions: grades, brokenRules });
        if (brokenRules.length > 0 || grades.some(({ isMet }) => !isMet)) return;
        dispatch({ type: 'SOLVE' }, (progress) => ({
          ...progress,
          challenge: { ...progress.challenge, isSolved: true },
        }));
      }),
    [player, conditions, challenge, simulator, dispatch],
  );
  return hasEnded ? grade : null;
}

/** @param status The status that the figure shows. */
function formatSummary(grade: RunGrade | null, status: Status): string {
  if (!grade) return 'The conditions are checked at the end of the run.';
  if (grade.brokenRules.length > 0)
    return `This run doesn’t count. ${grade.brokenRules.join(' ')} Press New run.`;
  const metCount = grade.conditions.filter(({ isMet }) => isMet).length;
  if (metCount < grade.conditions.length)
    return `Not yet. Conditions met: ${metCount} of ${grade.conditions.length}.`;
  if (status !== 'degraded' && status !== 'violated') return 'This run meets every condition.';
  return 'This run meets every condition. The figure still reports a problem: its icon rates the system, not your solution.';
}

export function Checklist({ challenge, player, conditions }: ChecklistProps) {
  const grade = useRunGrade({ challenge, player, conditions });
  const status = usePlayerState(player, ({ hasEnded }) => (hasEnded ? player.result().status : 'running'));
  return (
    <>
      <ul className={styles.checklist} aria-label="Conditions">
        {conditions.map(({ label }, i) => {
          const result = grade?.conditions[i];
          return (
            <li key={label}>
              <span className={styles.mark} aria-hidden="true">
                {/* An unmet condition is grey, because red stands for harm to the system. */}
                {result ? <StatusIcon status={result.isMet ? 'ok' : 'untested'} /> : <i />}
              </span>
              <span>
                <span className="visually-hidden">
                  {result ? (result.isMet ? 'Met: ' : 'Not met: ') : ''}
                </span>
                <span>{`${capitalize(label)}.`}</span>
                <span className={styles.detail}>{result?.detail ?? ''}</span>
              </span>
            </li>
          );
        })}
      </ul>
      <p role="status" className={card.notice}>
        {formatSummary(grade, status)}
      </p>
    </>
  );
}
