/** The choice between a review and a test. Loads the questions when one is started. */

import { parts } from 'virtual:lessons';
import { useState } from 'react';
import type { ListedLesson } from '#/web/pages/lesson/lesson-module';
import { shuffle } from '#/web/question/shuffle';
import { type Progress, useAllProgress } from '#/web/progress';
import { Link } from '#/web/router';
import { Button, Select } from '#/web/ui';
import { listFinished } from './list-finished';
import { loadItems } from './load-items';
import styles from './ReviewPage.module.css';
import { countReviewsLeft, getSchedule, MAX_REVIEWS_PER_DAY, toDay } from './review-schedule';
import type { Session } from './SessionView';
import { selectReview, selectTest, TEST_LENGTH } from './select-questions';

type Mode = Session['mode'];

const scopeOptions = [
  { value: 'all', label: 'The whole course' },
  ...parts.map(({ title }, index) => ({ value: String(index), label: title })),
];

const LOADING = 'Loading the questions…';
const MAX_NAMED_LESSONS = 3;

function formatMissing(missing: readonly ListedLesson[]): string | null {
  if (missing.length === 0) return null;
  const names = missing.length > MAX_NAMED_LESSONS ? '' : ` (${missing.map(({ term }) => term).join(', ')})`;
  const subject =
    missing.length === 1 ? `1 lesson${names} isn’t` : `${missing.length} lessons${names} aren’t`;
  return `${subject} downloaded yet, and the server can’t be reached. To get the missing questions, check your connection and reload this page.`;
}

const formatNothingDue = (days: number): string =>
  days < 1
    ? 'Nothing is due yet. Come back in a few hours.'
    : `Nothing is due today. Your next review is ${days === 1 ? 'tomorrow' : `in ${days} days`}.`;

export function SessionStart({ onStart }: { onStart: (session: Session) => void }) {
  const progress = useAllProgress();
  const [scope, setScope] = useState('all');
  const [status, setStatus] = useState<{ mode: Mode; text: string | null } | null>(null);
  const isLoading = status?.text === LOADING;
  const hasFinishedLesson = progress !== null && listFinished(progress).length > 0;

  async function startTest(): Promise<void> {
    const mode = 'test';
    setStatus({ mode, text: LOADING });
    const seed = String(Math.random());
    const candidates = parts.flatMap((part, index) =>
      scope === 'all' || scope === String(index) ? part.lessons : [],
    );
    const { items, missing } = await loadItems(
      shuffle(candidates, ({ slug }) => slug, seed),
      TEST_LENGTH,
    );
    const warning = formatMissing(missing);
    if (items.length === 0) setStatus({ mode, text: warning ?? 'This part has no practice questions.' });
    else onStart({ mode, seed, items: selectTest(items, seed), warning, answers: [], index: 0 });
  }

  async function startReview(current: Progress): Promise<void> {
    const mode = 'review';
    const nowMs = Date.now();
    const today = toDay(nowMs);
    if (countReviewsLeft(current, nowMs) === 0) {
      setStatus({
        mode,
        text: `You have reviewed ${MAX_REVIEWS_PER_DAY} questions today. Come back tomorrow.`,
      });
      return;
    }
    setStatus({ mode, text: LOADING });
    const { items, missing } = await loadItems(listFinished(current));
    const warning = formatMissing(missing);
    const due = selectReview(items, current, nowMs);
    if (due.length > 0) {
      onStart({ mode, seed: String(today), items: due, warning, answers: [], index: 0 });
      return;
    }
    const nextDay = Math.min(...items.map((item) => getSchedule(item, current, nowMs).dueDay));
    const text =
      items.length > 0
        ? formatNothingDue(nextDay - today)
        : 'Your finished lessons have no practice questions.';
    setStatus({ mode, text: warning ?? text });
  }

  return (
    <div className={styles.modes}>
      <section className={styles.panel}>
        <h2>Test yourself</h2>
        <p>{`Up to ${TEST_LENGTH} mixed questions. At the end, you see which sections to reread.`}</p>
        <Select label="Questions from" value={scope} options={scopeOptions} onChange={setScope} />
        <Button
          variant="primary"
          unavailable={isLoading || progress === null}
          onClick={() => void startTest()}
        >
          Start the test
        </Button>
        <p role="status">{status?.mode === 'test' && status.text}</p>
      </section>
      <section className={styles.panel}>
        <h2>Today’s review</h2>
        <p>
          {`Questions from the lessons that you have finished, at most ${MAX_REVIEWS_PER_DAY} a day. Missed questions come first. Each right answer makes the wait for that question longer.`}
        </p>
        {hasFinishedLesson && (
          <Button unavailable={isLoading} onClick={() => void startReview(progress)}>
            Start today’s review
          </Button>
        )}
        {progress && !hasFinishedLesson && (
          <p>
            There is nothing to review yet. <Link to="/course/">Finish a lesson</Link> first.
          </p>
        )}
        <p role="status">{status?.mode === 'review' && status.text}</p>
      </section>
    </div>
  );
}
