import type { Pattern } from '#/engine/sim';
import type { Cursor } from './cursor';
import type { Playback } from './playback';
import { MAX_EVENTS_AT_OPENING } from './player-recording';
import type { Session } from './session';
import type { PlayerStore } from './store';

/** Limits a search for an event, so that a mistake in a scenario cannot hang the page. */
const MAX_SEARCH_EVENTS = 40_000;

/** Jumps to positions that are defined by events: the opening, a pattern or an entry. */
export class RunNavigator {
  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly cursor: Cursor,
    private readonly playback: Playback,
  ) {}

  /**
   * Goes to the initial position (the scenario's `opening`), which is also the prerendered one. If that is
   * far into a long run, it takes several frames.
   */
  goToOpening(): void {
    const { recording, scenario, options } = this.session;
    // A link's position in an endless run means nothing once the run has been started over.
    const isRestarted = this.session.isEndless && this.store.state.revision > 0;
    const opening = (isRestarted ? undefined : options.opening) ?? scenario.opening ?? { atUs: 0 };
    if ('index' in opening) {
      const remaining = opening.index - recording.frontier();
      if (remaining > MAX_EVENTS_AT_OPENING && opening.at !== undefined) {
        this.playback.seek(opening.at);
      } else {
        const index = Math.min(opening.index, recording.advance(undefined, Math.max(0, remaining)));
        this.cursor.moveTo(index, Math.max(opening.at ?? 0, recording.timeAt(index)));
      }
    } else if ('atUs' in opening) {
      recording.advance(opening.atUs, MAX_EVENTS_AT_OPENING);
      this.playback.seek(opening.atUs);
    } else {
      const namedEvent = scenario.moments?.[opening.moment];
      if (namedEvent) this.runTo(namedEvent.when);
    }
    this.store.update({ hasStarted: false });
  }

  rewind(): void {
    this.playback.pause();
    this.playback.goTo(0);
  }

  /** Goes to the first event that matches a pattern, if there is one. */
  private runTo(pattern: Pattern): void {
    const match = this.session.recording.advanceToMatch(pattern, MAX_SEARCH_EVENTS);
    if (match) this.playback.goTo(match.event);
  }

  /** Goes to the event that produced an entry, and selects the entry. Ignores unknown ids. */
  goToEntry(id: number): void {
    const { entryCounts } = this.session.recording;
    if (!(id >= 0 && id < (entryCounts.at(-1) ?? 0))) return;
    this.playback.pause();
    const isInitialEntry = id < (entryCounts.at(0) ?? 0);
    this.playback.goTo(isInitialEntry ? 0 : entryCounts.findLastAtMost(id) + 1);
    this.store.update({ selectedEntryId: id });
  }

  /** Pauses after a number of events, simulating as far as needed. */
  goToEvent(index: number): void {
    const { recording } = this.session;
    this.playback.stop();
    recording.advance(undefined, Math.max(0, index - recording.frontier()));
    this.playback.goTo(index);
  }
}
