// biome-ignore-all lint/nursery/noInlineStyles: a playground is never prerendered.
/**
 * The designs side by side: each has a name that puts it on the stage, its numbers and its strip.
 * A phone shows the numbers as a table, and only the strip of the design on the stage.
 */

import { type CSSProperties, memo, useDeferredValue } from 'react';
import { useStore } from 'zustand';
import { formatRowLabel, type Meter, type Playground } from '#/course/playground/playground';
import { readMeter, summarizeRun } from '#/course/playground/read-meter';
import type { Reading, Status } from '#/engine/running/running-system';
import { attachUnits, cx } from '#/web/ui';
import { StatusMark } from './Bars';
import styles from './Board.module.css';
import { getStripShare } from './place-bars';
import type { PlaygroundPlayer } from './playground-player';
import { Strip } from './Strip';

const SAMPLED: Partial<Record<Meter['type'], string>> = { answered: 'Each percentage', wait: 'Each wait' };

/** Says which requests the numbers cover. Empty if none of them is of recent requests. */
function describeSample({ meters, system }: Playground): string {
  const [subject, other] = new Set(meters.flatMap(({ type }) => SAMPLED[type] ?? []));
  if (!subject) return '';
  const lines = system.clientGroups.length > 1 ? ' per line' : '';
  return `${other ? 'Percentages and waits cover' : `${subject} covers`} the last ${system.recentCount} results${lines}.`;
}

const toPercent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/** Names the learner's latest change, beside its line in the strips. */
function LastChange({ player }: { player: PlaygroundPlayer }) {
  const mark = player.session.marks.at(-1);
  const share = mark ? getStripShare(player.session, mark.atUs) : 0;
  const place = share > 0.5 ? { right: toPercent(1 - share) } : { left: toPercent(share) };
  // A drag's value stands beside its slider, and is only written here once it rests.
  const label = player.isDragging ? player.playground.system.sliders[mark?.slider ?? '']?.label : undefined;
  return (
    <div className={styles.lastChange} aria-hidden="true">
      <div>
        {mark ? (
          <b style={place}>{attachUnits(label ?? mark.label)}</b>
        ) : (
          <span>Select a bar to see why it ended that way.</span>
        )}
      </div>
    </div>
  );
}

/** The session changes in place, so `revision` tells when to draw again. */
const Rows = memo(function Rows({ player }: { player: PlaygroundPlayer; revision: number }) {
  const shownRow = useStore(player.store, ({ row }) => row);
  const { settings } = player.session;
  const { system, rows, meters } = player.playground;
  function formatLabel(meter: Meter): string {
    const isTotal = meter.type === 'wrong' || (meter.type === 'gauge' && system.gauges[meter.gauge]?.isTotal);
    return isTotal ? `${meter.label} so far` : meter.label;
  }
  const columns = meters.map((meter) => {
    const readings = player.session.runs.map((run) => readMeter(meter, system, run));
    const isDull = readings.every(({ text, tone }) => tone === 'plain' && text === readings[0]?.text);
    return { meter, readings, isDull };
  });
  return (
    <div
      className={styles.board}
      style={{ '--designs': rows.length, '--meters': meters.length } as CSSProperties}
      data-part="board"
    >
      <LastChange player={player} />
      <div className={styles.meterNames} aria-hidden="true">
        <span />
        {meters.map((meter) => (
          <span key={meter.label}>{formatLabel(meter)}</span>
        ))}
      </div>
      {rows.map((row, index) => {
        const run = player.getRun(index);
        const label = formatRowLabel(row, settings.values);
        return (
          <div key={row.id} className={cx(styles.row, index === shownRow && styles.shown)} data-row={row.id}>
            <button
              type="button"
              className={styles.name}
              aria-pressed={index === shownRow}
              onClick={() => player.showRow(index)}
            >
              {label}
            </button>
            {columns.map(({ meter, readings, isDull }) => {
              const { text, tone } = readings[index] as Reading;
              return (
                <span
                  key={meter.label}
                  className={cx(styles.meter, isDull && index !== shownRow && styles.repeated)}
                  data-tone={tone}
                >
                  <b>{attachUnits(text)}</b> <span>{formatLabel(meter)}</span>
                </span>
              );
            })}
            <Strip
              session={player.session}
              run={run}
              label={`See why, under “${label}”. ${summarizeRun(system, run)}`}
              row={index}
              onExplain={player.explain}
              outcomes={run.outcomes}
              openRequests={run.openRequests}
              lastChangeUs={player.session.marks.at(-1)?.atUs}
            />
          </div>
        );
      })}
      <p className={styles.legend} aria-hidden="true">
        {Object.entries(system.statusNames).map(([status, name]) => (
          <span key={status}>
            <StatusMark status={status as Status} /> {name}
          </span>
        ))}
      </p>
      <p className={styles.window}>{describeSample(player.playground)}</p>
    </div>
  );
});

/** Renders between two frames, because a slow CPU can't both render the rows and lay them out within one. */
export function Board({ player }: { player: PlaygroundPlayer }) {
  return (
    <Rows player={player} revision={useDeferredValue(useStore(player.store, ({ revision }) => revision))} />
  );
}
