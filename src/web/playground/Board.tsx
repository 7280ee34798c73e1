// biome-ignore-all lint/nursery/noInlineStyles: a playground is never prerendered.
/**
 * The designs side by side: each has a name that puts it on the stage, its numbers and its strip.
 * A phone shows the numbers as a table, and only the strip of the design on the stage.
 */

import { type CSSProperties, memo, useDeferredValue } from 'react';
import { useStore } from 'zustand';
import { formatRowLabel, type Meter } from '#/course/playground/playground';
import { summarizeRun } from '#/course/playground/read-meter';
import type { Reading } from '#/engine/running/running-system';
import { attachUnits, cx } from '#/web/ui';
import styles from './Board.module.css';
import { Caption } from './Caption';
import { getStripShare } from './place-bars';
import type { PlaygroundPlayer } from './playground-player';
import { Strip } from './Strip';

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
      <div>{mark && <b style={place}>{attachUnits(label ?? mark.label)}</b>}</div>
    </div>
  );
}

/** The session changes in place, so `revision` tells when to draw again. */
const Rows = memo(function Rows({ player }: { player: PlaygroundPlayer; revision: number }) {
  const { row: shownRow, explained } = player.store.getState();
  const { columns, marked, session } = player;
  const { system, rows, meters } = player.playground;
  function formatLabel(meter: Meter): string {
    const isTotal = meter.type === 'wrong' || (meter.type === 'gauge' && system.gauges[meter.gauge]?.isTotal);
    return isTotal ? `${meter.label} so far` : meter.label;
  }
  const counts = {
    '--designs': rows.length,
    '--meters': meters.length,
    '--unchanged': columns.filter(({ unchangedText }) => unchangedText !== null).length,
    '--lines': system.clientGroups.length,
  };
  return (
    <div className={styles.results} style={counts as CSSProperties}>
      <div className={styles.board} data-part="board">
        <LastChange player={player} />
        <div className={styles.meterNames} aria-hidden="true">
          <span />
          {columns.map(({ meter, unchangedText }) => (
            <span key={meter.label} className={cx(unchangedText !== null && styles.unchanged)}>
              {formatLabel(meter)}
            </span>
          ))}
        </div>
        {rows.map((row, index) => {
          const run = player.getRun(index);
          const label = formatRowLabel(row, session.settings.values);
          return (
            <div
              key={row.id}
              className={cx(styles.row, index === shownRow && styles.shown)}
              data-row={row.id}
            >
              <button
                type="button"
                className={styles.name}
                aria-pressed={index === shownRow}
                onClick={() => player.showRow(index)}
              >
                {label}
              </button>
              {columns.map(({ meter, readings, unchangedText }) => {
                const { text, tone } = readings[index] as Reading;
                return (
                  <span
                    key={meter.label}
                    className={cx(styles.meter, unchangedText !== null && styles.unchanged)}
                    data-tone={tone}
                  >
                    <b>{attachUnits(text)}</b> <span>{formatLabel(meter)}</span>
                  </span>
                );
              })}
              <Strip
                session={session}
                run={run}
                label={`See why, under “${label}”. ${summarizeRun(system, run)}`}
                row={index}
                markedId={explained || index === shownRow ? marked?.id : undefined}
                onExplain={player.explain}
                outcomes={run.outcomes}
                openRequests={run.openRequests}
                lastChangeUs={session.marks.at(-1)?.atUs}
              />
            </div>
          );
        })}
      </div>
      <Caption player={player} />
    </div>
  );
});

/** Renders between two frames, because a slow CPU can't both render the rows and lay them out within one. */
export function Board({ player }: { player: PlaygroundPlayer }) {
  return (
    <Rows player={player} revision={useDeferredValue(useStore(player.store, ({ revision }) => revision))} />
  );
}
