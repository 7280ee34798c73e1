import { STAGE_SIZES } from '#/engine/contracts';
import { useLesson, useStory } from '../LessonContext';
import styles from './NarrationText.module.css';

/** The prediction and the story as text. Shown, and its images loaded, only in print and without JavaScript. */
export function NarrationText() {
  const { base, slug } = useLesson();
  const story = useStory();
  const { question, options } = story.prediction;
  const [width, height] = STAGE_SIZES.wide;
  const steps = story.steps.map(({ title, caption }, i) => (
    <li key={caption}>
      <p>
        <b>{title}</b> {caption}
      </p>
      <img
        src={`${base}learn/${slug}/step-${i + 1}.svg`}
        alt={`The figure at step ${i + 1}: ${title ?? caption}`}
        loading="lazy"
        width={width}
        height={height}
      />
    </li>
  ));
  const stepsBeforeQuestion = story.steps.findIndex(({ asks }) => asks) + 1;
  return (
    <div className={styles.text} data-part="narration-text">
      <ol className={styles.steps}>{steps.slice(0, stepsBeforeQuestion)}</ol>
      <div className={styles.question}>
        <p>
          <b>Make a prediction.</b> {question} Decide before you read on.
        </p>
        <ul>
          {options.map(({ id, text }) => (
            <li key={id}>{text}</li>
          ))}
        </ul>
      </div>
      <ol className={styles.steps}>{steps.slice(stepsBeforeQuestion)}</ol>
    </div>
  );
}
