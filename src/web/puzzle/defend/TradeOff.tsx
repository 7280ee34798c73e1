import { useMemo } from 'react';
import { formatDefence, listDefences } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { failsTrial, getTrialOutcome, judgeDay, type PuzzleOutcome } from '#/course/puzzles/outcome';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { drawPerson } from '#/web/drawing/people';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { attachUnits } from '#/web/ui';
import controlStyles from '../controls/Controls.module.css';
import styles from './TradeOff.module.css';
import { TrialMark } from './TrialView';

function Cell({ outcome: { text, reaction }, holds }: { outcome: PuzzleOutcome; holds: boolean }) {
  return (
    <td className={holds ? controlStyles.passed : controlStyles.failed}>
      {reaction && (
        <svg className={styles.face} viewBox="-50 -50 100 100" aria-hidden="true">
          <SvgShapes shapes={[drawPerson(reaction.person, reaction.mood, [0, 0], 100)]} />
        </svg>
      )}
      <TrialMark holds={holds} />
      {attachUnits(text)}
    </td>
  );
}

/** Ends a dilemma with every defence in every trial, so that the last one tried doesn't look like the answer. */
export function TradeOff({ puzzle, module, solution }: LoadedPuzzle<DefendPuzzle>) {
  const rows = useMemo(
    () =>
      listDefences(puzzle).map((defence) => (
        <tr key={defence.id}>
          <th scope="row">{formatDefence(puzzle, defence)}</th>
          {puzzle.trials.map((trial, i) => {
            const attack = findAttack({ puzzle, module, solution }, defence, i);
            const judge = attack?.createJudge() ?? judgeDay(puzzle, module, defence, trial);
            return (
              <Cell
                key={trial.title}
                outcome={getTrialOutcome(puzzle, trial, judge)}
                holds={!failsTrial(trial, judge)}
              />
            );
          })}
        </tr>
      )),
    [puzzle, module, solution],
  );
  return (
    <table className={styles.tradeOff}>
      <thead>
        <tr>
          <td />
          {puzzle.trials.map(({ title }) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{rows}</tbody>
    </table>
  );
}
