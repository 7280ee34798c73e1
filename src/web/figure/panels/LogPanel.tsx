/** Lists the latest events as sentences, newest last. Clicking one seeks to it. This is the timeline's text alternative. */

import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { isPartOfRepair } from '#/engine/runs/repair';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry } from '#/engine/sim';
import { Button, cx } from '#/web/ui';
import { formatEntry, isNotable } from '../format/entries';
import { formatTime } from '../format/time';
import { useRun, useRunState } from '../run';
import { useTimestamps } from '../timeline/timestamps';
import { useThrottledPosition } from '../use-throttled-position';
import styles from './LogPanel.module.css';

const INITIAL_EVENT_COUNT = 40;
const EVENT_COUNT_STEP = 100;

interface LogPanelProps {
  /** Also lists the entries that are not notable, such as timers being set, and each entry's cause. */
  showsAll: boolean;
}

export function LogPanel({ showsAll }: LogPanelProps) {
  const run = useRun();
  useThrottledPosition();
  const selectedId = useRunState((s) => s.selectedEntryId);
  const [extraCount, setExtraCount] = useState(0);
  const listRef = useRef<HTMLDivElement>(null);
  const trace = run.trace();
  const latest = getLatestEntries(trace, run.scenario, INITIAL_EVENT_COUNT + extraCount, showsAll);
  const firstRetained = latest.hasMore ? undefined : trace[0];
  const newestId = latest.entries.at(-1)?.id;

  // Keep the newest event in view unless the user has scrolled up.
  const isFollowing = useRef(true);
  useEffect(() => {
    const panel = listRef.current?.closest('[role=tabpanel]');
    if (!panel) return;
    const onScroll = () => {
      isFollowing.current = panel.scrollHeight - panel.scrollTop - panel.clientHeight < 24;
    };
    panel.addEventListener('scroll', onScroll);
    return () => {
      panel.removeEventListener('scroll', onScroll);
      panel.scrollTop = 0;
    };
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll only when the list changes.
  useEffect(() => {
    const panel = listRef.current?.closest('[role=tabpanel]');
    if (panel && isFollowing.current) panel.scrollTop = panel.scrollHeight;
  }, [newestId, showsAll]);

  const causalCones = run.causalCones();
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <section role="group" data-part="log" aria-label="Log of the run">
      {latest.hasMore && (
        <Button variant="quiet" onClick={() => setExtraCount(extraCount + EVENT_COUNT_STEP)}>
          Show earlier
        </Button>
      )}
      <div
        ref={listRef}
        className={styles.list}
        // Not a live region: the result's sentence is one.
        role="log"
        aria-live="off"
        aria-label="Events so far, in order"
        onKeyDown={handleArrowKeys}
      >
        {latest.entries.length === 0 && <p className={styles.empty}>Nothing has happened yet.</p>}
        {firstRetained && firstRetained.id > 0 && (
          <p className={styles.empty}>
            What came before {formatTime(firstRetained.at)} is no longer kept. Go back in time to see it
            again.
          </p>
        )}
        <ol>
          {latest.entries.map((entry) => (
            <li key={entry.id}>
              <button
                type="button"
                className={cx(
                  styles.line,
                  selectedId === entry.id && styles.selected,
                  causalCones?.past.has(entry.id) && styles.causalPast,
                  causalCones?.future.has(entry.id) && styles.causalFuture,
                )}
                aria-pressed={selectedId === entry.id}
                data-entry={entry.id}
                data-type={entry.type}
                onClick={() => run.goToEntry(entry.id)}
              >
                <span className={styles.time}>{formatTime(entry.at)}</span>{' '}
                <span>
                  {formatEntry(entry, run)}
                  <EntryNotes entry={entry} showsAll={showsAll} />
                </span>
              </button>
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}

/** Says in words what the timeline draws: an entry's cause and its timestamps. */
function EntryNotes({ entry, showsAll }: LogPanelProps & { entry: Entry }) {
  const run = useRun();
  const timestamps = useTimestamps();
  const timestamp = timestamps?.format(entry, run.trace());
  const cause = entry.cause < 0 ? '' : `, because of event ${entry.cause + 1}`;
  const notes = [
    showsAll && `Event ${entry.id + 1}${cause}.`,
    showsAll && entry.node !== null && entry.local !== entry.at && `Its clock: ${formatTime(entry.local)}.`,
    timestamps && timestamp && `${timestamps.name}: ${timestamp}.`,
  ].filter(Boolean);
  return notes.length > 0 && <span className={styles.notes}>{` ${notes.join(' ')}`}</span>;
}

/**
 * Returns up to `limit` of the latest notable entries. Scans backwards, so the cost doesn't grow with the
 * trace.
 */
export function getLatestEntries(
  trace: readonly Entry[],
  scenario: Scenario,
  limit: number,
  showsAll = false,
): { readonly entries: readonly Entry[]; readonly hasMore: boolean } {
  const entries: Entry[] = [];
  for (let i = trace.length - 1; i >= 0; i--) {
    const entry = trace[i] as Entry;
    const isMinor = !isNotable(entry) || isPartOfRepair(trace, i, scenario);
    if (!showsAll && isMinor) continue;
    if (entries.length === limit) return { entries: entries.reverse(), hasMore: true };
    entries.push(entry);
  }
  return { entries: entries.reverse(), hasMore: false };
}

/** Moves focus between events with the Up and Down keys. */
function handleArrowKeys(event: KeyboardEvent<HTMLDivElement>): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  const lines = [...event.currentTarget.querySelectorAll('button')];
  const index = lines.indexOf(document.activeElement as HTMLButtonElement);
  const next = lines[index + (event.key === 'ArrowUp' ? -1 : 1)];
  if (!next) return;
  event.preventDefault();
  event.stopPropagation();
  next.focus();
}
