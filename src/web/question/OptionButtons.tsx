import type { Prompt } from '#/course/grading/question-grader';
import { Button, VisuallyHidden } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import styles from './Question.module.css';
import { shuffle, useShuffleSeed } from './shuffle';

/** The longest options, in characters, that fit on two lines of a third and of a half of a phone. */
const MAX_THIRD_LENGTH = 18;
const MAX_HALF_LENGTH = 40;

function countColumns(options: Prompt['options']): number {
  const length = Math.max(...options.map(({ text }) => text.length));
  if (options.length % 3 === 0 && length <= MAX_THIRD_LENGTH) return 3;
  return options.length !== 3 && length <= MAX_HALF_LENGTH ? 2 : 1;
}

interface OptionButtonsProps {
  prompt: Prompt;
  /** Prompts with the same scope and options have the same order. */
  shuffleScope: string;
  onChoose: (id: string) => void;
}

/** One tap on an option commits to it. */
export function OptionButtons({
  prompt: { text, options, isScale },
  shuffleScope,
  onChoose,
}: OptionButtonsProps) {
  const seed = useShuffleSeed();
  return (
    <fieldset
      className={styles.options}
      aria-label={text.replaceAll('`', '')}
      data-columns={countColumns(options)}
    >
      {shuffle(options, ({ id }) => `${shuffleScope}/${id}`, isScale ? null : seed).map((option) => (
        <Button
          key={option.id}
          data-option={option.id}
          unavailable={option.isStruck}
          onClick={() => onChoose(option.id)}
        >
          <span>
            <InlineCode text={option.text} />
            {option.isStruck && <VisuallyHidden> (wrong)</VisuallyHidden>}
          </span>
        </Button>
      ))}
    </fieldset>
  );
}
