/** The result of a review or of Test me: for each topic, its score and what to reread or practise. */

import { lessons } from 'virtual:lessons';
import { getDrillPath } from '#/course/drills/drills';
import { hasLesson, topics } from '#/web/pages/course/course-outline';
import { drawCaseId } from '#/web/pages/drill/draw-case-id';
import { type Progress, SaveFileOffer } from '#/web/progress';
import { countResults, formatScore } from '#/web/progress/score';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Button } from '#/web/ui';
import { fallacies, incidents } from '../../../../lessons/incidents';
import { getScore } from './lesson-score';
import { INCIDENT_SLUG } from './practice-answers';
import { ScoreBar } from './ScoreBar';
import styles from './SessionResult.module.css';
import { SESSION_TITLES } from './SessionView';
import { getSectionPath, type ReviewSession, type SessionPlan, type SessionQuestion } from './use-session';

function describeQuestion({ slug, cardId, section }: SessionQuestion) {
  const incident = slug === INCIDENT_SLUG && incidents.find(({ id }) => id === cardId);
  if (!incident) return { slug, to: getSectionPath(slug, section), verb: 'Reread', title: section };
  const { lesson, name } = fallacies[incident.fallacy];
  return { slug: lesson, to: `/learn/${lesson}/`, verb: 'Reread', title: name };
}

/** Lists each step with its result, its lesson, and where to learn what it asks. */
const listOutcomes = ({ steps, cases = [] }: ReviewSession) => [
  ...steps.map((step) => ({ ...describeQuestion(step), result: step.result })),
  ...cases.map(({ drill, result }) => ({
    slug: drill.lessons[0],
    to: `/${getDrillPath(drill)}`,
    verb: 'Practise',
    title: drill.title,
    result,
  })),
];

type Outcomes = ReturnType<typeof listOutcomes>;

const scoreOutcomes = (outcomes: Outcomes) => countResults(outcomes.map(({ result }) => result));

/** Asks the misses again, and what a retry has skipped. An exercise gets a new case. */
function planRetry(session: ReviewSession): Required<Omit<SessionPlan, 'breaks'>> {
  const { mode, steps, cases = [], firstTry } = session;
  const isLeft = ({ result }: Pick<SessionQuestion, 'result'>) => result === 'wrong' || (firstTry && !result);
  return {
    mode,
    firstTry: firstTry ?? session,
    questions: steps.filter(isLeft),
    cases: cases
      .filter(isLeft)
      .map(({ drill, caseId }) => ({ drill, caseId: drawCaseId(drill, caseId.level) })),
  };
}

function Advice({ outcomes }: { outcomes: Outcomes }) {
  const open = outcomes.filter(({ result }) => result !== 'right');
  const missed = open.filter(({ result }) => result !== null);
  if (open.length === 0) return <p>Nothing to reread.</p>;
  // A learner who skipped all that they didn't know needs advice too.
  const listed = missed.length > 0 ? missed : open;
  return (
    <ul className={styles.advice}>
      {[...new Map(listed.map((outcome) => [outcome.to, outcome])).values()].map(
        ({ slug, to, verb, title, result }) => (
          <li key={to}>
            <small>{`${result ? verb : 'Not tried'} · ${lessons.find((lesson) => lesson.slug === slug)?.term}`}</small>{' '}
            <Link to={to}>{title}</Link>
          </li>
        ),
      )}
    </ul>
  );
}

interface SessionResultProps {
  session: ReviewSession;
  progress: Progress;
  onRetry: (plan: SessionPlan) => void;
}

export function SessionResult({ session, progress, onRetry }: SessionResultProps) {
  const outcomes = listOutcomes(session.firstTry ?? session);
  const retry = planRetry(session);
  const retryCount = retry.questions.length + retry.cases.length;
  return (
    <div className={styles.result}>
      <PageHeader title={`${SESSION_TITLES[session.mode]}: your result`} parent={['/practice/', 'Practice']}>
        {`${formatScore(scoreOutcomes(outcomes))}.`}
      </PageHeader>
      <div className={styles.retry}>
        {retryCount > 0 && (
          <Button variant="primary" isLarge onClick={() => onRetry(retry)}>
            {`Retry the ${retryCount} I missed`}
          </Button>
        )}
        {session.firstTry && (
          <p>{`Your retry: ${formatScore(scoreOutcomes(listOutcomes(session)))}. Retries don’t change your score.`}</p>
        )}
      </div>
      {topics.map((topic) => {
        const own = outcomes.filter(({ slug }) => hasLesson(topic, slug));
        return (
          own.length > 0 && (
            <section key={topic.id} className={styles.topic} aria-labelledby={topic.id}>
              <div>
                <h2 id={topic.id}>{topic.title}</h2>
                <p>{`This time: ${formatScore(scoreOutcomes(own))}`}</p>
                <p className={styles.total}>All quiz questions of this topic:</p>
                <ScoreBar score={getScore(topic.lessons, progress)} />
              </div>
              <Advice outcomes={own} />
            </section>
          )
        );
      })}
      <SaveFileOffer />
    </div>
  );
}
