/** How sure somebody is of an answer. Saying so locks it: afterwards nobody can tell any more. */

import { Button, ButtonRow, cx } from '#/ui';
import { type Confidence, confidences } from '../questions/answer';
import styles from './Card.module.css';

interface SureProps {
  legend: string;
  onSure: (confidence: Confidence) => void;
}

export const Sure = ({ legend, onSure }: SureProps) => (
  <fieldset className={cx(styles.sure, styles.interactive)}>
    <legend>{legend}</legend>
    <ButtonRow>
      {confidences.map((value) => (
        <Button key={value} onClick={() => onSure(value)}>
          {`${value.slice(0, 1).toUpperCase()}${value.slice(1)}`}
        </Button>
      ))}
    </ButtonRow>
  </fieldset>
);
