/** Asks the learner to set knobs so that a run meets a target. Failed runs don't count as attempts. */

import { useState } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
import { getTunableKnobs, gradeTune, type Settings } from '#/course/grading/tune';
import { isInformative } from '#/course/grading/unmet-conditions';
import { KnobFields } from '#/figure';
import { Button } from '#/ui';
import { useLesson } from '../../page/LessonContext';
import card from '../Card.module.css';
import { Explanation } from '../Explanation';
import { QuestionFrame } from '../QuestionFrame';
import { QuestionRun } from '../QuestionRun';
import { useQuestion } from '../use-question';
import styles from './kinds.module.css';

/** Formats settings as a semicolon-separated list of labels and values. */
function formatSettings(tunableKnobs: ReturnType<typeof getTunableKnobs>, settings: Settings): string {
  return tunableKnobs
    .map(({ knob, initial }) => {
      const value = settings[knob.id] ?? initial;
      // Labels that lead into their value, such as "Writes are stamped by", need no colon.
      const label = /(,| and| by| in| of)$/.test(knob.label) ? knob.label : `${knob.label}:`;
      if (knob.kind === 'switch') return `${label} ${value === true ? 'on' : 'off'}`;
      if (Array.isArray(knob.kind)) {
        const choiceLabel = knob.kind.find((choice) => choice.value === value)?.label ?? value;
        return `${label} ${choiceLabel}`;
      }
      return `${label} ${value}${knob.kind.unit === '' ? '' : ` ${knob.kind.unit}`}`;
    })
    .join('; ');
}

export function Tune({ question }: { question: QuestionOf<'tune'> }) {
  const { simulator } = useLesson();
  const { scenario, module } = simulator;
  const grade = (knobs: Settings) => gradeTune(question, knobs, scenario, module, simulator.runToEnd);
  const controller = useQuestion(
    question,
    (answer) => answer.kind === 'tune' && answer.knobs !== null && grade(answer.knobs).isMet,
  );
  const tunableKnobs = getTunableKnobs(question, scenario);
  const initialSettings: Settings = Object.fromEntries(
    tunableKnobs.map(({ knob, initial }) => [knob.id, initial]),
  );
  const [overrides, setOverrides] = useState<Settings>({});
  /** The settings of each run so far. */
  const [runs, setRuns] = useState<readonly Settings[]>([]);
  const settings: Settings = { ...initialSettings, ...overrides };
  const lastRun = runs.at(-1);
  const savedSettings = controller.answer?.kind === 'tune' ? controller.answer.knobs : null;
  const solution = { ...initialSettings, ...(savedSettings ?? question.solution) };
  const decoy =
    lastRun && question.decoys.find((d) => areSettingsEqual({ ...initialSettings, ...d.knobs }, lastRun));

  function run(): void {
    setRuns([...runs, settings]);
    if (grade(settings).isMet) controller.lock({ kind: 'tune', knobs: settings });
  }

  return (
    <QuestionFrame
      question={question}
      controller={controller}
      task="Tune it to a target"
      prompt={<p className={card.question}>{question.question}</p>}
      isStarted={runs.length > 0}
      actions={
        lastRun && (
          <Button onClick={() => controller.lock({ kind: 'tune', knobs: null })}>
            Show me settings that do it
          </Button>
        )
      }
      variant={controller.isRevealed ? grade(solution).variant : undefined}
      feedback={(heading) => (
        <>
          <h3 ref={heading} tabIndex={-1} className={card.heading}>
            {savedSettings ? 'Tuned so, the run meets the target' : 'Settings that meet the target'}
          </h3>
          <p>
            <span className={card.muted}>{savedSettings ? 'You set:' : 'Set so:'}</span>{' '}
            {formatSettings(tunableKnobs, solution)}.
          </p>
          <TargetResults question={question} checked={grade(solution).outcomes} />
          <p>{question.reason}</p>
        </>
      )}
    >
      {!controller.isRevealed && (
        <>
          <KnobFields
            knobs={tunableKnobs.map(({ knob: { advanced: _, ...knob }, initial }) => ({
              ...knob,
              default: initial,
            }))}
            getValue={(knob) => settings[knob.id] ?? knob.default}
            onChange={(id, value) => setOverrides({ ...overrides, [id]: value })}
          />
          <p>
            <Button variant="primary" onClick={run}>
              Run it with these settings
            </Button>
          </p>
          <div role="status" className={styles.group}>
            {lastRun && (
              <>
                <p>
                  <span className={card.muted}>Run {runs.length}:</span>{' '}
                  {formatSettings(tunableKnobs, lastRun)}.
                </p>
                <TargetResults question={question} checked={grade(lastRun).outcomes} />
                {decoy && <Explanation answer={decoy} />}
              </>
            )}
          </div>
          {lastRun && (
            <QuestionRun
              key={runs.length}
              variant={grade(lastRun).variant}
              buttonLabel={`Watch run ${runs.length}`}
            />
          )}
        </>
      )}
    </QuestionFrame>
  );
}

interface TargetResultsProps {
  question: QuestionOf<'tune'>;
  checked: ReturnType<typeof gradeTune>['outcomes'];
}

/** Lists each clause of the target and whether the run meets it. */
function TargetResults({ question, checked }: TargetResultsProps) {
  return (
    <ul className={styles.verdicts}>
      {question.labels.map((clause, i) => (
        <li key={clause}>
          Wanted: {clause}. {formatVerdict(checked[i])}
        </li>
      ))}
    </ul>
  );
}

/** Omits the observed value for properties, where it would only repeat the clause. */
function formatVerdict(checked: TargetResultsProps['checked'][number] | undefined): string {
  if (!checked || checked.holds) return 'So it is.';
  return 'property' in checked.check || !isInformative(checked) ? 'Not so.' : `Not so: ${checked.actual}.`;
}

const areSettingsEqual = (a: Settings, b: Settings): boolean =>
  Object.keys({ ...a, ...b }).every((id) => a[id] === b[id]);
