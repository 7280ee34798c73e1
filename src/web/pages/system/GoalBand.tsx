import type { ExampleId } from '#/course/system/examples';
import { GOALS } from '#/course/system/goals';
import type { System } from '#/course/system/system';
import { VerdictLabel } from '#/web/puzzle/frame/Headline';
import frame from '#/web/puzzle/frame/PuzzleFrame.module.css';
import { attachUnits, cx } from '#/web/ui';
import styles from './SystemFrame.module.css';

interface GoalBandProps {
  system: System;
  example: ExampleId | null;
  isShared: boolean;
  isStarted: boolean;
  isMet: boolean;
}

function getContent({ system, example, isShared, isStarted, isMet }: GoalBandProps) {
  if (!example)
    return (
      <>
        <strong>{system.name}.</strong>{' '}
        {isShared
          ? 'This system was shared with you. A change saves it as your own copy.'
          : 'Select a box or an arrow to test it or change it.'}
      </>
    );
  const { text, conclusion } = GOALS[example];
  const label = <span className={frame.label}>{isStarted ? 'Goal' : 'Guess'}</span>;
  if (!isStarted)
    return (
      <>
        {label} <strong>Which part’s failure will hurt users most? Select it.</strong>
      </>
    );
  return (
    <>
      {isMet ? <VerdictLabel tone="success">You win</VerdictLabel> : label}{' '}
      <strong>{attachUnits(isMet ? conclusion : text)}</strong>
    </>
  );
}

/** The band above the diagram: an example's question, goal or conclusion, or a system's name. */
export const GoalBand = (props: GoalBandProps) => (
  <div className={cx(frame.goal, props.isMet && frame.judged, styles.band)} data-part="goal">
    <p>{getContent(props)}</p>
  </div>
);
