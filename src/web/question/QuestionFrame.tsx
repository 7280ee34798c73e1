import type { ReactNode } from 'react';
import { PuzzleFrame, type ResultLine } from '#/web/puzzle/frame/PuzzleFrame';
import { Button, useAnnouncement } from '#/web/ui';
import styles from './Question.module.css';
import type { QuestionPanelProps } from './question-panel-props';

/** What changes as a question is asked and answered. */
export interface QuestionContent {
  /** What is asked now, if the question has several steps. It stands above the options. */
  step?: ReactNode;
  result: Pick<ResultLine, 'verdict' | 'tone' | 'headline' | 'text'>;
  controls: ReactNode;
  /** Left out once the question is answered. */
  hint?: { readonly isAvailable: boolean; show(): void };
}

interface QuestionFrameProps extends QuestionContent, Pick<QuestionPanelProps, 'renderTitle'> {
  title: string;
  /** Takes the place of a puzzle's goal. */
  text: string;
  stage: ReactNode;
  timeline?: ReactNode;
}

/** Puts a question into the puzzles' frame. */
export function QuestionFrame({
  title,
  renderTitle,
  text,
  step,
  result,
  controls,
  hint,
  ...views
}: QuestionFrameProps) {
  const puzzle = { kind: 'question', title, rules: text, concept: '' } as const;
  const stepRef = useAnnouncement<HTMLDivElement>();
  const feedback = <div className={styles.feedback}>{result.text}</div>;
  return (
    <PuzzleFrame
      {...views}
      panel={{ loaded: { puzzle }, saved: { best: null }, renderTitle }}
      result={{ ...result, text: feedback }}
      controls={
        <div className={styles.controls}>
          {step && (
            <div ref={stepRef} className={styles.step} data-part="step">
              {step}
            </div>
          )}
          {controls}
        </div>
      }
      tools={null}
      actions={
        hint !== undefined && (
          <Button variant="quiet" unavailable={!hint.isAvailable} onClick={hint.show}>
            Hint
          </Button>
        )
      }
    />
  );
}
