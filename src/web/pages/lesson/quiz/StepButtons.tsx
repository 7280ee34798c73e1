import { CheckIcon, CloseIcon } from '#/web/ui';
import styles from './Quiz.module.css';
import type { QuizStep } from './use-quiz-steps';

interface StepButtonsProps {
  steps: readonly QuizStep[];
  /** The index after the last step is the recap. */
  activeIndex: number;
  onSelect: (index: number) => void;
}

function getAppearance({ isDone, sectionToReread }: QuizStep) {
  if (sectionToReread) return { className: styles.missed, status: ', done with a miss', Icon: CloseIcon };
  if (isDone) return { className: styles.done, status: ', done', Icon: CheckIcon };
  return { className: undefined, status: '', Icon: null };
}

export function StepButtons({ steps, activeIndex, onSelect }: StepButtonsProps) {
  const getProps = (index: number) =>
    ({ 'aria-current': index === activeIndex ? 'step' : undefined, onClick: () => onSelect(index) }) as const;
  return (
    <nav aria-label="Quiz steps" className={styles.steps}>
      {steps.map((step, i) => {
        const { kind, id, title } = step;
        const { className, status, Icon } = getAppearance(step);
        return (
          <button
            key={`${kind} ${id}`}
            type="button"
            className={className}
            aria-label={`Step ${i + 1}: ${title}${status}`}
            title={title}
            {...getProps(i)}
          >
            <span>{Icon ? <Icon size={16} /> : i + 1}</span>
          </button>
        );
      })}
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
