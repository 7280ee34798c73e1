/** Judges the writes to a lamp. A confirmed write is wrong once a replica throws it away for an older, different one. */

import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Params } from '#/engine/sim';
import { explainWrite } from './explain-write';
import { type LoggedWrite, WriteLog } from './write-log';

/**
 * `counted`: it was saved because its replica counted on from the version that both had, and not by a tie.
 * `skew`: it lost to the other replica's write, because their clocks differed.
 */
export type LampTag = Status | 'counted' | 'skew';

export interface LampFacts {
  /** Ann's latest write. Its outcome is null while she waits. */
  readonly latest: {
    readonly value: string;
    readonly outcome: 'ok' | 'failed' | 'unknown' | null;
    readonly isIgnored: boolean;
  } | null;
  /** Whether an update has been dropped since the replicas began to differ. */
  readonly hasMissedUpdate: boolean;
}

/** Returns null while Ann waits, or while the first update is under way and may yet lose. */
function getStatus({ completion, loss, arrival, stamped }: LoggedWrite): Status | null {
  if (!completion) return null;
  if (completion.outcome !== 'ok') return completion.outcome === 'failed' ? 'error' : 'unknown';
  if (loss) return 'wrong';
  if (arrival) return 'right';
  return stamped?.update.end ? 'unsynced' : null;
}

function listTags({ stamped, met, arrival, loss }: LoggedWrite, status: Status): LampTag[] {
  if (!stamped) return [status];
  if (stamped.cell.timestamp.isCounter)
    return status === 'right' && arrival?.stored === met ? [status, 'counted'] : [status];
  const isAcrossReplicas = loss?.incoming.cell.timestamp.writer !== loss?.stored?.cell.timestamp.writer;
  return status === 'wrong' && isAcrossReplicas ? [status, 'skew'] : [status];
}

export function createLampJudge(
  { roundRobin }: Params,
  report: (outcome: Outcome<LampTag>) => void,
): RunningJudge<LampFacts> {
  let latest: LoggedWrite | undefined;
  let nowUs = 0;
  let hasMissedUpdate = false;

  const log = new WriteLog((write) => {
    if (write.invoked.id > (latest?.invoked.id ?? -1)) latest = write;
    const status = getStatus(write);
    if (status === null || status === write.reportedStatus) return;
    write.reportedStatus = status;
    // What happens to the write later belongs to a later outcome.
    const decided = { ...write };
    report({
      id: write.invoked.op,
      node: write.invoked.node,
      startUs: write.invoked.at,
      endUs: nowUs,
      status,
      listTags: () => listTags(decided, status),
      explain: () => explainWrite(decided, !roundRobin),
    });
  });

  return {
    onEntry(entry) {
      nowUs = entry.at;
      log.add(entry);
      if (log.copies.A === log.copies.B) hasMissedUpdate = false;
      else hasMissedUpdate ||= entry.type === 'dropped' && entry.kind === 'gossip';
    },
    getFacts: () => ({
      latest: latest
        ? {
            value: String(latest.invoked.value),
            outcome: latest.completion?.outcome ?? null,
            isIgnored: latest.reportedStatus === 'wrong',
          }
        : null,
      hasMissedUpdate,
    }),
  };
}
