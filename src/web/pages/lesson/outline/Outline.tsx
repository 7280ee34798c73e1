/** Shows a lesson's sections, what is done, where the reader is, and how long is left. */

import { useEffect, useMemo, useRef } from 'react';
import { getProgressStore, useLessonStatus, useSetting } from '#/web/progress/use-progress';
import { CheckIcon, ChevronDownIcon, cx, VisuallyHidden } from '#/web/ui';
import { useLesson } from '../LessonContext';
import type { LessonMinutes } from '../lesson-module';
import { useStandings } from '../quiz/use-standings';
import styles from './Outline.module.css';
import { estimateMinutesLeft, type OutlineEntry, useEntryStatuses } from './outline-entries';
import { useReadingPosition } from './use-reading-position';

const LIST_ID = 'lesson-outline';

/** Centres an entry in a list that is too long for the window. `scrollIntoView` would move the page too. */
function centreEntry(list: HTMLElement | null, index: number): void {
  const entry = list?.children[index];
  if (entry instanceof HTMLElement && list) list.scrollTop = entry.offsetTop - list.clientHeight / 2;
}

interface OutlineProps {
  entries: readonly OutlineEntry[];
  minutes: LessonMinutes;
}

/**
 * In a wide window it stands beside the text, and can be folded. In a narrow one its status lies in a gap of the site's
 * header, and opens the list as a popover, also without JavaScript.
 */
export function Outline({ entries, minutes }: OutlineProps) {
  const { slug, data } = useLesson();
  const isFinished = useLessonStatus(slug) === 'done';
  const isFolded = useSetting('outline') === 'folded';
  const listRef = useRef<HTMLOListElement>(null);
  const position = useReadingPosition(useMemo(() => entries.map(({ anchor }) => anchor), [entries]));
  const statuses = useEntryStatuses(entries);
  const { index, pathShare, isQuizInSight } = position;
  const openQuestions = useStandings(slug, data.quiz).map(({ open }) => open !== undefined);
  const isAnswering = isQuizInSight && openQuestions.includes(true);
  const tasks = entries.map(({ kind }, i) => ({ kind, status: statuses[i] }));
  const timeLeft =
    pathShare < 1 ? `${estimateMinutesLeft(minutes, position, tasks, openQuestions)} min left` : 'The end';
  const close = () => listRef.current?.hidePopover();
  useEffect(() => centreEntry(listRef.current, index), [index]);
  return (
    <nav
      aria-label="Outline of this lesson"
      className={cx('supplemental', styles.outline, isFolded && styles.folded)}
      data-part="outline"
    >
      <p className={styles.status}>
        <b>Outline</b> <span>{isFinished ? 'Finished' : timeLeft}</span>
        <button type="button" className={styles.open} aria-label="Show the outline" popoverTarget={LIST_ID}>
          <ChevronDownIcon size={16} />
        </button>
        <button
          type="button"
          className={styles.fold}
          aria-label="Outline"
          aria-controls={LIST_ID}
          aria-expanded={!isFolded}
          onClick={() => getProgressStore().setSetting('outline', isFolded ? 'open' : 'folded')}
        >
          <ChevronDownIcon size={16} />
        </button>
      </p>
      <progress aria-hidden className={styles.track} value={pathShare} />
      <ol
        ref={listRef}
        id={LIST_ID}
        popover="auto"
        className={styles.list}
        onToggle={() => centreEntry(listRef.current, index)}
      >
        {entries.map((entry, i) => {
          const status = statuses[i];
          const conclusion = entry.kind === 'puzzle' && status === 'done' && entry.conclusion;
          return (
            <li key={entry.anchor} data-status={status}>
              <a
                href={`#${entry.anchor}`}
                aria-current={i === index ? 'location' : undefined}
                onClick={close}
              >
                <span className={styles.mark}>{status === 'done' && <CheckIcon size={12} />}</span>
                <span>
                  {entry.kind === 'playground' && 'Playground: '}
                  {entry.title}
                </span>
                {status !== 'text' && (
                  <VisuallyHidden>{status === 'done' ? ', done' : ', to do'}</VisuallyHidden>
                )}
              </a>
              {conclusion && (
                <a
                  href={`#${conclusion.anchor}`}
                  className={styles.conclusion}
                  data-part="conclusion"
                  inert={isAnswering}
                  onClick={close}
                >
                  {conclusion.title}
                </a>
              )}
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
