import { CheckIcon, cx } from '#/web/ui';
import styles from './Quiz.module.css';
import type { QuizStep } from './use-quiz-steps';

interface StepButtonsProps {
  steps: readonly QuizStep[];
  /** The index after the last step is the recap. */
  activeIndex: number;
  onSelect: (index: number) => void;
}

export function StepButtons({ steps, activeIndex, onSelect }: StepButtonsProps) {
  const getProps = (index: number) =>
    ({ 'aria-current': index === activeIndex ? 'step' : undefined, onClick: () => onSelect(index) }) as const;
  return (
    <nav aria-label="Quiz steps" className={styles.steps}>
      {steps.map(({ kind, id, title, isDone }, i) => (
        <button
          key={`${kind} ${id}`}
          type="button"
          className={cx(isDone && styles.done)}
          aria-label={`Step ${i + 1}: ${title}${isDone ? ', done' : ''}`}
          title={title}
          {...getProps(i)}
        >
          <span>{isDone ? <CheckIcon size={16} /> : i + 1}</span>
        </button>
      ))}
      <button type="button" {...getProps(steps.length)}>
        <span>Recap</span>
      </button>
      {steps[activeIndex]?.isDone === false && (
        <button
          type="button"
          className={styles.skip}
          aria-label="Skip this step"
          onClick={() => onSelect(activeIndex + 1)}
        >
          Skip
        </button>
      )}
    </nav>
  );
}
