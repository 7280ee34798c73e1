/** Practice: what to do next, the exercises, Test me, the final test and the puzzles. It also runs their sittings. */

import { type ReactNode, useState } from 'react';
import { DRILLS, getDrillPath } from '#/course/drills/drills';
import { listEssentialResults } from '#/web/pages/course/essential-results';
import { summarizeIncidents } from '#/web/pages/incidents/IncidentsTile';
import { PuzzleList } from '#/web/pages/puzzles/PuzzleList';
import { emptyProgress, type Progress, useAllProgress } from '#/web/progress';
import { countResults, formatScore } from '#/web/progress/score';
import { Link, useRouteContext, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { sitePages } from '#/web/router/site-pages';
import { Button, useToast } from '#/web/ui';
import styles from './PracticePage.module.css';
import { planTestMe, TEST_ME_LENGTH } from './plan-test-me';
import { SessionResult } from './SessionResult';
import { SessionView } from './SessionView';
import { TestMe } from './TestMe';
import { countSteps, type SessionPlan, useSession } from './use-session';
import { WhatNext } from './WhatNext';

/** A sitting has a history entry of its own, with this query, so that Back returns to Practice. */
const SESSION_QUERY = '?session';

function Section({
  id,
  title,
  text,
  children,
}: {
  id: string;
  title: string;
  text: string;
  children: ReactNode;
}) {
  return (
    <section className={styles.section} aria-labelledby={id}>
      <div>
        <h2 id={id} tabIndex={-1}>
          {title}
        </h2>
        <p>{text}</p>
      </div>
      <div>{children}</div>
    </section>
  );
}

function Exercises({ progress }: { progress: Progress }) {
  const incidents = summarizeIncidents(progress);
  return (
    <ul className={styles.exercises}>
      {DRILLS.map((drill) => {
        const solvedCount = progress.drills[drill.id]?.solvedCount ?? 0;
        return (
          <li key={drill.id}>
            <Link to={`/${getDrillPath(drill)}`}>{drill.title}</Link>
            <small>{solvedCount > 0 && `${solvedCount} solved`}</small>
          </li>
        );
      })}
      <li>
        <Link to={incidents.to}>{sitePages.incidents.title}</Link>
        <small>{incidents.note}</small>
      </li>
    </ul>
  );
}

function FinalTestLink({ progress }: { progress: Progress }) {
  const score = countResults(listEssentialResults(progress).map(({ test }) => test?.result ?? null));
  return (
    <p className={styles.finalTest}>
      <Link to="/course/summary/">Open the final test</Link>
      <small>{`Its questions: ${formatScore(score)}`}</small>
    </p>
  );
}

export function PracticePage() {
  const loadedProgress = useAllProgress();
  const progress = loadedProgress ?? emptyProgress;
  const { path, navigate } = useRouteContext();
  const toast = useToast();
  const { session, isActive, start, restore, change } = useSession();
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [isLoading, setIsLoading] = useState(false);
  const isInSession = useSearch() === SESSION_QUERY && countSteps(session) > 0;
  // Back leaves a sitting with one tap, often by mistake.
  const [lastSession, setLastSession] = useState(session);
  if (isInSession && lastSession !== session) setLastSession(session);
  if (isInSession && isActive) return <SessionView session={session} onChange={change} />;
  if (isInSession) return <SessionResult session={session} progress={progress} onRetry={start} />;

  const open = (plan: SessionPlan) => navigate(`/${path}${SESSION_QUERY}`, () => start(plan));

  const resume = lastSession.index < countSteps(lastSession) && (
    <Button
      variant="primary"
      className={styles.resume}
      onClick={() => navigate(`/${path}${SESSION_QUERY}`, () => restore(lastSession))}
    >
      {`Continue your ${lastSession.mode === 'review' ? 'review' : 'test'}: ${lastSession.index + 1} of ${countSteps(lastSession)}`}
    </Button>
  );

  async function startTestMe(slugs: readonly string[]): Promise<void> {
    const { pathname } = location;
    setIsLoading(true);
    const plan = await planTestMe(slugs);
    setIsLoading(false);
    if (location.pathname !== pathname) return;
    if (plan) open(plan);
    else
      toast({
        text: 'Some of these lessons aren’t downloaded yet. Check your connection and reload the page, or select other lessons.',
      });
  }

  return (
    <div className={styles.page}>
      <div className={styles.top}>
        <PageTitle>Practice</PageTitle>
        <a href="#test-me">Scores</a>
        <a href="#puzzles">Puzzles</a>
      </div>
      <noscript>
        <p>Practice needs JavaScript. You can read the lessons without it.</p>
      </noscript>
      {resume}
      <WhatNext
        progress={loadedProgress}
        isLoading={isLoading}
        onReview={open}
        onTest={(slugs) => void startTestMe(slugs)}
      />
      <Section id="exercises" title="Exercises" text="Work through a case.">
        <Exercises progress={progress} />
      </Section>
      <Section
        id="test-me"
        title="Scores and Test me"
        text={`Select topics, or single lessons in them. You get up to ${TEST_ME_LENGTH} questions and exercises, without hints.`}
      >
        <TestMe
          progress={progress}
          selected={selected}
          onSelect={setSelected}
          isLoading={isLoading}
          onStart={() => void startTestMe(selected)}
          resume={selected.length > 0 && resume}
        />
      </Section>
      <Section id="final-test" title="The final test" text="It covers the essential lessons.">
        <FinalTestLink progress={progress} />
      </Section>
      <Section id="puzzles" title="Puzzles" text="Break a system, defend it, or build one.">
        <PuzzleList />
      </Section>
    </div>
  );
}
