/** The top of a sandbox: who has won, the dare, and what became of the guarantee and the price. */

import { listPromises, type SandboxResult } from '#/course/puzzles/sandbox';
import type { Sandbox } from '#/course/schema/sandbox';
import { attachUnits } from '#/web/ui';
import type { VerdictTone } from '../frame/Headline';
import { PromiseBand } from '../frame/PromiseBand';
import { type PromiseItem, PromiseList } from '../frame/PromiseList';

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
    if (index === 0) return { text, state: 'broken' };
    // Without the label, a cross under "Not broken" reads as the attacker's win.
    return { text: result.isBroken ? text : `Cost: ${text}`, state: 'given up' };
  });
  return <PromiseList items={items} />;
}

export const SandboxBand = ({ sandbox, badge, tone, dare, result }: SandboxBandProps) => (
  <PromiseBand badge={badge} tone={tone} caption={<strong data-part="rules">{attachUnits(dare)}</strong>}>
    <Promises sandbox={sandbox} result={result} />
  </PromiseBand>
);
