/** Chooses the questions of the final test and of a review. */

import { findCurrent } from '#/course/grading/successors';
import { getIncidentCard, listIncidentAnswers } from '#/web/pages/incidents/incident-answers';
import { getLessonProgress, type Progress } from '#/web/progress';
import { shuffle } from '#/web/question/shuffle';
import { incidents } from '../../../../lessons/incidents';
import { type Card, getCardKey, listPracticeAnswers, listTestAnswers } from './practice-answers';
import { type Candidate, getLastSeenMs, NEVER_SEEN, type QuestionPool } from './question-pool';
import { countReviewsLeft, getSchedule, toDay } from './review-schedule';

/** A question to ask, and the card that its answer counts for. */
export interface SelectedQuestion extends Card {
  readonly questionId: string;
  /** The heading of the section that explains it. Empty for an incident, which a whole lesson explains. */
  readonly section: string;
}

/** The kinds of question that start a card. A skill takes too long for a daily review. */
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

const MAX_TOPIC_QUESTIONS = 8;

/**
 * Chooses questions of every kind from some lessons, finished or not: unseen ones first, taking turns between lessons.
 * @param coreSlugs The lessons that keep one unseen question for the final test, until all others have been asked.
 */
export function selectTopic(
  pools: readonly QuestionPool[],
  progress: Progress,
  coreSlugs: readonly string[],
): SelectedQuestion[] {
  const ranked = pools.flatMap((pool) => {
    const { slug } = pool;
    const sorted = sortByLastSeen(pool, progress);
    const keepsOne = coreSlugs.includes(slug) && listTestAnswers(progress, slug).length === 0;
    // A question's twin may be asked after a miss, so one sitting has only one of the two.
    return sorted
      .filter(
        (candidate) => candidate === sorted.find(({ originalId }) => originalId === candidate.originalId),
      )
      .map((candidate, index) => ({
        question: select({ slug, cardId: candidate.originalId }, candidate),
        lastSeenMs: getLastSeenMs(slug, candidate, progress),
        turn: keepsOne && index === 0 ? Number.MAX_SAFE_INTEGER : index - Number(keepsOne),
      }));
  });
  return ranked
    .sort((a, b) => a.lastSeenMs - b.lastSeenMs || a.turn - b.turn)
    .slice(0, MAX_TOPIC_QUESTIONS)
    .map(({ question }) => question);
}

/**
 * Returns a card id for each question that was ever answered. Unanswered questions only fill up to the length of
 * the quiz, so renaming a question neither resets its schedule nor adds a card.
 */
function listCardIds({ slug, candidates }: QuestionPool, progress: Progress): string[] {
  const answeredIds = Object.keys(getLessonProgress(progress, slug).firstAnswers).filter((id) => {
    const kind = candidates.find(({ question }) => question.id === id)?.question.kind;
    return kind === undefined || REVIEWED_KINDS.has(kind);
  });
  const ids = new Set([...answeredIds, ...listPracticeAnswers(progress, slug).map(({ cardId }) => cardId)]);
  const quiz = candidates.filter(
    ({ source, question }) => source === 'quiz' && REVIEWED_KINDS.has(question.kind),
  );
  for (const { question } of quiz) if (ids.size < quiz.length) ids.add(question.id);
  return [...ids];
}

interface ScheduledCard extends Card {
  readonly pool: QuestionPool;
  readonly isMissed: boolean;
}

/** Returns the questions that could be asked for a card, best first. */
function rankCandidates(
  { slug, cardId, pool, isMissed }: ScheduledCard,
  progress: Progress,
  isCore: boolean,
): Candidate[] {
  const sorted = sortByLastSeen(pool, progress);
  const questions = pool.candidates.map(({ question }) => question);
  const toCurrentId = (id: string) => findCurrent(questions, id)?.id ?? id;
  const cardIds = listCardIds(pool, progress).map(toCurrentId);
  const keptForTest = isCore && listTestAnswers(progress, slug).length === 0 ? sorted[0] : undefined;
  // After a miss, the question that was missed counts as the card's own, even if it only stood in.
  const lastId = listPracticeAnswers(progress, slug).findLast(
    (answer) => answer.cardId === cardId,
  )?.questionId;
  const ownId =
    (isMissed && sorted.find(({ question }) => question.id === lastId)?.originalId) || toCurrentId(cardId);

  function getRank(candidate: Candidate): number {
    const isUnseen = getLastSeenMs(slug, candidate, progress) === NEVER_SEEN;
    if (isUnseen && candidate === keptForTest) return 5;
    if (candidate.originalId === ownId) return isUnseen ? 0 : 2;
    if (cardIds.includes(candidate.originalId) || !REVIEWED_KINDS.has(candidate.question.kind)) return 4;
    return isUnseen ? 1 : 3;
  }
  return sortBy(sorted, getRank);
}

export interface Review {
  /** Those that are due, up to the daily limit: missed ones first, then the most overdue. */
  readonly questions: readonly SelectedQuestion[];
  /** Days until the next review: 0 if that is today, and Infinity without any card. */
  readonly waitDays: number;
}

/**
 * Chooses a different question for each card that is due at `nowMs`, and prefers unseen ones. An incident that was
 * answered is a card too, and is asked again as it is.
 * @param coreSlugs The lessons that keep one unseen question for the final test.
 */
export function selectReview(
  pools: readonly QuestionPool[],
  progress: Progress,
  nowMs: number,
  coreSlugs: readonly string[],
): Review {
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
    .slice(0, limit)
    .flatMap((card) => {
      if (!card.pool) return { slug: card.slug, cardId: card.cardId, questionId: card.cardId, section: '' };
      const candidate = rankCandidates(card, progress, coreSlugs.includes(card.slug)).find(
        (other) => !used.has(other),
      );
      if (!candidate) return [];
      used.add(candidate);
      return select(card, candidate);
    });
  const nextDay = Math.min(...cards.map(({ dueDay }) => dueDay));
  return { questions, waitDays: Math.max(nextDay - today, limit === 0 ? 1 : 0) };
}
