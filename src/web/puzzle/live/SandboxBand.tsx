/** The top of a sandbox: who has won, the dare, and what became of the guarantee and the price. */

import { listPromises, type SandboxResult } from '#/course/puzzles/sandbox';
import type { Sandbox } from '#/course/schema/sandbox';
import { attachUnits } from '#/web/ui';
import type { VerdictTone } from '../frame/Headline';
import { type PromiseItem, PromiseList } from '../frame/PromiseList';
import styles from './SandboxBand.module.css';

interface SandboxBandProps {
  sandbox: Sandbox;
  badge: string;
  tone: VerdictTone | undefined;
  dare: string;
  /** Null while it would give the run's end away. */
  result: SandboxResult | null;
}

function Promises({ sandbox, result }: Pick<SandboxBandProps, 'sandbox' | 'result'>) {
  if (!result)
    return <PromiseList items={listPromises(sandbox).map(({ text }) => ({ text, state: 'open' }))} />;
  if (result.promises.length === 0) return <>{attachUnits(result.outcome.text)}.</>;
  const items = result.promises.map(({ text, failure }, index): PromiseItem => {
    if (!failure) return { text, state: 'kept' };
    return { text, state: index === 0 ? 'broken' : 'given up' };
  });
  return <PromiseList items={items} />;
}

export const SandboxBand = ({ sandbox, badge, tone, dare, result }: SandboxBandProps) => (
  <div className={styles.band} data-part="goal" data-tone={tone} tabIndex={-1}>
    <strong className={styles.badge} data-part="headline">
      {badge}
    </strong>{' '}
    <strong className={styles.dare} data-part="rules">
      {attachUnits(dare)}
    </strong>
    <div className={styles.promises}>
      <Promises sandbox={sandbox} result={result} />
    </div>
  </div>
);
