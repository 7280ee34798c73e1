/** “Which fallacy bit us?”: the learner names the cause of an incident, and then watches its run. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { getCardKey } from '#/web/pages/review/practice-answers';
import { getProgressStore } from '#/web/progress';
import { fallacies } from '../../../../lessons/incidents';
import { IncidentQuestion } from './IncidentQuestion';
import { IncidentReplay } from './IncidentReplay';
import { getIncidentCard, listIncidentAnswers } from './incident-answers';
import type { LoadedIncident } from './load-incident';

/** The response of Show me. Any other is a fallacy's id. */
const SHOW_ME = 'show me';

interface IncidentPanelProps {
  loaded: LoadedIncident;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
  /** A large button that leads on. It appears with the fix. */
  next?: ReactNode;
}

interface IncidentViewProps extends IncidentPanelProps {
  /** Oldest first. */
  responses: readonly string[];
  /** @param isCorrect About the latest response. Show me counts as a miss. */
  onChange: (responses: readonly string[], isCorrect: boolean) => void;
}

/** Stores nothing. A page sets its height with the CSS variable `--frame-height`, as for a puzzle. */
export function IncidentView({ responses, onChange, ...props }: IncidentViewProps) {
  const { loaded, renderTitle = (title) => <h3>{title}</h3> } = props;
  const { incident } = loaded;
  const last = responses.at(-1);
  const isFinished = last === incident.fallacy || last === SHOW_ME;
  const ref = useRef<HTMLDivElement>(null);
  const wasFinished = useRef(isFinished);
  const { lesson } = fallacies[incident.fallacy];
  useEffect(() => cacheLesson(lesson), [lesson]);
  // The button that had the focus is gone.
  useEffect(() => {
    if (isFinished && !wasFinished.current)
      ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus();
    wasFinished.current = isFinished;
  }, [isFinished]);

  function respond(response: string): void {
    onChange([...responses.filter((other) => other !== response), response], response === incident.fallacy);
  }

  return (
    <div ref={ref} data-announcer-scope="">
      {isFinished ? (
        <IncidentReplay {...props} renderTitle={renderTitle} isSolved={last !== SHOW_ME} />
      ) : (
        <IncidentQuestion
          incident={incident}
          title={renderTitle(incident.title)}
          misses={responses}
          onChoose={respond}
          onShowAnswer={() => respond(SHOW_ME)}
        />
      )}
    </div>
  );
}

/** Later attempts count only in Review, which asks when they are due. */
async function saveFirstAttempt(id: string, isCorrect: boolean): Promise<void> {
  const { ready, store, addPracticeAnswer } = getProgressStore();
  await ready;
  if (listIncidentAnswers(store.getState().progress, id).length === 0)
    addPracticeAnswer(getCardKey(getIncidentCard(id)), { mode: 'review', isCorrect });
}

function SavedIncident(props: IncidentPanelProps) {
  const [responses, setResponses] = useState<readonly string[]>([]);
  function change(next: readonly string[], isCorrect: boolean): void {
    setResponses(next);
    void saveFirstAttempt(props.loaded.incident.id, isCorrect);
  }
  return <IncidentView {...props} responses={responses} onChange={change} />;
}

/** Asks an incident, also one that was answered before, and saves the first attempt ever in the progress. */
export const IncidentPanel = (props: IncidentPanelProps) => (
  <SavedIncident key={props.loaded.incident.id} {...props} />
);
