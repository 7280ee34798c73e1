/**
 * The one figure of a lesson, and the runs that take turns in it. Each part of the text that is about a run of its own
 * offers it; the one whose text has last passed the middle of the window is shown, and what was done in it is there again
 * when somebody scrolls back. Nothing changes while the figure plays or has the focus.
 */

import type { ReactNode } from 'react';
import type { Waits } from '#/figure';
import type { Player } from '#/player';

export interface Turn {
  readonly player: Player;
  /** Names the run for those who cannot see it. */
  readonly label?: string | undefined;
  /** Ids of the knobs in front, where they are others than the scenario's. */
  readonly front?: readonly string[] | undefined;
  readonly hint?: string | undefined;
  /** In the place of the knobs, such as a choice between two runs. */
  readonly instead?: ReactNode;
  /** An answer that Play would give away. */
  readonly waits?: Waits | undefined;
  /** The text tells it in steps. */
  readonly told?: boolean | undefined;
  readonly locked?: boolean | undefined;
}

interface Offer {
  readonly element: Element;
  readonly turn: Turn;
}

/** Where somebody is here already, as a run that plays. */
type Held = () => boolean;

export class Desk {
  private readonly offers = new Map<string, Offer>();
  private readonly listeners = new Set<() => void>();
  private shown: { readonly id: string; readonly turn: Turn };
  /** What somebody has asked for by hand, and where its text was then. */
  private asked: { readonly element: Element; readonly top: number } | null = null;
  /** Says whether the figure must stay as it is. */
  isHeld: Held = () => false;

  constructor(first: Turn) {
    this.shown = { id: 'opening', turn: first };
  }

  readonly current = (): { readonly id: string; readonly turn: Turn } => this.shown;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Says which run a part of the text is about, anew whenever that changes. Returns how to take it back. */
  offer(id: string, element: Element, turn: Turn): () => void {
    this.offers.set(id, { element, turn });
    if (this.shown.id === id) this.put(id, turn);
    return () => {
      if (this.offers.get(id)?.turn === turn) this.offers.delete(id);
    };
  }

  /** Shows a run at once, because somebody has asked for it in the text. It stays until they read on. */
  show(id: string): void {
    const element = this.offers.get(id)?.element;
    this.asked = element ? { element, top: element.getBoundingClientRect().top } : null;
    this.turnTo(id);
  }

  private turnTo(id: string): void {
    const offer = this.offers.get(id);
    if (offer && this.shown.id !== id) {
      this.shown.turn.player.pause();
      this.put(id, offer.turn);
    }
  }

  /** The page has been scrolled: shows the run of the text that is being read. */
  passed(middle: number): void {
    if (this.isHeld()) return;
    if (this.asked) {
      const { element, top } = this.asked;
      // The text of the next run may be past the middle when a button near the end of this one is pressed.
      if (Math.abs(element.getBoundingClientRect().top - top) < middle / 2) return;
      this.asked = null;
    }
    let [best, lowest]: [string | null, number] = [null, Number.NEGATIVE_INFINITY];
    let [first, highest]: [string | null, number] = [null, Number.POSITIVE_INFINITY];
    for (const [id, { element }] of this.offers) {
      // A question that is put away would count as being at the top of the window.
      if (element.checkVisibility?.() === false) continue;
      const { top } = element.getBoundingClientRect();
      if (top <= middle && top > lowest) [best, lowest] = [id, top];
      if (top < highest) [first, highest] = [id, top];
    }
    const next = best ?? first;
    if (next !== null) this.turnTo(next);
  }

  private put(id: string, turn: Turn): void {
    this.shown = { id, turn };
    for (const listener of this.listeners) listener();
  }
}
