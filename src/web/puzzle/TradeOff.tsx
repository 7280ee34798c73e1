import { useMemo } from 'react';
import { formatDesign, listDesigns } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome, judgeDay, type Outcome } from '#/course/puzzles/outcome';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { drawPerson } from '#/web/drawing/people';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { toneClass } from '#/web/drawing/tones';
import { attachUnits, CheckIcon, CloseIcon } from '#/web/ui';
import styles from './Puzzle.module.css';

function Cell({ text, status, reaction }: Outcome) {
  return (
    <td className={toneClass(status === 'violated' ? 'harm' : 'plain')}>
      {reaction && (
        <svg className={styles.face} viewBox="-50 -50 100 100" aria-hidden="true">
          <SvgShapes shapes={[drawPerson(reaction.person, reaction.mood, [0, 0], 100)]} />
        </svg>
      )}
      {status === 'ok' ? <CheckIcon /> : <CloseIcon />} {attachUnits(text)}
    </td>
  );
}

/** Ends a dilemma with every design in every trial, so that the last one tried doesn't look like the answer. */
export function TradeOff({ puzzle, module, solution }: LoadedPuzzle<DefendPuzzle>) {
  const rows = useMemo(
    () =>
      listDesigns(puzzle).map((design) => (
        <tr key={design.id}>
          <th scope="row">{formatDesign(puzzle, design)}</th>
          {puzzle.trials.map((trial, i) => {
            const attack = findAttack({ puzzle, module, solution }, design, i);
            const judge = attack?.createJudge() ?? judgeDay(puzzle, module, design, trial);
            return <Cell key={trial.title} {...getTrialOutcome(puzzle, trial, judge)} />;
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
