/** A lesson's puzzles, one at a time. Their code loads once the reader scrolls, into a box that reserves their height. */

import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useHasBeenVisible } from '#/web/figure';
import { getPuzzleProgress, type Progress } from '#/web/progress/progress';
import { useAllProgress } from '#/web/progress/use-progress';
import { Button, cx } from '#/web/ui';
import { useLesson } from '../LessonContext';
import quiz from '../questions/Quiz.module.css';
import { ResultIcon } from '../questions/Verdict';
import styles from './LessonPuzzles.module.css';
import { listLessonPuzzles } from './list-lesson-puzzles';

const NEAR_MARGIN = '100% 0px';

async function loadContent(slug: string) {
  const [{ SavedPuzzle }, { PrintedPuzzles }, puzzles] = await Promise.all([
    import('#/web/pages/puzzles/SavedPuzzle'),
    import('./PrintedPuzzles'),
    import('#/web/pages/puzzles/load-puzzles').then(({ loadPuzzles }) => loadPuzzles(slug)),
  ]);
  return { SavedPuzzle, PrintedPuzzles, puzzles };
}

/** Loads at the first scroll, because printing from the browser's menu can't wait for a download. */
function useContent(slug: string, isNear: boolean) {
  const [content, setContent] = useState<Awaited<ReturnType<typeof loadContent>>>();
  const [hasFailed, setHasFailed] = useState(false);
  useEffect(() => {
    if (content) return;
    const load = () =>
      void loadContent(slug).then(
        (loaded) => setContent((first) => first ?? loaded),
        () => setHasFailed(true),
      );
    if (isNear) return load();
    addEventListener('scroll', load, { once: true });
    return () => removeEventListener('scroll', load);
  }, [slug, isNear, content]);
  return { content, hasFailed: hasFailed && !content };
}

const isSolved = (progress: Progress | null, id: string): boolean =>
  progress !== null && getPuzzleProgress(progress, id).best !== null;

function goToQuiz(): void {
  const section = document.getElementById('the-quiz');
  section?.querySelector<HTMLElement>('[aria-current=step]')?.focus({ preventScroll: true });
  section?.scrollIntoView();
}

export function LessonPuzzles() {
  const { slug } = useLesson();
  const listed = listLessonPuzzles(slug);
  const ref = useRef<HTMLElement>(null);
  const isNear = useHasBeenVisible(ref, NEAR_MARGIN);
  const { content, hasFailed } = useContent(slug, isNear);
  const progress = useAllProgress();
  const [index, setIndex] = useState<number | null>(null);
  // Chosen once, so that a win stays on screen.
  if (index === null && progress)
    setIndex(
      Math.max(
        0,
        listed.findIndex(({ id }) => !isSolved(progress, id)),
      ),
    );
  const activeIndex = index ?? 0;
  const loaded = content?.puzzles[activeIndex];
  const next = listed[activeIndex + 1];

  function showNext(): void {
    flushSync(() => setIndex(activeIndex + 1));
    ref.current?.querySelector<HTMLElement>('h3')?.focus();
  }

  return (
    <section
      ref={ref}
      id="the-puzzles"
      data-part="puzzles"
      data-wide=""
      aria-label="Puzzles"
      className={styles.puzzles}
    >
      {listed.length > 1 && (
        <nav aria-label="This lesson’s puzzles" className={quiz.steps}>
          {listed.map(({ id, title }, i) => (
            <button
              key={id}
              type="button"
              className={quiz.step}
              aria-label={`Puzzle ${i + 1}: ${title}${isSolved(progress, id) ? ', solved' : ''}`}
              aria-current={i === activeIndex ? 'step' : undefined}
              onClick={() => setIndex(i)}
            >
              <span>{i + 1}</span>
              {isSolved(progress, id) && <ResultIcon isCorrect />}
            </button>
          ))}
        </nav>
      )}
      <div className={cx(styles.box, 'screen-only')}>
        {hasFailed && (
          <p role="alert">The puzzles didn’t load. Check your connection, and reload the page.</p>
        )}
        {isNear && progress && content && loaded && (
          <content.SavedPuzzle
            loaded={loaded}
            renderTitle={(title) => <h3 tabIndex={-1}>{title}</h3>}
            next={
              <Button variant="primary" onClick={next ? showNext : goToQuiz}>
                {`Next: ${next?.title ?? 'the quiz'}`}
              </Button>
            }
          />
        )}
      </div>
      {content ? (
        <content.PrintedPuzzles puzzles={content.puzzles} />
      ) : (
        <p
          className={styles.fallback}
        >{`Puzzles to play in a browser with JavaScript: ${listed.map(({ title }) => title).join('; ')}.`}</p>
      )}
    </section>
  );
}
