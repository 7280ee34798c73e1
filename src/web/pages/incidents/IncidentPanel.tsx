/** “Which fallacy caused this?”: the learner names the cause of an incident, and then watches its run. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { getCardKey } from '#/web/pages/review/practice-answers';
import { emptyProgress, getProgressStore, type Progress, useAllProgress } from '#/web/progress';
import { fallacies, type Incident } from '../../../../lessons/incidents';
import { IncidentQuestion } from './IncidentQuestion';
import { IncidentReplay } from './IncidentReplay';
import { getIncidentCard, listIncidentAnswers } from './incident-answers';
import type { LoadedIncident } from './load-incident';

/** The response of Show me. Any other is a fallacy's id. */
const SHOW_ME = 'show me';

const isFinal = ({ fallacy }: Incident, responses: readonly string[]): boolean =>
  [fallacy, SHOW_ME].includes(responses.at(-1) ?? '');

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
  const isFinished = isFinal(incident, responses);
  const ref = useRef<HTMLDivElement>(null);
  /** False while the responses are those of an earlier visit. */
  const [hasResponded, setHasResponded] = useState(false);
  const { lesson } = fallacies[incident.fallacy];
  useEffect(() => cacheLesson(lesson), [lesson]);
  // The button that had the focus is gone.
  useEffect(() => {
    if (isFinished && hasResponded) ref.current?.querySelector<HTMLElement>('[data-part=goal]')?.focus();
  }, [isFinished, hasResponded]);

  function respond(response: string): void {
    setHasResponded(true);
    if (response !== last) onChange([...responses, response], response === incident.fallacy);
  }

  return (
    <div ref={ref} data-announcer-scope="">
      {isFinished ? (
        <IncidentReplay
          {...props}
          renderTitle={renderTitle}
          isSolved={last !== SHOW_ME}
          isRestored={!hasResponded}
        />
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

/** Only the first attempt ever is an answer for Review, which asks again when that is due. */
async function saveResponses(
  incident: Incident,
  responses: readonly string[],
  isCorrect: boolean,
): Promise<void> {
  const { ready, store, addPracticeAnswer, saveIncident } = getProgressStore();
  saveIncident(incident.id, { responses, hints: 0, isFinished: isFinal(incident, responses) });
  await ready;
  if (listIncidentAnswers(store.getState().progress, incident.id).length === 0)
    addPracticeAnswer(getCardKey(getIncidentCard(incident.id)), { mode: 'review', isCorrect });
}

/** Up to 4.0.0, only the result of the first attempt was saved. */
function listResponses(progress: Progress, { id, fallacy }: Incident): readonly string[] {
  return (
    progress.incidents[id]?.responses ?? (listIncidentAnswers(progress, id)[0]?.isCorrect ? [fallacy] : [])
  );
}

/** An incident whose responses are kept in the learner's progress. */
export function IncidentPanel(props: IncidentPanelProps) {
  const { incident } = props.loaded;
  const progress = useAllProgress() ?? emptyProgress;
  return (
    <IncidentView
      key={incident.id}
      {...props}
      responses={listResponses(progress, incident)}
      onChange={(responses, isCorrect) => void saveResponses(incident, responses, isCorrect)}
    />
  );
}
