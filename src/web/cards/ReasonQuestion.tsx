import type { Reason } from '#/course/schema/puzzle';
import { OptionButtons } from '#/web/question/OptionButtons';
import { Status } from '#/web/ui';
import styles from './ReasonQuestion.module.css';

const QUESTION = 'Why is it safe?';

interface ReasonQuestionProps {
  /** The options are shuffled in the same way for the same id. */
  id: string;
  reasons: readonly Reason[];
  /** The indexes of the wrong reasons that were chosen so far. */
  answers: readonly number[];
  onAnswer: (index: number) => void;
}

/** Asks why a design holds, and rebuts the last wrong answer. The caller replaces it after the right one. */
export function ReasonQuestion({ id, reasons, answers, onAnswer }: ReasonQuestionProps) {
  const rebuttal = reasons[answers.at(-1) ?? -1]?.rebuttal;
  const options = reasons.map(({ text }, i) => ({ id: String(i), text, isStruck: answers.includes(i) }));
  return (
    <div className={styles.question} data-part="reason-question">
      <Status>
        {rebuttal && `Not quite. ${rebuttal} `}
        <strong>{QUESTION}</strong>
      </Status>
      <OptionButtons
        prompt={{ id, text: QUESTION, options, isScale: false }}
        shuffleScope={id}
        onChoose={(option) => onAnswer(Number(option))}
      />
    </div>
  );
}
