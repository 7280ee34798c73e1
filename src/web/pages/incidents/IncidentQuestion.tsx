import { type ReactNode, useId } from 'react';
import { AnswerMark } from '#/web/question/AnswerMark';
import { attachUnits, Button, useAnnouncement, VisuallyHidden } from '#/web/ui';
import { type FallacyId, fallacies, type Incident } from '../../../../lessons/incidents';
import styles from './IncidentQuestion.module.css';

const FALLACY_IDS = Object.keys(fallacies) as FallacyId[];

interface IncidentQuestionProps {
  incident: Incident;
  title: ReactNode;
  /** The ids of the fallacies that were chosen, oldest first. */
  misses: readonly string[];
  onChoose: (id: FallacyId) => void;
  onShowAnswer: () => void;
}

function Feedback({ incident, missId }: { incident: Incident; missId: FallacyId | undefined }) {
  const ref = useAnnouncement<HTMLParagraphElement>();
  if (!missId)
    return (
      <p className={styles.feedback}>
        A fallacy is a false belief. Pick the one that explains this incident best.
      </p>
    );
  const against: Partial<Record<FallacyId, string>> = incident.against;
  const isClose = incident.close.some((id) => id === missId);
  return (
    <p ref={ref} className={styles.feedback} data-part="feedback">
      <span>
        <strong>{isClose ? 'Almost.' : 'Not this one.'}</strong>{' '}
        {`You would have seen ${fallacies[missId].symptom}. ${against[missId]}`}
      </span>
    </p>
  );
}

/** An incident's story and log, and the eight fallacies to choose from. */
export function IncidentQuestion({ incident, title, misses, onChoose, onShowAnswer }: IncidentQuestionProps) {
  const questionId = useId();
  const missId = FALLACY_IDS.find((id) => id === misses.at(-1));
  return (
    <div className={styles.container} data-part="panel">
      <div className={styles.frame}>
        <div className={styles.report}>
          <div className={styles.title}>
            {title}
            <span>An invented incident</span>
          </div>
          <p>{attachUnits(incident.story)}</p>
          <pre translate="no">{incident.log.join('\n')}</pre>
        </div>
        <div className={styles.answers}>
          <p id={questionId} className={styles.question}>
            Which fallacy caused this?
          </p>
          <fieldset className={styles.choices} aria-labelledby={questionId}>
            {FALLACY_IDS.map((id) => (
              <button
                key={id}
                type="button"
                data-missed={misses.includes(id) || undefined}
                data-latest={id === missId || undefined}
                onClick={() => onChoose(id)}
              >
                <strong>{fallacies[id].name}</strong> <span>{fallacies[id].meaning}</span>
                {misses.includes(id) && (
                  <span className={styles.mark}>
                    <AnswerMark isCorrect={false} />
                    <VisuallyHidden>Wrong.</VisuallyHidden>
                  </span>
                )}
              </button>
            ))}
          </fieldset>
          <Feedback incident={incident} missId={missId} />
          <Button variant="quiet" className={styles.showMe} onClick={onShowAnswer}>
            Show me
          </Button>
        </div>
      </div>
    </div>
  );
}
