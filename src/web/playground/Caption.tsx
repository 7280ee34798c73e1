/** Stands below the strips: their legend, and why the marked request ended as it did. */

import { useMemo } from 'react';
import type { Meter, Playground } from '#/course/playground/playground';
import type { Status } from '#/engine/running/running-system';
import { ChevronRightIcon, cx, useAnnouncement } from '#/web/ui';
import { StatusMark } from './Bars';
import styles from './Caption.module.css';
import { formatExplanation } from './format-explanation';
import type { PlaygroundPlayer } from './playground-player';
import { Rule } from './Rule';
import type { Column } from './read-columns';

const SAMPLED: Partial<Record<Meter['type'], string>> = { answered: 'Percentages', wait: 'Waits' };

/** Says which requests the numbers in sight cover. Empty if none of them is of recent requests. */
function describeSample({ system }: Playground, columns: readonly Column[]): string {
  const inSight = columns.filter(({ unchangedText }) => unchangedText === null);
  const [subject, other] = new Set(inSight.flatMap(({ meter }) => SAMPLED[meter.type] ?? []));
  if (!subject) return '';
  const lines = system.clientGroups.length > 1 ? ' per line' : '';
  return `${other ? 'Percentages and waits' : subject} are averages of the last ${system.recentCount} requests${lines}.`;
}

/** The session changes in place, so only its parent knows when to draw it again. */
export function Caption({ player }: { player: PlaygroundPlayer }) {
  const { playground, session, marked, columns } = player;
  const { row, explained, showsLanes } = player.store.getState();
  const { outcomes } = player.getRun(row);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an explanation can change with later outcomes.
  const text = useMemo(
    () => (marked ? formatExplanation(session, marked) : ''),
    [session, marked, outcomes, explained],
  );
  // While it runs, a screen reader gets the rows' summary instead.
  const ref = useAnnouncement<HTMLParagraphElement>({ read: () => (explained && !showsLanes ? text : '') });
  const statuses = new Set(session.runs.flatMap(({ outcomes }) => outcomes.map(({ status }) => status)));
  // A phone shows one strip, and has no room to explain green beside trouble.
  const isNeededOnPhone = (status: Status) =>
    status === 'right'
      ? outcomes.every((outcome) => outcome.status === status)
      : outcomes.some((outcome) => outcome.status === status);
  const legend = Object.entries(playground.system.statusNames) as [Status, string][];
  return (
    <div className={styles.caption} data-part="caption">
      <p className={styles.legend} aria-hidden="true">
        {legend.map(
          ([status, name]) =>
            statuses.has(status) && (
              <span key={status} className={cx(!isNeededOnPhone(status) && styles.wideOnly)}>
                <StatusMark status={status} /> {name}
              </span>
            ),
        )}
      </p>
      {marked ? (
        <button type="button" className={styles.open} onClick={() => player.explain(row, marked)}>
          Show details <ChevronRightIcon size={14} />
        </button>
      ) : (
        <p className={styles.invitation}>Select a bar to see why.</p>
      )}
      <div className={styles.text}>
        <p ref={ref} data-part="caption-text">
          {marked && <b>Marked bar:</b>} {text}
        </p>
        {!marked && <Rule player={player} className={styles.rule} />}
        <p className={styles.sample}>{describeSample(playground, columns)}</p>
      </div>
    </div>
  );
}
