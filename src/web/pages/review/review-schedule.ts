/** Computes review dates with FSRS, a spaced repetition algorithm. Days are counted from 1970-01-01. */

import { createEmptyCard, fsrs, type Grade, Rating } from 'ts-fsrs';
import { getLessonProgress, type PracticeAnswer, type Progress } from '#/web/progress';
import { type Card, getCardKey, getResult } from './practice-answers';

export const MAX_REVIEWS_PER_DAY = 12;
const DAY_MS = 86_400_000;
/** A day starts at this local hour, so that an evening's work doesn't end at midnight. */
const DAY_START_HOUR = 4;
/** A question rests this long after an answer, even if a new day has started. */
const MIN_REST_MS = 8 * 3_600_000;

// Short-term steps would repeat a question within minutes. Fuzz would make the replay of answers unstable.
const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false, maximum_interval: 365 });

/** Converts epoch milliseconds to a day. */
export function toDay(ms: number): number {
  const date = new Date(ms);
  return (
    Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / DAY_MS -
    Number(date.getHours() < DAY_START_HOUR)
  );
}

const grades = { right: Rating.Good, hinted: Rating.Hard, wrong: Rating.Again } as const;

interface Schedule {
  readonly dueDay: number;
  readonly isDue: boolean;
  /** True if the latest answer was wrong. */
  readonly isMissed: boolean;
}

/** Returns when an answer was given. A clock that was set back has redated it, so prefer its recorded time. */
const getTime = ({ answeredAtMs, originalAtMs }: PracticeAnswer, nowMs: number): number =>
  originalAtMs !== undefined && originalAtMs <= nowMs ? originalAtMs : answeredAtMs;

/** Returns the days to wait after the last of some answers, which are in time order. */
function getInterval(history: readonly { day: number; grade: Grade }[]): number {
  // After a long run of right answers, FSRS would wait several days even after a miss.
  if (history.at(-1)?.grade === Rating.Again) return 1;
  let card = createEmptyCard(new Date(0));
  let elapsedDays = 0;
  for (const [i, { day, grade }] of history.entries()) {
    // FSRS rewards a right answer after a long gap. A wrong clock can make a gap of years, so limit it.
    elapsedDays += Math.min(day - (history[i - 1]?.day ?? day), 2 * card.scheduled_days);
    card = scheduler.next(card, new Date(elapsedDays * DAY_MS), grade).card;
  }
  return card.scheduled_days;
}

/** Replays a card's first attempt in the quiz, dated to the day the lesson was finished, and its practice answers. */
export function getSchedule(card: Card, progress: Progress, nowMs: number): Schedule {
  const lessonProgress = getLessonProgress(progress, card.slug);
  const first = lessonProgress.firstAnswers[card.cardId];
  const quizResult = first && getResult(first);
  // NaN if the lesson is unfinished.
  const finishedDay = Date.parse(lessonProgress.finishedOn ?? '') / DAY_MS;
  const answers = progress.practice[getCardKey(card)] ?? [];
  const history = answers.map((answer) => ({
    day: toDay(getTime(answer, nowMs)),
    grade: grades[getResult(answer)],
  }));
  // A miss in an unfinished lesson is due at once. Its date only tells whether a practice answer came later.
  const missedDay =
    Date.parse((answers.length > 0 && lessonProgress.credits[card.cardId]?.aidedOn) || '') / DAY_MS;
  const quizDay = Number.isFinite(finishedDay) ? finishedDay : missedDay;
  if (quizResult && Number.isFinite(quizDay)) history.unshift({ day: quizDay, grade: grades[quizResult] });
  history.sort((a, b) => a.day - b.day);

  const latest = history.at(-1);
  const firstDueDay = Number.isFinite(finishedDay) ? finishedDay + 1 : 0;
  const dueDay = latest ? latest.day + getInterval(history) : firstDueDay;
  const isRested = answers.every((answer) => nowMs - getTime(answer, nowMs) >= MIN_REST_MS);
  return {
    dueDay,
    isDue: dueDay <= toDay(nowMs) && isRested,
    isMissed: latest ? latest.grade === Rating.Again : quizResult === 'wrong',
  };
}

/** Returns how many more questions may be reviewed today. Answers in Test me count, and those in the final test don't. */
export function countReviewsLeft({ practice }: Progress, nowMs: number): number {
  const reviews = Object.values(practice)
    .flat()
    .filter((answer) => answer.mode === 'review' && toDay(getTime(answer, nowMs)) === toDay(nowMs));
  return Math.max(0, MAX_REVIEWS_PER_DAY - reviews.length);
}
