/** The buttons that choose which row of a part, or of the users, is played. */

import { sort } from 'd3-array';
import { useMemo } from 'react';
import { DEFAULT_SLOWDOWN, type Fault, getRowKey, listPartFaults } from '#/course/system/fault';
import { listSlowdowns } from '#/course/system/list-slowdowns';
import { getPart, type System } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { formatNumber } from '#/engine/text';
import { CompactSlider } from '#/web/puzzle/controls/CompactSlider';
import type { PlayedFault } from '#/web/workers/system-jobs';
import { findRow, findTableRow } from '../use-table';
import { VerdictText } from '../VerdictText';
import styles from './Rail.module.css';

interface FaultChoicesProps {
  system: System;
  /** Null for the users. */
  part: string | null;
  rows: readonly FaultRow[];
  /** The fault that is played. Null is the run without one. */
  fault: Fault | null | undefined;
  played: PlayedFault | null;
  onPlay: (fault: Fault | null) => void;
}

const ROUND_SLOWDOWNS = [2, 3, 5, DEFAULT_SLOWDOWN, 20, 30, 50, 100];

function getChoiceLabel(system: System, fault: Fault | null): string {
  switch (fault?.type) {
    case undefined:
      return 'No fault';
    case 'traffic':
      return 'Traffic doubles';
    case 'hangs':
      return 'Down: hangs';
    case 'refuses':
      return 'Down: refuses';
    case 'replica':
      return getPart(system, fault.part).type === 'database' ? 'Primary down' : 'One replica down';
    case 'slow':
      return `${formatNumber(fault.factor)}× slower`;
    case 'cut':
      return 'Cut';
  }
}

function SlowdownSlider({
  system,
  fault,
  onPlay,
}: Pick<FaultChoicesProps, 'system' | 'onPlay'> & { fault: Extract<Fault, { type: 'slow' }> }) {
  const tried = useMemo(() => listSlowdowns(system, fault.part), [system, fault.part]);
  const factors = sort(new Set([...ROUND_SLOWDOWNS, ...tried, fault.factor]));
  return (
    <CompactSlider
      label="Slowdown"
      min={0}
      max={factors.length - 1}
      step={1}
      value={factors.indexOf(fault.factor)}
      format={(index) => `${formatNumber(factors[index] ?? fault.factor)}×`}
      onDrag={() => {}}
      onCancel={() => {}}
      onRelease={(index) => onPlay({ ...fault, factor: factors[index] ?? fault.factor })}
    />
  );
}

export function FaultChoices({ system, part, rows, fault, played, onPlay }: FaultChoicesProps) {
  const faults: (Fault | null)[] =
    part === null
      ? [null, { type: 'traffic' }]
      : sort(listPartFaults(system, part), ({ type }) => type === 'slow');
  if (faults.length === 0)
    return (
      <p>No request reaches this part, so it has no verdict. Add a call to it in another part’s settings.</p>
    );
  return (
    <>
      <div className={styles.choices}>
        {faults.map((listed) => {
          const isChosen = fault !== undefined && getRowKey(listed) === getRowKey(fault);
          const choice = isChosen ? fault : (findTableRow(rows, listed)?.fault ?? listed);
          const row = findRow(rows, choice) ?? (isChosen ? played?.row : undefined);
          return (
            <button
              key={getRowKey(listed)}
              type="button"
              className={styles.choice}
              aria-pressed={isChosen}
              onClick={() => onPlay(choice)}
            >
              <span>{getChoiceLabel(system, choice)}</span> <VerdictText verdict={row?.verdict} />
            </button>
          );
        })}
      </div>
      {fault?.type === 'slow' && <SlowdownSlider system={system} fault={fault} onPlay={onPlay} />}
    </>
  );
}
