/** The failure table for the run's current settings. A click on a cell plays that run. */

import { useEffect, useState } from 'react';
import type { FailureCell } from '#/scenario/failure-table';
import { getFaultCommands, getFaultDefaults, NODE_FAULTS, type NodeFault } from '#/scenario/faults';
import { Notice } from '#/ui';
import { createSimulationClient } from '#/workers/clients';
import { formatNode } from '../format/names';
import { formatTime } from '../format/time';
import { useRun, useRunState } from '../run';
import styles from './FailureTable.module.css';
import { StatusIcon } from './StatusIcon';

/** Dragging a slider changes the settings on every frame, and each change restarts the worker's job. */
const DEBOUNCE_MS = 150;

const client = createSimulationClient();

interface TableState {
  readonly cells: readonly FailureCell[];
  readonly error: string | null;
}

/** Computes the cells in a worker, again whenever the settings change. */
function useFailureCells(isActive: boolean): TableState {
  const run = useRun();
  useRunState((state) => state.recordingId);
  const { scenario } = run.options;
  const settings = JSON.stringify(run.variant);
  const [state, setState] = useState<TableState & { readonly settings: string }>();
  useEffect(() => {
    if (!isActive) return;
    const controller = new AbortController();
    let cells: readonly FailureCell[] = [];
    const compute = () =>
      client
        .run(
          'computeFailures',
          { scenario, variant: JSON.parse(settings) },
          {
            signal: controller.signal,
            timeoutMs: 300_000,
            fallback: async () => (await import('#/workers/simulation-jobs')).computeFailures,
            onProgress(cell) {
              cells = [...cells, cell];
              setState({ settings, cells, error: null });
            },
          },
        )
        .then(
          (allCells) => setState({ settings, cells: allCells, error: null }),
          (error: Error) => controller.signal.aborted || setState({ settings, cells, error: error.message }),
        );
    const timer = setTimeout(compute, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [scenario, settings, isActive]);
  return state?.settings === settings ? state : { cells: [], error: null };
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
  const { cells, error } = useFailureCells(isActive);
  const { atUs, downtimeUs, delayUs } = getFaultDefaults(scenario);
  const headings: Readonly<Record<NodeFault, string>> = {
    crash: 'Crashes',
    restart: `Restarts after ${formatTime(downtimeUs)}`,
    partition: 'Is partitioned',
    delay: `Is delayed by ${formatTime(delayUs)}`,
  };
  const total = scenario.nodes.length * NODE_FAULTS.length;
  const count = (status: string) => cells.filter(({ result }) => result.status === status).length;
  return (
    <div className={styles.panel} data-part="failure-table">
      <p className={styles.summary}>
        <span>
          Each fault starts at {formatTime(atUs)}, with the current settings. Select a cell to play its run.
        </span>
        <b role="status">
          {cells.length === total &&
            `${count('ok')} OK, ${count('degraded')} degraded, ${count('violated')} violated`}
        </b>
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
          {scenario.nodes.map(({ id }) => (
            <tr key={id}>
              <th scope="row" translate="no">
                {formatNode(scenario, id)}
              </th>
              {NODE_FAULTS.map((fault) => {
                const result = cells.find((cell) => cell.node === id && cell.fault === fault)?.result;
                return (
                  <td key={fault} data-node={id} data-fault={fault} data-status={result?.status}>
                    <span className={styles.heading} aria-hidden="true">
                      {headings[fault]}
                    </span>
                    {result && (
                      <button
                        type="button"
                        className={styles.cell}
                        onClick={() => {
                          onPlay?.();
                          run.playFaults(getFaultCommands(scenario, id, fault));
                        }}
                      >
                        <StatusIcon status={result.status} />
                        <span>
                          {result.text} <small>{result.detail}</small>
                        </span>
                      </button>
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
