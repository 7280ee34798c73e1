/** Asks a session's questions one at a time, under a slim bar. Together they fill the window. */

import { useEffect, useRef, useState } from 'react';
import { loadProtocol } from '#/protocols/load-protocol';
import { getProgressStore, ProgressWarning } from '#/web/progress';
import type { SavedResponses } from '#/web/question';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, CloseIcon, IconButton } from '#/web/ui';
import { loadPool } from './load-pools';
import { getCardKey, getResult } from './practice-answers';
import styles from './SessionView.module.css';
import { getSectionPath, type Session, type Step } from './use-session';

const TITLES = { 'final-test': 'Test', review: 'Review' } as const;

interface SessionViewProps {
  mode: keyof typeof TITLES;
  /** Must not be over. */
  session: Session;
  onChange: (session: Session) => void;
}

/** Returns null if the lesson can't be fetched, or no longer has the question. */
async function loadStep(slug: string, questionId: string) {
  const [pool, { QuestionPanel }, { getQuestionState }] = await Promise.all([
    loadPool(slug),
    import('#/web/question'),
    import('#/course/grading/question-state'),
  ]);
  const question = pool?.candidates.find((candidate) => candidate.question.id === questionId)?.question;
  if (!pool || !question) return null;
  const lesson = { slug, scenario: pool.scenario, module: await loadProtocol(pool.scenario.protocol) };
  const grade = ({ responses }: SavedResponses) =>
    getQuestionState(question, responses).isFirstAttemptCorrect;
  return { QuestionPanel, question, lesson, grade };
}

function StepPanel({ mode, session: { steps, index }, onChange }: SessionViewProps) {
  const { path } = useRouteContext();
  const step = steps[index] as Step;
  const { slug, questionId } = step;
  const [loaded, setLoaded] = useState<Awaited<ReturnType<typeof loadStep>>>();
  useEffect(() => {
    loadStep(slug, questionId).then(setLoaded, () => setLoaded(null));
  }, [slug, questionId]);
  if (loaded === undefined) return null;
  if (loaded === null)
    return (
      <p role="alert">This question didn’t load. Check your connection and reload the page, or skip it.</p>
    );

  const save = (saved: SavedResponses): void => {
    const isCorrect = loaded.grade(saved);
    let { result } = step;
    if (result === null && isCorrect !== null) {
      const answer = { mode, questionId, isCorrect, hints: saved.hints };
      getProgressStore().addPracticeAnswer(getCardKey(step), answer);
      result = getResult(answer);
    }
    onChange({ steps: steps.with(index, { ...step, saved, result }), index });
  };

  return (
    <loaded.QuestionPanel
      question={loaded.question}
      lesson={loaded.lesson}
      saved={step.saved}
      onChange={save}
      sectionUrl={hrefTo(path, getSectionPath(slug, step.section))}
      renderTitle={(title) => <h2>{title}</h2>}
      next={
        <Button variant="primary" onClick={() => onChange({ steps, index: index + 1 })}>
          {index + 1 < steps.length ? 'Next question' : 'See your results'}
        </Button>
      }
    />
  );
}

export function SessionView({ mode, session, onChange }: SessionViewProps) {
  const { steps, index } = session;
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step starts at its heading.
  useEffect(() => {
    ref.current?.querySelector('h1')?.focus({ preventScroll: true });
    ref.current?.scrollIntoView({ behavior: 'instant' });
  }, [index]);
  return (
    <div ref={ref} className={styles.session}>
      <div className={styles.bar}>
        <IconButton
          label="Stop"
          icon={<CloseIcon />}
          onClick={() => onChange({ steps, index: steps.length })}
        />
        <h1 tabIndex={-1}>{`${TITLES[mode]}: ${index + 1} of ${steps.length}`}</h1>
        <div className={styles.steps} aria-hidden="true">
          {steps.map((step, i) => (
            <span key={getCardKey(step)} data-result={step.result} data-current={i === index || undefined} />
          ))}
        </div>
        <Button variant="quiet" onClick={() => onChange({ steps, index: index + 1 })}>
          Skip
        </Button>
      </div>
      <ProgressWarning isLive isDismissible />
      <StepPanel key={index} mode={mode} session={session} onChange={onChange} />
    </div>
  );
}
