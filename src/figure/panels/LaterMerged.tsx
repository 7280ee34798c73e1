/** The place of the merged log of a run. What draws it is fetched only where the logs of a run are merged. */

import { later } from '../later';
import { useRun, useRunState } from '../run';
import type { MergedProps } from './Merged';

const merged = later<MergedProps>(() => import('./Merged').then((m) => m.Merged));

export const fetchMerged = merged.fetch;

/** How high it is, as the style sheet has it. */
const [HEAD, LINE, CUT] = [25, 18, 20];

export function LaterMerged() {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const log = run.merged?.() ?? null;
  return log && <Drawn log={log} />;
}

function Drawn({ log }: Pick<MergedProps, 'log'>) {
  const run = useRun();
  const Merged = merged.useIt();
  if (Merged) return <Merged log={log} scenario={run.scenario} />;
  // Its place is kept, so that nothing moves when it comes: neither the network beside it nor, on a phone, what is below.
  return (
    <div data-part="logs">
      <svg aria-hidden="true" width="1" height={HEAD + LINE * log.lines.length + (log.cut ? CUT : 0)} />
    </div>
  );
}
