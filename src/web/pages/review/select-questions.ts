/** Chooses the questions of the final test, of Test me and of a review. */

import { findCurrent } from '#/course/grading/successors';
import { getIncidentCard, listIncidentAnswers } from '#/web/pages/incidents/incident-answers';
import { getLessonProgress, hasFinishedLesson, type Progress } from '#/web/progress';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { shuffle } from '#/web/question/shuffle';
import { incidents } from '../../../../lessons/incidents';
import { findResult } from './lesson-score';
import { type Card, getCardKey, listMissedCardIds, listPracticeAnswers } from './practice-answers';
import { type Candidate, getLastSeenMs, NEVER_SEEN, type QuestionPool } from './question-pool';
import { countReviewsLeft, getSchedule, MAX_REVIEWS_PER_DAY, toDay } from './review-schedule';

/** A question to ask, and the card that its answer counts for. */
export interface SelectedQuestion extends Card {
  readonly questionId: string;
  /** The heading of the section that explains it. Empty for an incident, which a whole lesson explains. */
  readonly section: string;
}

/** The kinds of question that come back after a right answer. A skill takes too long for that. */
const REVIEWED_KINDS: ReadonlySet<string> = new Set([
  'predict',
  'breaking-point',
  'transfer',
  'possibilities',
]);

const select = ({ slug, cardId }: Card, { question }: Candidate): SelectedQuestion => ({
  slug,
  cardId,
  questionId: question.id,
  section: question.section,
});

/** Sorts by a number that is computed once for each candidate. */
const sortBy = (candidates: readonly Candidate[], getValue: (candidate: Candidate) => number): Candidate[] =>
  candidates
    .map((candidate) => ({ candidate, value: getValue(candidate) }))
    .sort((a, b) => a.value - b.value)
    .map(({ candidate }) => candidate);

/** Returns the unseen questions first, in the pool's order, then those that were seen longest ago. */
const sortByLastSeen = ({ slug, candidates }: QuestionPool, progress: Progress): Candidate[] =>
  sortBy(candidates, (candidate) => getLastSeenMs(slug, candidate, progress));

/** Returns one question for each lesson. It repeats a question only if the learner has seen them all. */
export const selectTest = (pools: readonly QuestionPool[], progress: Progress): SelectedQuestion[] =>
  pools.flatMap((pool) => {
    const [candidate] = sortByLastSeen(pool, progress);
    return candidate ? select({ slug: pool.slug, cardId: candidate.originalId }, candidate) : [];
  });

/** Takes the first item of each list, then the second of each, and so on. */
const interleave = <T>(lists: readonly (readonly T[])[]): T[] =>
  lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ item }) => item);

/** Returns each question of a quiz or its twin, whichever is fresher, with the result that counts in the score. */
function listQuiz(pool: QuestionPool, progress: Progress, seed: string) {
  const { slug, candidates } = pool;
  const sorted = sortByLastSeen(pool, progress);
  const originals = candidates.filter(
    ({ source, question, originalId }) => source === 'quiz' && question.id === originalId,
  );
  return shuffle(originals, ({ originalId }) => originalId, seed)
    .map((original) => {
      const candidate = sorted.find(({ originalId }) => originalId === original.originalId) ?? original;
      return {
        question: select({ slug, cardId: original.originalId }, candidate),
        result: findResult(slug, original.question, progress),
        lastSeenMs: getLastSeenMs(slug, candidate, progress),
      };
    })
    .sort((a, b) => a.lastSeenMs - b.lastSeenMs);
}

/**
 * Chooses the questions of Test me. Topics take turns, and so do the lessons of each. Untried questions alternate with
 * missed ones, and those that the learner knows come last.
 * @param topics The chosen lessons of each topic.
 */
export function selectTestMe(
  topics: readonly (readonly QuestionPool[])[],
  progress: Progress,
  count: number,
  seed: string,
): SelectedQuestion[] {
  const queues = topics.map((pools) => {
    const quizzes = shuffle(pools, ({ slug }) => slug, seed).map((pool) => listQuiz(pool, progress, seed));
    const listWith = (wanted: FirstAttemptResult | null) =>
      interleave(quizzes.map((quiz) => quiz.filter(({ result }) => result === wanted)));
    return [...interleave([listWith(null), listWith('wrong')]), ...listWith('hinted'), ...listWith('right')];
  });
  return interleave(queues)
    .slice(0, count)
    .map(({ question }) => question);
}

/**
 * Returns a card id for each question that was ever missed and, in a finished lesson, for each other one that was
 * answered, except skills. So a lesson that gains a question gains no card.
 */
function listCardIds({ slug, candidates }: QuestionPool, progress: Progress): string[] {
  const answeredIds = new Set([
    ...Object.keys(getLessonProgress(progress, slug).firstAnswers),
    ...listPracticeAnswers(progress, slug).map(({ cardId }) => cardId),
  ]);
  const missedIds = new Set(listMissedCardIds(progress, slug));
  const questions = candidates.map(({ question }) => question);
  return [...answeredIds].filter((id) => {
    const question = findCurrent(questions, id);
    if (!hasFinishedLesson(progress, slug)) return question && missedIds.has(id);
    return !question || missedIds.has(id) || REVIEWED_KINDS.has(question.kind);
  });
}

interface ScheduledCard extends Card {
  readonly pool: QuestionPool;
  readonly isMissed: boolean;
}

/**
 * Returns the questions that could be asked for a card, best first. A miss gets its own question or the twin. In a
 * finished lesson, any other card may ask an unseen question of the quiz instead, but never that of the final test.
 */
function rankCandidates({ slug, cardId, pool, isMissed }: ScheduledCard, progress: Progress): Candidate[] {
  const sorted = sortByLastSeen(pool, progress);
  const questions = pool.candidates.map(({ question }) => question);
  const toCurrentId = (id: string) => findCurrent(questions, id)?.id ?? id;
  const cardIds = listCardIds(pool, progress).map(toCurrentId);
  // After a miss, the question that was missed counts as the card's own, even if it only stood in.
  const lastId = listPracticeAnswers(progress, slug).findLast(
    (answer) => answer.cardId === cardId,
  )?.questionId;
  const ownId =
    (isMissed && sorted.find(({ question }) => question.id === lastId)?.originalId) || toCurrentId(cardId);
  const canStandIn = ({ source, question }: Candidate) =>
    source === 'quiz' && REVIEWED_KINDS.has(question.kind) && hasFinishedLesson(progress, slug);

  function getRank(candidate: Candidate): number {
    const isUnseen = getLastSeenMs(slug, candidate, progress) === NEVER_SEEN;
    if (candidate.originalId === ownId) return isUnseen || isMissed ? 0 : 2;
    if (cardIds.includes(candidate.originalId)) return 4;
    return isUnseen ? 1 : 3;
  }
  return sortBy(
    sorted.filter((candidate) => candidate.originalId === ownId || canStandIn(candidate)),
    getRank,
  );
}

export interface Review {
  /** Those that are due: missed ones first, then the most overdue. The daily limit holds back no miss. */
  readonly questions: readonly SelectedQuestion[];
  /** How many cards were missed when they were last asked, due or not. */
  readonly missedCount: number;
  /** How many of those aren't due yet. */
  readonly restingCount: number;
  /** Days until the next review: 0 if that is today, and Infinity without any card. */
  readonly waitDays: number;
}

/**
 * Chooses a different question for each card that is due at `nowMs`, and prefers unseen ones. An incident that was
 * answered is a card too, and is asked again as it is.
 */
export function selectReview(pools: readonly QuestionPool[], progress: Progress, nowMs: number): Review {
  const today = toDay(nowMs);
  const cards = [
    ...pools.flatMap((pool) =>
      listCardIds(pool, progress).map((cardId) => ({ slug: pool.slug, cardId, pool })),
    ),
    ...incidents
      .filter(({ id }) => listIncidentAnswers(progress, id).length > 0)
      .map(({ id }) => ({ ...getIncidentCard(id), pool: null })),
  ].map((card) => ({ ...card, ...getSchedule(card, progress, nowMs) }));
  const limit = countReviewsLeft(progress, nowMs);
  const used = new Set<Candidate>();
  const questions = shuffle(cards, getCardKey, String(today))
    .filter(({ isDue }) => isDue)
    .sort((a, b) => Number(b.isMissed) - Number(a.isMissed) || a.dueDay - b.dueDay)
    .filter(({ isMissed }, i) => i < (isMissed ? MAX_REVIEWS_PER_DAY : limit))
    .flatMap((card) => {
      if (!card.pool) return { slug: card.slug, cardId: card.cardId, questionId: card.cardId, section: '' };
      const candidate = rankCandidates(card, progress).find((other) => !used.has(other));
      if (!candidate) return [];
      used.add(candidate);
      return select(card, candidate);
    });
  const nextDay = Math.min(...cards.map(({ dueDay }) => dueDay));
  const missed = cards.filter(({ isMissed }) => isMissed);
  return {
    questions,
    missedCount: missed.length,
    restingCount: missed.filter(({ isDue }) => !isDue).length,
    waitDays: Math.max(nextDay - today, limit === 0 ? 1 : 0),
  };
}
