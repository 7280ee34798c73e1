/** The drawer's Log tab: the event log, a description of the current state and the message counts. */

import { Fragment, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { Entry } from '#/sim';
import { Button, cx, Switch } from '#/ui';
import { describeState } from '../format/describe-state';
import { formatEntry, isNotable } from '../format/entries';
import { formatTime } from '../format/time';
import { useRun, useRunState } from '../run';
import { useThrottledPosition } from '../use-throttled-position';
import styles from './LogPanel.module.css';

const INITIAL_EVENT_COUNT = 40;
const EVENT_COUNT_STEP = 100;

export function LogPanel() {
  return (
    <>
      <EventLog />
      <StateDescription />
      <MessageCounts />
    </>
  );
}

/** Lists the latest events as sentences, newest last. Clicking one seeks to it. */
function EventLog() {
  const run = useRun();
  useThrottledPosition();
  const selection = useRunState((s) => s.selection);
  const [extraCount, setExtraCount] = useState(0);
  const [showsAll, setShowsAll] = useState(false);
  const listRef = useRef<HTMLDivElement>(null);
  const trace = run.trace();
  const latest = getLatestEntries(trace, INITIAL_EVENT_COUNT + extraCount, showsAll);
  const firstRetained = latest.hasMore ? undefined : trace[0];
  const newestId = latest.entries.at(-1)?.id;

  // Keep the newest event in view unless the user has scrolled up.
  const isFollowing = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll only when a new event arrives.
  useEffect(() => {
    const list = listRef.current;
    if (list && isFollowing.current) list.scrollTop = list.scrollHeight;
  }, [newestId]);

  const causalCones = run.causalCones();
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <section role="group" className={styles.log} data-part="log" aria-label="Log of the run">
      {latest.hasMore && (
        <Button variant="quiet" onClick={() => setExtraCount(extraCount + EVENT_COUNT_STEP)}>
          Show earlier
        </Button>
      )}
      <div
        ref={listRef}
        className={styles.list}
        // Not a live region: `Narration` announces new events, with throttling.
        role="log"
        aria-live="off"
        aria-label="Events so far, in order"
        onScroll={(event) => {
          const list = event.currentTarget;
          isFollowing.current = list.scrollHeight - list.scrollTop - list.clientHeight < 24;
        }}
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
                  selection?.on === 'entry' && selection.id === entry.id && styles.selected,
                  causalCones?.past.has(entry.id) && styles.causalPast,
                  causalCones?.future.has(entry.id) && styles.causalFuture,
                )}
                aria-pressed={selection?.on === 'entry' && selection.id === entry.id}
                data-entry={entry.id}
                data-type={entry.type}
                onClick={() => run.goToEntry(entry.id)}
              >
                <span className={styles.time}>{formatTime(entry.at)}</span>{' '}
                <span>{formatEntry(entry, run.scenario)}</span>
              </button>
            </li>
          ))}
        </ol>
      </div>
      <Switch label="Show everything" checked={showsAll} onChange={setShowsAll} />
    </section>
  );
}

/**
 * Returns up to `limit` of the latest notable entries. Scans backwards, so the cost doesn't grow with the
 * trace.
 */
export function getLatestEntries(
  trace: readonly Entry[],
  limit: number,
  showsAll = false,
): { readonly entries: readonly Entry[]; readonly hasMore: boolean } {
  const entries: Entry[] = [];
  for (let i = trace.length - 1; i >= 0; i--) {
    const entry = trace[i] as Entry;
    if (!showsAll && !isNotable(entry)) continue;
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

const CREATED_TERMS = [
  ['sent', 'sent'],
  ['duplicated', 'duplicated'],
] as const;
const OUTCOME_TERMS = [
  ['delivered', 'delivered'],
  ['inFlight', 'in flight'],
  ['held', 'held'],
  ['dropped', 'dropped'],
] as const;

/** Shows the message counts as an equation: sent + duplicated = delivered + in flight + held + dropped. */
function MessageCounts() {
  const run = useRun();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const { ledger } = run.view();
  const renderSum = (terms: readonly (readonly [keyof typeof ledger, string])[]) =>
    terms.map(([key, label], i) => (
      <Fragment key={key}>
        {i > 0 && <span className={styles.operator}> + </span>}
        <span className={styles.term}>
          <span className={styles.number} data-count={key}>
            {ledger[key]}
          </span>{' '}
          {label}
        </span>
      </Fragment>
    ));
  return (
    <p className={styles.messageCounts} data-part="message-counts">
      <span className="visually-hidden">Messages: </span>
      {renderSum(CREATED_TERMS)}
      <span className={styles.operator}> = </span>
      {renderSum(OUTCOME_TERMS)}
    </p>
  );
}

/** Describes the current state in one paragraph on request. The text clears when the cursor moves. */
function StateDescription() {
  const run = useRun();
  const [snapshot, setSnapshot] = useState<{ text: string; position: string } | null>(null);
  const position = useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const describe = () => {
    const { at } = run.store.getState();
    setSnapshot({ text: describeState(run.view(), run.operations(), run.scenario, at), position });
  };
  return (
    <div className={styles.summary} data-part="summary">
      <Button variant="quiet" onClick={describe}>
        Describe the current state
      </Button>
      <p aria-live="polite">{snapshot?.position === position ? snapshot.text : ''}</p>
    </div>
  );
}
