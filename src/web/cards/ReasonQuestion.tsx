import type { Reason } from '#/course/schema/puzzle';
import type { ResultLine } from '#/web/puzzle/frame/ResultSentence';
import { OptionButtons } from '#/web/question/OptionButtons';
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

/** Asks why a design holds, and rebuts the last wrong answer. */
export function describeQuestion(reasons: readonly Reason[], answers: readonly number[]): ResultLine {
  const rebuttal = reasons[answers.at(-1) ?? -1]?.rebuttal;
  return { prompt: QUESTION, text: rebuttal && `Not quite. ${rebuttal}` };
}

/** The answers to that question. The caller replaces them after the right one. */
export function ReasonQuestion({ id, reasons, answers, onAnswer }: ReasonQuestionProps) {
  const options = reasons.map(({ text }, i) => ({ id: String(i), text, isStruck: answers.includes(i) }));
  return (
    <div className={styles.question} data-part="reason-question">
      <OptionButtons
        prompt={{ id, text: QUESTION, options, isScale: false }}
        shuffleScope={id}
        onChoose={(option) => onAnswer(Number(option))}
      />
    </div>
  );
}
