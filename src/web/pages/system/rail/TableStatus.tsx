/** The foot of the rail: how far the table is, whether it meets the goal, and what the last edit changed. */

import { useMemo } from 'react';
import { type Change, compareTables } from '#/course/system/compare';
import { EXAMPLES, type ExampleId, STARTER } from '#/course/system/examples';
import { describeFault, type Fault, getFaultKey } from '#/course/system/fault';
import type { GoalResult } from '#/course/system/goals';
import type { System } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { VerdictLabel } from '#/web/puzzle/frame/Headline';
import { attachUnits, Button, Disclosure, Notice, Status, useAnnouncement } from '#/web/ui';
import { addSystem } from '../saved-systems';
import type { Selection } from '../selection';
import type { TableState } from '../use-table';
import styles from './Rail.module.css';

interface TableStatusProps {
  system: System;
  table: TableState;
  goal: GoalResult | null;
  nextExample: ExampleId | null;
  onFault: (fault: Fault | null) => void;
  selection: Selection | null;
  onCall: (id: string) => void;
  onOpen: (key: string) => void;
}

function ChangeList({
  title,
  changes,
  system,
  onFault,
}: Pick<TableStatusProps, 'system' | 'onFault'> & { title: string; changes: readonly Change[] }) {
  if (changes.length === 0) return null;
  return (
    <div className={styles.rows}>
      <h3>{title}</h3>
      {changes.map(({ fault, details }) => (
        <button
          key={getFaultKey(fault)}
          type="button"
          className={styles.change}
          onClick={() => onFault(fault)}
        >
          <b>{describeFault(system, fault)}</b>{' '}
          {details.map((detail) => (
            <span key={detail}>{attachUnits(detail)} </span>
          ))}
        </button>
      ))}
    </div>
  );
}

/** A first table takes seconds, and begins without any action in the frame. */
function ReadyAnnouncement({ rowCount }: { rowCount: number }) {
  const read = () => `All ${rowCount} cases are ready.`;
  return <span ref={useAnnouncement<HTMLSpanElement>({ read, isUrgent: true })} hidden />;
}

export function TableStatus({
  system,
  table,
  goal,
  nextExample,
  selection,
  onFault,
  onCall,
  onOpen,
}: TableStatusProps) {
  const { rows, rowCount, isDone, previous } = table;
  const changes = useMemo(
    () => (isDone && previous ? compareTables(previous, { system, rows }) : null),
    [isDone, previous, system, rows],
  );
  if (table.hasFailed)
    return (
      <Notice tone="error" title="The simulation couldn’t run" isAnnounced>
        <p>Your system is saved. Reload the page, and check that this browser allows web workers.</p>
      </Notice>
    );
  if (!isDone)
    return (
      <label className={styles.progress}>
        Simulating {rows.length + 1} of {rowCount} <progress value={rows.length} max={rowCount} />
      </label>
    );
  const isChanged = changes && changes.better.length + changes.worse.length > 0;
  const isMet = goal?.missed.length === 0;
  const failingCall = goal?.failingCall;
  const isCallOpen = selection?.type === 'call' && selection.id === failingCall?.id;
  const isSimulated = (all: readonly FaultRow[]) => all.some(({ measures }) => measures !== null);
  const isComparable = isSimulated(rows) && isSimulated(previous?.rows ?? []);
  const summary = isChanged
    ? `${changes.better.length} better, ${changes.worse.length} worse`
    : 'no clear difference';
  return (
    <div className={styles.status} data-part="table-status">
      {!goal && !changes && <ReadyAnnouncement rowCount={rowCount} />}
      {goal && (
        <div className={styles.goalStatus}>
          <Status>
            <VerdictLabel tone={isMet ? 'success' : 'failure'}>{isMet ? 'You win' : 'Not yet'}</VerdictLabel>{' '}
            {!isMet && attachUnits(describeMiss(system, goal))}
          </Status>
          {isMet && <p className={styles.conclusion}>{goal.conclusion}</p>}
          {failingCall && !isCallOpen && (
            <Button onClick={() => onCall(failingCall.id)}>Change this call</Button>
          )}
          {goal.missed[0]?.fault === null && !failingCall && (
            <Button onClick={() => onFault(null)}>See why</Button>
          )}
          {isMet && (
            <Button variant="primary" onClick={() => onOpen(nextExample ?? addSystem(STARTER))}>
              {nextExample ? `Next: ${EXAMPLES[nextExample].name}` : 'Enter your own system'}
            </Button>
          )}
        </div>
      )}
      {isComparable && !isChanged && <Status className={styles.note}>Last change: {summary}</Status>}
      {isChanged && (
        <Disclosure summary={<Status>Last change: {summary}</Status>}>
          <div className={styles.changes}>
            <ChangeList title="Worse" changes={changes.worse} system={system} onFault={onFault} />
            <ChangeList title="Better" changes={changes.better} system={system} onFault={onFault} />
          </div>
        </Disclosure>
      )}
    </div>
  );
}

function describeMiss(system: System, { cases, missed, failingCall }: GoalResult): string {
  if (missed[0]?.fault === null)
    return failingCall?.text ?? 'Requests are now slow or fail even with no fault.';
  if (missed.length === 1) return `One case is left: ${describeFault(system, missed[0]?.fault ?? null)}.`;
  return `${missed.length} of ${cases.length - 1} failures miss the goal.`;
}
