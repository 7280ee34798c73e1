/** Lists the events up to the playhead as sentences, newest first. Picking one moves the playhead there. */

import { useState } from 'react';
import type { Entry, Micros } from '#/engine/sim';
import { formatTime } from '#/engine/text';
import type { Player } from '#/web/player';
import { usePosition } from '#/web/stage/pacing/use-position';
import { usePlayer } from '#/web/stage/player-context';
import { Button, Switch } from '#/web/ui';
import styles from './EventList.module.css';
import { formatEntry, isNotable } from './format-entry';

const PAGE_SIZE = 40;

/** True for a heartbeat and the like, from its timer to its arrival. */
function isRoutine({ module, recording }: Player, entry: Entry): boolean {
  if (entry.type === 'timer fired') return module.isRoutineTimer?.(entry.name) ?? false;
  const sent = entry.type === 'delivered' || entry.type === 'dropped' ? recording.trace[entry.cause] : entry;
  return sent?.type === 'sent' && (module.isRoutine?.(sent) ?? false);
}

/** Scans backwards, so that the cost doesn't grow with the run. */
function listLatest(player: Player, count: number, showsAll: boolean): Entry[] {
  const { trace, entryCounts } = player.recording;
  const entries: Entry[] = [];
  for (
    let i = (entryCounts.at(player.store.getState().index) ?? 0) - 1;
    i >= 0 && entries.length < count;
    i--
  ) {
    const entry = trace[i] as Entry;
    if (showsAll || (isNotable(entry) && !isRoutine(player, entry))) entries.push(entry);
  }
  return entries;
}

export function EventList({ onSeek }: { onSeek: (atUs: Micros) => void }) {
  const player = usePlayer();
  usePosition();
  const [showsAll, setShowsAll] = useState(false);
  const [count, setCount] = useState(PAGE_SIZE);
  const entries = listLatest(player, count + 1, showsAll);
  const { tryStartUs = 0 } = player.scenario;
  return (
    <div className={styles.list}>
      <Switch label="Show heartbeats and timers" checked={showsAll} onChange={setShowsAll} />
      {/* A log is live by default, and this one changes too fast to be spoken. */}
      <div role="log" aria-live="off" aria-label="Events so far, newest first">
        {entries.length === 0 && <p className={styles.empty}>Nothing has happened yet.</p>}
        <ol>
          {entries.slice(0, count).map((entry) => (
            <li key={entry.id}>
              <button
                type="button"
                className={styles.line}
                data-type={entry.type}
                onClick={() => onSeek(entry.at)}
              >
                <span className={styles.time}>{formatTime(entry.at - tryStartUs)}</span>{' '}
                <span>{formatEntry(entry, player)}</span>
              </button>
            </li>
          ))}
        </ol>
      </div>
      {entries.length > count && (
        <Button variant="quiet" onClick={() => setCount(2 * count)}>
          Show earlier events
        </Button>
      )}
    </div>
  );
}
