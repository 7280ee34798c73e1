/** Controls shared by predictions and questions. */

import { capitalize } from '#/engine/text';
import { type Confidence, confidences } from '#/web/progress/answer';
import { Button, ButtonRow, cx } from '#/web/ui';
import styles from './Card.module.css';
import { InlineCode } from '#/web/question/InlineCode';

export interface HintsProps {
  hints: readonly string[];
  shownCount: number;
}

/**
 * Shows the hints requested so far. The number remaining is hidden, to discourage clicking through to the
 * last one.
 */
export function Hints({ hints, shownCount }: HintsProps) {
  return (
    <div className={styles.hints} aria-live="polite">
      {hints.slice(0, shownCount).map((hint) => (
        <p key={hint} className={styles.hint}>
          <InlineCode text={hint} />
        </p>
      ))}
    </div>
  );
}

export interface HintButtonProps extends HintsProps {
  onShowNext: () => void;
}

export function HintButton({ hints, shownCount, onShowNext }: HintButtonProps) {
  const isExhausted = shownCount >= hints.length;
  return (
    <Button unavailable={isExhausted} onClick={onShowNext}>
      {shownCount === 0 ? 'Hint' : isExhausted ? 'No further hint' : 'Another hint'}
    </Button>
  );
}

interface ConfidenceButtonsProps {
  legend: string;
  onSelect: (confidence: Confidence) => void;
}

/** Asks for the learner's confidence. Choosing one locks the answer. */
export const ConfidenceButtons = ({ legend, onSelect }: ConfidenceButtonsProps) => (
  <fieldset className={cx(styles.confidence, styles.interactive)}>
    <legend>{legend}</legend>
    <ButtonRow>
      {confidences.map((value) => (
        <Button key={value} onClick={() => onSelect(value)}>
          {capitalize(value)}
        </Button>
      ))}
    </ButtonRow>
  </fieldset>
);
