/** What the run has come to at the moment shown, in one sentence with a sign, and beside it the verdicts that the lesson speaks of. */

import type { Tone } from '#/protocols';
import { useCounted, useRun, useRunState } from '../run';
import styles from './Says.module.css';
import { ToneSign } from './ToneSign';
import { Verdicts } from './Verdicts';

export function Says() {
  const run = useRun();
  const counted = useCounted();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const before = useRunState((s) => s.before);
  const running = useRunState((s) => (s.towards ?? null) !== null);
  const result = run.result(counted);
  const says = running ? 'Running…' : (result?.says ?? run.scenario.title);
  // Beside verdicts there is no room for it.
  const compares = before !== null && before !== says && !run.scenario.verdicts;
  const tone: Tone = running ? 'waiting' : (result?.tone ?? 'plain');
  return (
    <div className={styles.says} data-part="result" data-tone={tone}>
      <ToneSign tone={tone} />
      <div className={styles.words}>
        <p role="status">{says}</p>
        {compares && <p className={styles.before}>Before: {before}</p>}
      </div>
      {run.scenario.verdicts && <Verdicts named={run.scenario.verdicts} />}
    </div>
  );
}
