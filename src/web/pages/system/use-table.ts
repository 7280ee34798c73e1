/** Computes a system's table and the playback of one fault, each in a worker. An edit cancels what is stale. */

import { startTransition, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { Table } from '#/course/system/compare';
import { type Fault, getFaultKey, getRowKey, isSameFault, listFaults } from '#/course/system/fault';
import type { System } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import type { PlayedFault } from '#/web/workers/system-jobs';
import { createSystemClient } from './create-system-client';

const tableClient = createSystemClient();
const playClient = createSystemClient();

/** Finished tables, so that Undo and a return to a system need no new runs. The oldest is first. */
const finishedRows = new Map<string, readonly FaultRow[]>();
const MAX_FINISHED = 20;
const NO_ROWS: readonly FaultRow[] = [];
/** Rows that arrive within this time are shown together, because each change of the page can make a frame late. */
const ROW_BATCH_MS = 300;

/** Identifies what a table depends on. Rows refer to parts by id, so renaming one changes nothing. */
const getTableKey = ({ parts, calls, kinds, users }: System): string =>
  JSON.stringify([parts.map((part) => ({ ...part, name: '' })), calls, kinds, users]);

export interface TableState {
  /** Those that are known so far. The first is the row without a fault. */
  readonly rows: readonly FaultRow[];
  readonly rowCount: number;
  readonly isDone: boolean;
  readonly hasFailed: boolean;
  /** The table from before the latest edit. If that wasn't finished, it is computed after this one. */
  readonly previous: Table | null;
}

/** Finds the row of exactly this fault. */
export const findRow = (rows: readonly FaultRow[], fault: Fault | null): FaultRow | undefined =>
  rows.find((row) => isSameFault(row.fault, fault));

/** Finds the row that stands for a fault, which for a slowdown is the part's worst. */
export const findTableRow = (rows: readonly FaultRow[], fault: Fault | null): FaultRow | undefined =>
  rows.find((row) => getRowKey(row.fault) === getRowKey(fault));

/** Computes a system's rows, unless they are known or `isWanted` is false. */
function useRows(system: System, isWanted: boolean) {
  const key = getTableKey(system);
  const [job, setJob] = useState({ key, rows: NO_ROWS, hasFailed: false });
  const getSystem = useEffectEvent(() => system);

  useEffect(() => {
    if (!isWanted || finishedRows.has(key)) return;
    const controller = new AbortController();
    let rows: readonly FaultRow[] = [];
    let timer: ReturnType<typeof setTimeout> | undefined;
    function showRows(hasFailed = false): void {
      clearTimeout(timer);
      timer = undefined;
      if (!controller.signal.aborted) startTransition(() => setJob({ key, rows, hasFailed }));
    }
    function onProgress(row: FaultRow): void {
      rows = [...rows, row];
      timer ??= setTimeout(() => showRows(), ROW_BATCH_MS);
    }
    tableClient.run('reportRows', getSystem(), { signal: controller.signal, onProgress }).then(
      () => {
        finishedRows.set(key, rows);
        for (const oldKey of [...finishedRows.keys()].slice(0, -MAX_FINISHED)) finishedRows.delete(oldKey);
        showRows();
      },
      () => showRows(true),
    );
    return () => controller.abort();
  }, [key, isWanted]);

  const rows = finishedRows.get(key) ?? (job.key === key ? job.rows : NO_ROWS);
  const rowCount = useMemo(() => 1 + listFaults(system).length, [system]);
  const isDone = rows.length === rowCount;
  return { key, rows, rowCount, isDone, hasFailed: job.key === key && job.hasFailed };
}

export function useTable(system: System): TableState {
  const { key, ...table } = useRows(system, true);
  // The two latest systems whose tables were shown. The one that was opened counts, even if an edit came too soon for that.
  const [[latest, earlier], setShown] = useState<readonly [System, System?]>([system]);
  const isLatest = getTableKey(latest) === key;
  if (table.isDone && !isLatest) setShown([system, latest]);
  const before = isLatest ? earlier : latest;
  const old = useRows(before ?? system, before !== undefined && table.isDone);
  const previous = useMemo(
    () => (before && old.isDone ? { system: before, rows: old.rows } : null),
    [before, old.isDone, old.rows],
  );
  return { ...table, previous };
}

/**
 * Prepares a fault for playback. Returns null while that takes, if it fails, or if nothing is played.
 * @param fault Null is the run without a fault, and undefined plays nothing.
 */
export function usePlayedFault(
  system: System,
  fault: Fault | null | undefined,
  rows: readonly FaultRow[],
): PlayedFault | null {
  const key = fault === undefined ? null : `${getFaultKey(fault)} ${getTableKey(system)}`;
  const [played, setPlayed] = useState<{ key: string; value: PlayedFault } | null>(null);
  const getInput = useEffectEvent(() => ({
    system,
    fault: fault ?? null,
    row: findRow(rows, fault ?? null),
  }));

  useEffect(() => {
    if (key === null) return;
    const controller = new AbortController();
    playClient.run('playFault', getInput(), { signal: controller.signal }).then(
      (value) => startTransition(() => setPlayed({ key, value })),
      // The table's worker fails for the same reasons, and the page reports that.
      () => {},
    );
    return () => controller.abort();
  }, [key]);

  return played?.key === key ? played.value : null;
}
