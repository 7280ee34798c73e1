/** The failure table for the run's current settings. A click on a cell plays that run. */

import { useEffect, useState } from 'react';
import type { FailureTable as Table } from '#/engine/analysis/failure-table';
import { prefixRepair } from '#/engine/results/format-result';
import type { JudgedCommands } from '#/engine/results/judge-with-repair';
import { formatReason, getDisplayStatus } from '#/engine/results/result';
import { getFaultDefaults, NODE_FAULTS, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import type { KnobValues } from '#/web/player';
import { cx, Notice } from '#/web/ui';
import { formatNode } from '../format/names';
import { formatTime } from '../format/time';
import { type Run, useRun, useRunState } from '../run';
import styles from './FailureTable.module.css';
import { HarmTag, StatusIcon } from './StatusIcon';
import { summarizeFailures } from './summarize-failures';

/** Dragging a slider changes the settings on every frame, and each change restarts the worker's job. */
const DEBOUNCE_MS = 150;

/** Formats "200 ms" or "3 s", with a space that doesn't break. */
const formatSpan = (us: number): string =>
  (us >= 1_000_000 ? `${us / 1_000_000} s` : formatTime(us)).replace(' ', '\u00a0');

interface TableState {
  /** The table so far. */
  readonly table: Table | null;
  readonly error: string | null;
}

/** Computes the cells in a worker, again whenever the settings change. */
function useFailureTable(isActive: boolean): TableState {
  const run = useRun();
  const knobs = useRunState(run.knobOverrides);
  const [state, setState] = useState<TableState & { readonly run: Run; readonly knobs: KnobValues }>();
  useEffect(() => {
    if (!isActive) return;
    const controller = new AbortController();
    const { signal } = controller;
    let table: Table | null = null;
    const update = (newTable: Table | null, error: string | null = null) => {
      table = newTable;
      if (!signal.aborted) setState({ run, knobs, table, error });
    };
    const compute = () =>
      run
        .computeFailures({ signal, onProgress: update })
        .then(update, (error: Error) => update(table, error.message));
    const timer = setTimeout(compute, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [run, knobs, isActive]);
  return state?.run === run && state.knobs === knobs ? state : { table: null, error: null };
}

function Summary({ table }: { table: Table }) {
  const { counts, safety } = summarizeFailures(table);
  return (
    <>
      {counts.map(({ status, text }) => (
        <span key={text} className={styles.count}>
          <span aria-hidden="true">
            <StatusIcon status={status} />
          </span>
          {text}
          <span className="visually-hidden">. </span>
        </span>
      ))}
      {safety && <span>{safety}</span>}
    </>
  );
}

interface CellProps extends JudgedCommands {
  readonly isUnchanged?: boolean;
  readonly onPlay: (commands: readonly TimedCommand[]) => void;
}

function Cell({ commands, result, isRepaired, isUnchanged = false, onPlay }: CellProps) {
  const text = prefixRepair(result.text, isRepaired);
  const reason = formatReason(result);
  return (
    <button
      type="button"
      className={cx(styles.cell, isUnchanged ? styles.unchanged : styles.changed)}
      title={(isUnchanged ? text : reason) || undefined}
      onClick={() => onPlay(commands)}
    >
      <StatusIcon status={getDisplayStatus(result)} />
      <span>
        {isUnchanged ? (
          'No change'
        ) : (
          <>
            <HarmTag harm={result.harm} />
            {text}
          </>
        )}
        <span className="visually-hidden">{isUnchanged ? `: ${text}` : ` ${reason}`}</span>
      </span>
    </button>
  );
}

export interface FailureTableProps {
  /** False postpones the computation, as for a table that is off screen. */
  isActive?: boolean;
  /** Called just before a cell's run starts to play. */
  onPlay?: () => void;
}

export function FailureTable({ isActive = true, onPlay }: FailureTableProps) {
  const run = useRun();
  const { scenario } = run;
  const { table, error } = useFailureTable(isActive);
  const cells = table?.cells ?? [];
  const { atUs, downtimeUs, delayUs } = getFaultDefaults(scenario);
  const headings: Readonly<Record<NodeFault, string>> = {
    crash: 'Crashes',
    restart: `Restarts in ${formatSpan(downtimeUs)}`,
    partition: 'Partitioned',
    delay: `Delayed ${formatSpan(delayUs)}`,
  };
  const total = scenario.nodes.length * NODE_FAULTS.length;
  const play = (commands: readonly TimedCommand[]) => {
    onPlay?.();
    run.tries?.play({ commands });
  };
  return (
    <div className={styles.panel} data-part="failure-table">
      <p className={styles.summary}>
        <b role="status">{table && cells.length === total && <Summary table={table} />}</b>
        {cells.length < total && !error && (
          <progress aria-label="Simulating the failures" value={cells.length} max={total} />
        )}
      </p>
      {error && <Notice tone="error" title={`The table could not be finished. ${error}`} live="polite" />}
      <table className={styles.table} aria-label="What happens when each part fails">
        <thead>
          <tr>
            <td />
            {NODE_FAULTS.map((fault) => (
              <th key={fault} scope="col">
                {headings[fault]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">No extra fault</th>
            <td
              className={styles.baseline}
              colSpan={NODE_FAULTS.length}
              data-baseline=""
              data-status={table && getDisplayStatus(table.baseline.result)}
            >
              {table && <Cell {...table.baseline} onPlay={play} />}
            </td>
          </tr>
          {scenario.nodes.map(({ id }) => (
            <tr key={id}>
              <th scope="row" translate="no">
                {formatNode(scenario, id)}
              </th>
              {NODE_FAULTS.map((fault) => {
                const cell = cells.find((other) => other.node === id && other.fault === fault);
                return (
                  <td
                    key={fault}
                    data-node={id}
                    data-fault={fault}
                    data-status={cell && getDisplayStatus(cell.result)}
                  >
                    <span className={styles.heading} aria-hidden="true">
                      {headings[fault]}
                    </span>
                    {cell && <Cell {...cell} onPlay={play} />}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.hint}>Each fault starts at {formatSpan(atUs)}. Select a cell to play it.</p>
    </div>
  );
}
