/** Chooses the clock whose stamps the figure shows, and tells its views of them. Fetched by figures that offer it. */

import { useEffect, useMemo, useState } from 'react';
import type { RunTimestamps } from '#/player';
import type { TimestampKind } from '#/sim';
import { Select } from '#/ui';
import { formatNode } from '../../format/names';
import { formatSkew } from '../../format/time';
import { useRun } from '../../run';
import type { VisibleTimestamps } from '../events/timestamp-context';
import { formatTimestamp } from './format-timestamp';
import { previousAt } from './moments';
import styles from './Stamps.module.css';
import { planOf } from './timestamp-layout';

/** The clocks whose stamps a tape can show: what they are called, and what is written in their stamps. */
export interface StampKindWords {
  readonly name: string;
  /** How to read a stamp on the tape. */
  readonly legend: (nodes: readonly string[], uncertainty: RunTimestamps['uncertainty']) => string;
}

const stampWords: Readonly<Record<TimestampKind, StampKindWords>> = {
  lamport: {
    name: 'Lamport clock',
    legend: () =>
      'A number that is larger than that of everything that led to the event. 5–8: four at one moment.',
  },
  vector: {
    name: 'Vector clock',
    legend: (nodes) =>
      `How many events are known of ${nodes.join(' · ')}, in this order. What has just changed is underlined.`,
  },
  hlc: {
    name: 'Hybrid logical clock',
    legend: () => 'The largest wall clock heard of, in ms, and + a count of events that share it.',
  },
  oracle: {
    name: 'Timestamp oracle',
    legend: () =>
      'The place of the event in the one order of all: what an oracle would give that is reached at once.',
  },
  interval: {
    name: 'Interval that holds true time',
    legend: (_, { boundUs, driftPpm }) =>
      `From the earliest to the latest that it can be, as the node knows it. Promised of each clock at the start: at most ${formatSkew(boundUs).slice(1)} off, and ${driftPpm} ppm of drift.`,
  },
};

export const stampKindNames = Object.keys(stampWords) as TimestampKind[];

export type TimestampChoice = TimestampKind | 'none';

export interface TimestampControlProps {
  kind: TimestampChoice;
  onKindChange: (kind: TimestampChoice) => void;
  onTimestampsChange: (shown: VisibleTimestamps | null) => void;
}

const OPTIONS: readonly { value: TimestampChoice; label: string }[] = [
  { value: 'none', label: 'None' },
  ...stampKindNames.map((kind) => ({ value: kind, label: stampWords[kind].name })),
];

/** What stamps the run, once a clock has been chosen and it has been fetched. */
function useStamping(wanted: boolean): RunTimestamps | null {
  const run = useRun();
  const [found, setFound] = useState<RunTimestamps | null>(null);
  useEffect(() => {
    if (!wanted) return;
    let here = true;
    run.loadTimestamps?.().then(
      (stamping) => here && setFound(stamping),
      () => {},
    );
    return () => {
      here = false;
    };
  }, [run, wanted]);
  return found;
}

export function TimestampControl({ kind, onKindChange, onTimestampsChange }: TimestampControlProps) {
  const { scenario } = useRun();
  const stamping = useStamping(kind !== 'none');
  const shown = useMemo((): VisibleTimestamps | null => {
    if (kind === 'none' || stamping === null) return null;
    const clock = { kind, stamping, scenario };
    return {
      kind,
      name: stampWords[kind].name,
      plan: (trace, viewport, lanes, crowded) => planOf(clock, trace, viewport, lanes, crowded),
      format: ({ id, node, at }, trace) => {
        const stamps = stamping.compute(kind, trace);
        const stamp = stamps?.[id] ?? null;
        if (stamps === null || stamp === null || node === null) return null;
        const before = stamps[previousAt(trace, id, node)] ?? null;
        return formatTimestamp(kind, stamp, before, at, scenario, stamping.findChangedSlots);
      },
    };
  }, [kind, stamping, scenario]);
  useEffect(() => onTimestampsChange(shown), [onTimestampsChange, shown]);

  const names = scenario.nodes.map(({ id }) => formatNode(scenario, id));
  return (
    <div className={styles.control} data-part="timestamps">
      <Select
        label="Stamps on the tape"
        value={kind}
        options={OPTIONS}
        onChange={onKindChange}
        {...(kind !== 'none' && stamping
          ? { hint: stampWords[kind].legend(names, stamping.uncertainty) }
          : {})}
      />
    </div>
  );
}
