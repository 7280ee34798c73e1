/** Shows the run's result at the cursor as an icon and one sentence, followed by the scenario's verdicts. */

import { useRef } from 'react';
import type { CheckVerdict } from '#/checkers';
import type { Tone } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { useHasMetrics, useRun, useRunState } from '../run';
import { useHasBeenVisible } from '../use-has-been-visible';
import { useVerdicts } from './consistency/use-verdicts';
import { VerdictIcon } from './consistency/VerdictIcon';
import styles from './ResultLine.module.css';
import { ToneIcon } from './ToneIcon';

type VerdictDefinition = NonNullable<Scenario['verdicts']>[number];

/** `yes` and `no` are the scenario's labels for a check that passed and one that failed. */
function VerdictBadge({ yes, no, verdict }: { yes: string; no: string; verdict: CheckVerdict | 'none' }) {
  const label = verdict === 'ok' ? yes : verdict === 'violated' ? no : null;
  if (label === null) return null;
  return (
    <li className={styles.verdict} data-verdict={verdict}>
      <VerdictIcon verdict={verdict} />
      {label}
    </li>
  );
}

/** Shows the scenario's verdicts with its own labels, such as "Not consistent" or "Available". */
function VerdictBadges({ definitions }: { definitions: readonly VerdictDefinition[] }) {
  const run = useRun();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const listRef = useRef<HTMLUListElement>(null);
  // The checkers are large, so load them only once the run has started and the figure has been visible.
  const hasBeenVisible = useHasBeenVisible(listRef);
  const hasStarted = useRunState((s) => s.hasStarted);
  const { verdicts } = useVerdicts(hasStarted && hasBeenVisible);
  return (
    <ul ref={listRef} className={styles.verdicts} aria-label="Verdicts">
      {definitions.map((definition) => {
        if ('property' in definition) {
          // Every property holds trivially before the run starts, so show nothing yet.
          const holds = hasStarted ? run.checkProperty(definition.property) : null;
          return (
            <VerdictBadge
              key={definition.property}
              {...definition}
              verdict={holds === null ? 'none' : holds ? 'ok' : 'violated'}
            />
          );
        }
        const result = verdicts?.models.find(({ model }) => model === definition.model);
        return <VerdictBadge key={definition.model} {...definition} verdict={result?.verdict ?? 'none'} />;
      })}
    </ul>
  );
}

export function ResultLine() {
  const run = useRun();
  const hasMetrics = useHasMetrics();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const previousResult = useRunState((s) => s.previousResult);
  const isSeeking = useRunState((s) => (s.seekTarget ?? null) !== null);
  const result = run.result(hasMetrics);
  const text = isSeeking ? 'Running…' : (result?.text ?? run.scenario.title);
  // There is no space for the previous result next to verdicts.
  const showsPrevious = previousResult !== null && previousResult !== text && !run.scenario.verdicts;
  const tone: Tone = isSeeking ? 'waiting' : (result?.tone ?? 'plain');
  return (
    <div className={styles.result} data-part="result" data-tone={tone}>
      <ToneIcon tone={tone} />
      <div className={styles.text}>
        <p role="status">{text}</p>
        {showsPrevious && <p className={styles.previous}>Before: {previousResult}</p>}
      </div>
      {run.scenario.verdicts && <VerdictBadges definitions={run.scenario.verdicts} />}
    </div>
  );
}
