/**
 * Twins: two runs of one world with one switch changed, on one cursor. The one that lasts longer leads and the
 * other follows; what is done is done to both, so that they differ by the switch and by nothing else.
 */

import type { Command, Micros, Parting } from '#/sim';
import { type Film, filmOf, linear } from './film';
import type { Player } from './player';
import type { StopAt } from './stops';

export class Twin {
  private readonly lead: Player;
  private readonly second: Player;
  private readonly stopFollowing: () => void;

  constructor(
    readonly left: Player,
    readonly right: Player,
  ) {
    const [a, b] = [lasts(left), lasts(right)];
    this.lead = b > a ? right : left;
    this.second = this.lead === left ? right : left;
    left.shared = right.shared = filmOfBoth(left, right);
    this.stopFollowing = this.lead.onPaint((at) =>
      this.second.follow(at, this.lead.store.getState().at === at),
    );
  }

  /** The two as one run, for a time bar: it shows the leading one, and what is done to it is done to both. */
  get shared(): Player {
    const overrides: Partial<Player> = {
      play: () => {
        // What is the same in both has been seen.
        if (this.lead.isAtEnd()) this.lead.seek(this.beforeParting());
        this.lead.play();
      },
      toggle: () => (this.lead.store.getState().mode === 'playing' ? this.lead.pause() : this.shared.play()),
      step: (events = 1) => {
        for (let i = 0; i < events; i++) this.step();
      },
      act: (command) => this.act(command),
      undo: () => {
        this.second.undo();
        this.lead.undo();
      },
      redo: () => {
        this.second.redo();
        this.lead.redo();
      },
      reset: () => {
        this.second.reset();
        this.lead.reset();
      },
    };
    return new Proxy(this.lead, {
      get(lead, key) {
        if (Object.hasOwn(overrides, key)) return overrides[key as keyof Player];
        const value = Reflect.get(lead, key, lead);
        return typeof value === 'function' ? value.bind(lead) : value;
      },
    });
  }

  /** The first happening of one run that is not one of the other, as far as both have been shown; null so far. */
  parting(): Parting | null {
    return this.left.parting(this.right);
  }

  /** When the runs part, as far as they have been shown; null where they do not. */
  partsAt(): Micros | null {
    const parting = this.parting();
    const moments = [parting?.left, parting?.right].flatMap((entry) => entry?.at ?? []);
    return moments.length > 0 ? Math.min(...moments) : null;
  }

  /**
   * When the runs part, or earlier if their result sentences differ by then: two runs can send the same messages and
   * store different things. It moves the cursor to find out, and puts it back.
   */
  sameUntil(): Micros | null {
    const parts = this.partsAt();
    if (!parts || this.lead.metered) return parts;
    const now = this.lead.now();
    let [same, apart] = [0, parts];
    for (let at = parts - 1; at > same; at = Math.floor((same + apart) / 2)) {
      this.seek(at);
      if (this.left.result(false)?.says === this.right.result(false)?.says) same = at;
      else apart = at;
    }
    this.seek(now);
    return apart;
  }

  private beforeParting(): Micros {
    const film = this.lead.film();
    const at = this.sameUntil();
    return at === null ? 0 : Math.round(film.timeAt(Math.max(0, film.msAt(at) - LEAD_IN_MS)));
  }

  /** To the next event of either run. */
  step(): void {
    const due = [this.left.nextAt(), this.right.nextAt()].filter((at) => at !== null);
    if (due.length > 0) this.lead.seek(Math.min(...due));
  }

  runUntil(stop: StopAt): void {
    this.lead.runUntil(stop);
  }

  seek(at: Micros, dragging = false): void {
    this.lead.seek(at, dragging);
    // A run is judged only once it has begun.
    this.second.store.setState({ begun: true });
  }

  act(command: Command): string | null {
    const refused = this.lead.act(command);
    return refused ?? this.second.act(command);
  }

  destroy(): void {
    this.stopFollowing();
    this.left.destroy();
    this.right.destroy();
  }
}

/** How long before the runs part watching begins again. */
const LEAD_IN_MS = 900;

/** Both are watched as one, so that the same moment is at the same place in each. */
function filmOfBoth(left: Player, right: Player): Film {
  const [a, b] = [left.ahead(), right.ahead()];
  if (!a || !b) {
    const [one, other] = [left.film(), right.film()];
    return linear(Math.max(one.end, other.end), Math.max(one.lengthMs, other.lengthMs));
  }
  return filmOf({
    traces: [a.trace, b.trace],
    end: Math.max(a.end, b.end),
    folds: left.scenario.fold !== false,
    isRoutine: left.module.routine ?? (() => false),
  });
}

/** One that lasts longer than this is taken to last as long as its scenario lets it. */
const MOST_EVENTS = 20_000;

/** How long a run lasts, found without moving its cursor. */
function lasts(player: Player): Micros {
  const { branch } = player.store.getState();
  player.recording.advance(branch, undefined, MOST_EVENTS);
  return player.lastMoment(branch) ?? player.scenario.stop.atUs;
}
