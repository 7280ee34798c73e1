/** The place of the logs of a run. What draws them is fetched only where a node has said that it keeps one. */

import { useMemo } from 'react';
import { later } from '../later';
import { useRun } from '../run';
import type { LogsProps } from './Logs';

const logs = later<LogsProps>(() => import('./Logs').then((m) => m.Logs));

export const fetchLogs = logs.fetch;

/** How high those of five servers are under the network of a phone. */
const ON_PHONE = 198;

export interface LaterLogsProps {
  /** In CSS pixels, which they keep to. */
  height: number;
}

export function LaterLogs({ height }: LaterLogsProps) {
  const run = useRun();
  // Looked up once: what a protocol describes, it describes from its first moment on.
  const roles = useMemo(
    () => [...new Set(run.view().nodes.flatMap((node) => (node.log ? [node.role] : [])))],
    [run],
  );
  return roles.length === 0 ? null : <Drawn roles={roles} height={height} />;
}

function Drawn(props: LogsProps) {
  const Logs = logs.useIt();
  if (Logs) return <Logs {...props} />;
  // Its place is kept, so that nothing moves when they come: neither the network beside them nor, on a phone, what is below.
  return (
    <div data-part="logs">
      <svg aria-hidden="true" width="1" height={ON_PHONE} />
    </div>
  );
}
