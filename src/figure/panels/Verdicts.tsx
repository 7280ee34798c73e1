/** The verdicts that a scenario names beside its result, in its own words: "Not consistent", "Available". */

import { useRef } from 'react';
import type { Judged } from '#/checkers';
import type { Scenario } from '#/scenario/schema/scenario';
import { useRun, useRunState } from '../run';
import { useSeen } from '../use-seen';
import { useJudging } from './consistency/use-judging';
import { VerdictMark } from './consistency/VerdictMark';
import styles from './Says.module.css';

type Named = NonNullable<Scenario['verdicts']>[number];

function Verdict({ yes, no, verdict }: { yes: string; no: string; verdict: Judged | 'none' }) {
  const words = verdict === 'ok' ? yes : verdict === 'violated' ? no : null;
  if (words === null) return null;
  return (
    <li className={styles.verdict} data-verdict={verdict}>
      <VerdictMark verdict={verdict} />
      {words}
    </li>
  );
}

export function Verdicts({ named }: { named: readonly Named[] }) {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const box = useRef<HTMLUListElement>(null);
  // Judges are large to fetch: not before somebody has played, nor for a comparison that is far down the page.
  const seen = useSeen(box);
  const begun = useRunState((s) => s.begun);
  const { verdicts } = useJudging(begun && seen);
  return (
    <ul ref={box} className={styles.verdicts} aria-label="Verdicts">
      {named.map((one) => {
        if ('property' in one) {
          // Before anything has happened every promise holds, which says nothing.
          const holds = begun ? run.promise(one.property) : null;
          return (
            <Verdict
              key={one.property}
              {...one}
              verdict={holds === null ? 'none' : holds ? 'ok' : 'violated'}
            />
          );
        }
        const found = verdicts?.models.find(({ model }) => model === one.model);
        return <Verdict key={one.model} {...one} verdict={found?.verdict ?? 'none'} />;
      })}
    </ul>
  );
}
