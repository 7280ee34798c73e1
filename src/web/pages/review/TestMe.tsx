/** Shows the score of each topic and lesson, and lets the learner select those to be tested on. */

import type { ListedLesson } from 'virtual:lessons';
import { type ReactNode, useState } from 'react';
import { formatCount } from '#/engine/text';
import { type Topic, topics } from '#/web/pages/course/course-outline';
import { MISSING_TOPICS } from '#/web/pages/course/missing-topics';
import type { Progress } from '#/web/progress';
import { formatScore } from '#/web/progress/score';
import { Button, Checkbox, VisuallyHidden } from '#/web/ui';
import { getScore, SCORE_RULE } from './lesson-score';
import { ScoreBar } from './ScoreBar';
import styles from './TestMe.module.css';

interface SelectionProps {
  progress: Progress;
  /** The slugs of the selected lessons. */
  selected: readonly string[];
  onSelect: (slugs: readonly string[]) => void;
}

function TopicRow({ topic, progress, selected, onSelect }: SelectionProps & { topic: Topic }) {
  const { title, lessons } = topic;
  const selectedCount = lessons.filter(({ slug }) => selected.includes(slug)).length;
  const isPartlySelected = selectedCount > 0 && selectedCount < lessons.length;
  const [isOpen, setIsOpen] = useState(isPartlySelected);
  function select(changed: readonly ListedLesson[], isSelected: boolean): void {
    const slugs = changed.map(({ slug }) => slug);
    const others = selected.filter((slug) => !slugs.includes(slug));
    onSelect(isSelected ? [...others, ...slugs] : others);
  }
  return (
    <li className={styles.topic}>
      <div className={styles.name}>
        <Checkbox
          label={title}
          checked={selectedCount > 0}
          onChange={(isSelected) => select(lessons, isSelected)}
        />
      </div>
      <ScoreBar score={getScore(lessons, progress)} />
      <button
        type="button"
        className={styles.toggle}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        {isPartlySelected && `${selectedCount} of `}
        {formatCount(lessons.length, 'lesson')}
        <VisuallyHidden>{` on ${title}`}</VisuallyHidden>
      </button>
      {isOpen && (
        <ul className={styles.lessons}>
          {lessons.map((lesson) => (
            <li key={lesson.slug}>
              <Checkbox
                label={lesson.term}
                checked={selected.includes(lesson.slug)}
                onChange={(isSelected) => select([lesson], isSelected)}
              />
              <small>{formatScore(getScore([lesson], progress))}</small>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}

export function TestMe({
  isLoading,
  onStart,
  resume,
  ...props
}: SelectionProps & {
  isLoading: boolean;
  onStart: () => void;
  /** The way back into a sitting, because Back returns to this place. */
  resume: ReactNode;
}) {
  const count = props.selected.length;
  const label = count > 0 ? `Test me on ${formatCount(count, 'lesson')}` : 'Select a topic to start';
  return (
    <>
      <div>
        <ul className={styles.topics}>
          {topics.map((topic) => (
            <TopicRow key={topic.id} topic={topic} {...props} />
          ))}
        </ul>
        <div className={styles.start} data-has-selection={count > 0 || undefined}>
          {resume && <div>{resume}</div>}
          <Button
            variant={resume ? 'plain' : 'primary'}
            isLarge={!resume}
            unavailable={count === 0 || isLoading}
            onClick={onStart}
          >
            {isLoading ? 'Loading the questions…' : label}
          </Button>
        </div>
      </div>
      <p className={styles.note}>{SCORE_RULE}</p>
      <p className={styles.note}>
        <b>Studying for an exam?</b> {`This course doesn’t teach ${MISSING_TOPICS}.`}
      </p>
    </>
  );
}
