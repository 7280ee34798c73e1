/** The options of a multiple-choice question in the learner's order, before and after grading. */

import { type Choice, type ChoiceQuestion, getChoices } from '#/course/grading/choices';
import { CheckboxGroup, cx, RadioGroup } from '#/web/ui';
import styles from './choice-lists.module.css';
import { Explanation } from './Explanation';
import { InlineCode } from '#/web/question/InlineCode';
import { shuffle, useShuffleSeed } from '#/web/question/shuffle';

export function useOptions(
  question: ChoiceQuestion,
  shuffleScope: string,
): readonly (Choice & { readonly shuffleKey?: string })[] {
  const seed = useShuffleSeed();
  const { options, isScale } = getChoices(question);
  if (isScale) return options;
  const keyed = options.map((option) => ({
    ...option,
    shuffleKey: `${shuffleScope}/${question.id}/${option.id}`,
  }));
  return shuffle(keyed, ({ shuffleKey }) => shuffleKey, seed);
}

interface ChoiceListProps {
  question: ChoiceQuestion;
  /** Each scope has its own order of options. A lesson passes its slug. */
  shuffleScope: string;
  selectedIds: readonly string[];
}

interface ChoiceInputProps extends ChoiceListProps {
  onChange: (selectedIds: readonly string[]) => void;
  /** Applies to single-answer questions only. */
  disabled?: boolean;
}

/** Shows the question with radio buttons or checkboxes. */
export function ChoiceInput({
  question,
  shuffleScope,
  selectedIds,
  onChange,
  disabled = false,
}: ChoiceInputProps) {
  const legend = <InlineCode text={question.question} />;
  const options = useOptions(question, shuffleScope).map(({ id, text, shuffleKey }) => ({
    value: id,
    label: <InlineCode text={text} />,
    shuffleKey,
  }));
  return getChoices(question).isMultiple ? (
    <CheckboxGroup legend={legend} options={options} values={selectedIds} onChange={onChange} />
  ) : (
    <RadioGroup
      legend={legend}
      options={options}
      value={selectedIds[0] ?? null}
      onChange={(id) => onChange([id])}
      disabled={disabled}
    />
  );
}

/** Marks the correct and the selected options. With `explainsAll`, says why each is right or wrong. */
export function GradedChoices({
  question,
  shuffleScope,
  selectedIds,
  explainsAll = false,
}: ChoiceListProps & { explainsAll?: boolean }) {
  const { isMultiple } = getChoices(question);
  return (
    <ul className={styles.options}>
      {useOptions(question, shuffleScope).map((option) => {
        const { id, text, because, isCorrect } = option;
        const isChosen = selectedIds.includes(id);
        const isWrongChoice = isChosen && !isCorrect;
        return (
          <li
            key={id}
            className={cx(styles.option, isCorrect && styles.correct, isWrongChoice && styles.incorrect)}
          >
            <OptionIcon isCorrect={isCorrect} isChosen={isChosen} />
            <span className={styles.text}>
              <InlineCode text={text} />
            </span>{' '}
            <b className={styles.grade}>{formatGrade(isCorrect, isChosen, isMultiple)}</b>{' '}
            {explainsAll && (
              <div className={styles.explanation}>
                <Explanation answer={isWrongChoice ? option : { because }} />
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function formatGrade(isCorrect: boolean, isChosen: boolean, isMultiple: boolean): string {
  if (isChosen) return isCorrect ? 'Right, and you chose it.' : 'Wrong, but you chose it.';
  if (!isCorrect) return isMultiple ? 'Wrong, and you rightly left it out.' : 'Wrong.';
  return isMultiple ? 'Right, but you left it out.' : 'The right answer.';
}

function OptionIcon({ isCorrect, isChosen }: { isCorrect: boolean; isChosen: boolean }) {
  return (
    <svg className={styles.icon} viewBox="0 0 20 20" aria-hidden="true" focusable="false">
      {isCorrect ? (
        <>
          <circle className={styles.iconFill} cx="10" cy="10" r="9" />
          <path d="M5.8 10.4l2.9 2.9 5.5-6" />
        </>
      ) : isChosen ? (
        <>
          <path className={styles.iconFill} d="M10 0L20 10L10 20L0 10z" />
          <path d="M7 7l6 6M13 7l-6 6" />
        </>
      ) : (
        <circle className={styles.ring} cx="10" cy="10" r="8.5" />
      )}
    </svg>
  );
}
