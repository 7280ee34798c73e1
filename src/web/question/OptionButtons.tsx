import type { Prompt } from '#/course/grading/question-grader';
import { cx, VisuallyHidden } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import { AnswerMark } from './AnswerMark';
import styles from './OptionButtons.module.css';
import { shuffle, useShuffleSeed } from './shuffle';

/** The longest options, in characters, that fit a third and a half of a phone's width. */
const MAX_OPTION_LENGTH = { third: 6, half: 12 };

interface OptionButtonsProps {
  prompt: Prompt;
  /** Prompts with the same scope and options have the same order. */
  shuffleScope: string;
  /** The final answer. With it, no option can be chosen. */
  chosenId?: string | undefined;
  /** The right option, once it may be shown. */
  keyId?: string | undefined;
  onChoose: (id: string) => void;
}

/** One tap on an option commits to it. The options then stay in place, and get their marks. */
export function OptionButtons({ prompt, shuffleScope, chosenId, keyId, onChoose }: OptionButtonsProps) {
  const { options, isScale } = prompt;
  const seed = useShuffleSeed();
  const longest = Math.max(...options.map(({ text }) => text.length));
  const isRow = options.length <= 3 && longest <= MAX_OPTION_LENGTH.third;
  const isPaired = options.length === 4 && longest <= MAX_OPTION_LENGTH.half;

  function getState({ id, isStruck }: Prompt['options'][number]) {
    if (id === keyId) return 'right';
    if (isStruck) return 'wrong';
    if (id === chosenId) return keyId === undefined ? 'chosen' : 'wrong';
    return chosenId === undefined ? 'open' : 'other';
  }

  return (
    <fieldset
      className={cx(styles.options, isRow && styles.row, isPaired && styles.pairs)}
      aria-label={prompt.text.replaceAll('`', '')}
    >
      {shuffle(options, ({ id }) => `${shuffleScope}/${id}`, isScale ? null : seed).map((option) => {
        const state = getState(option);
        const isMarked = state === 'right' || state === 'wrong';
        return (
          <button
            key={option.id}
            type="button"
            data-option={option.id}
            data-state={state}
            data-chosen={option.id === chosenId}
            aria-disabled={state !== 'open'}
            onClick={state === 'open' ? () => onChoose(option.id) : undefined}
          >
            <AnswerMark isCorrect={isMarked ? state === 'right' : null} />
            <span>
              <InlineCode text={option.text} />
              {(isMarked || state === 'chosen') && <VisuallyHidden>{` (${state})`}</VisuallyHidden>}
            </span>
          </button>
        );
      })}
    </fieldset>
  );
}
