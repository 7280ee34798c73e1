/**
 * The messages of a picture from one event to the next. What they are and on which link is found once; on each frame
 * they are only moved, since a frame has little time. A message that will be lost looks like any other until it is:
 * neither a view nor a scene knows.
 */

import type { MessageView, Micros, NodeId, View } from '#/sim';
import { type Layout, type LinkPlace, placeOnLine, standOn, TOKEN_HEIGHT, type Way, wayKey } from './layout';
import type { Ended } from './recent-messages';
import { getTokenStyle, type MessageLabeler, type TokenStyle, wordless } from './token-style';
import { beside, type Point, type Stand } from './track';

export interface Token extends Point, TokenStyle {
  /** Names the message across frames. */
  readonly key: string;
  /** The entry that put it on its link. */
  readonly entry: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  readonly nth: number;
  /** 0 for the original. */
  readonly copy: number;
  readonly status: MessageView['status'] | Ended['status'];
  /** Where a thread leads: from a copy to its original, from a held message to its place on the link. */
  readonly thread: Point | null;
}

type Draft = { -readonly [K in keyof Token]: Token[K] };

const nameKey = (m: Pick<MessageView, 'from' | 'to' | 'kind' | 'nth' | 'copy'>): string =>
  `${m.from}→${m.to} ${m.kind} ${m.nth} ${m.copy}`;

/** How far along its link a message is, from 0 to 1: linear in simulated time. */
export function shareAt(m: Pick<MessageView, 'leftAt' | 'arrivesAt'>, at: Micros): number {
  const span = m.arrivesAt - m.leftAt;
  return span <= 0 ? 1 : Math.min(1, Math.max(0, (at - m.leftAt) / span));
}

/** More messages than this are not drawn each, */
const MOST_TOKENS = 300;

/** but one in so many: told apart by when they left, so that those that are drawn stay so. */
export const oneIn = ({ messages }: Pick<View, 'messages'>): number =>
  Math.ceil(messages.length / MOST_TOKENS) || 1;

/** The room for each of n messages in a tray: their width, or less when there are many. */
export const trayStep = (layout: Layout, n: number): number =>
  Math.min(46, Math.max(20, (layout.width * 0.4) / Math.max(1, n)));

/** Where the k-th of n held messages lies in its tray. */
function trayPlace(layout: Layout, way: Way, k: number, n: number): Point {
  return { x: way.tray.x + (k - (n - 1) / 2) * trayStep(layout, n), y: way.tray.y };
}

function pointOn({ link, backwards }: Way, share: number): Point {
  const { x, y } = standOn(link.track, backwards, share);
  return { x, y };
}

/** Its cross stands beside its words, or in their place where the shape has no corners to spare. */
function lost(looks: TokenStyle): TokenStyle {
  if (looks.label === '') return looks;
  const long = looks.shape === 'square' || looks.shape === 'circle';
  return long ? { ...looks, width: looks.width + 18 } : { ...looks, label: '', width: 32 };
}

/** A message on a link, before it steps aside for those that come towards it. */
interface Walker {
  readonly token: Draft;
  readonly way: Way;
  /** One that moves; else it stands at a share of its way. */
  readonly message: MessageView | null;
  readonly share: number;
  /** How many of the same direction set out at the same moment before this one: they go side by side. */
  readonly abreast: number;
  stand: Stand;
  /** Pixels from the link's first node. */
  along: number;
}

/** Those of one link. */
interface Walk {
  readonly link: LinkPlace;
  readonly walkers: Walker[];
  /** Whether they go in both directions. */
  both: boolean;
}

const ASIDE = 10;
/** Of more on one link nobody asks who meets whom. */
const MOST_MEETING = 8;
const NOWHERE: Stand = { x: 0, y: 0, tx: 0, ty: 0 };

/** How near the next message that comes the other way is, from 0 for out of reach to 1 for here. */
function meeting(walker: Walker, { link, walkers }: Walk): number {
  if (walkers.length > MOST_MEETING) return 1;
  const { width, height } = link.lean;
  let most = 0;
  for (const other of walkers) {
    if (other.way.backwards === walker.way.backwards) continue;
    const reach = ((other.token.width + walker.token.width) / 2) * width + TOKEN_HEIGHT * height;
    const gap = Math.abs(other.along - walker.along) - reach;
    most = Math.max(most, Math.min(1, 1 - (gap - 4) / 30));
  }
  return most;
}

export class Scene {
  private readonly drafts: Draft[] = [];
  private readonly walks = new Map<LinkPlace, Walk>();
  /** Copies on their way, with the messages that they are copies of. */
  private readonly tied: (readonly [copy: Draft, original: Draft])[] = [];

  /** `ended` are drawn where they ended. */
  constructor(
    readonly view: View,
    readonly layout: Layout,
    readonly ended: readonly Ended[],
    private readonly says: MessageLabeler,
  ) {
    for (const one of ended) this.addEnded(one);
    this.addMessages();
  }

  /** As they were moved last. */
  get tokens(): readonly Token[] {
    return this.drafts;
  }

  private addEnded(one: Ended): void {
    const { layout, view } = this;
    const way = layout.ways.get(wayKey(one.from, one.to));
    if (!way) return;
    const { from, to, kind, nth, copy, id, status } = one;
    const looks = getTokenStyle(layout, way, one, this.says, wordless(layout, view.messages.length));
    const token: Draft = {
      ...{ x: 0, y: 0, key: `${status} ${id}`, entry: id, from, to, kind, nth, copy, status, thread: null },
      ...(status === 'dropped' ? lost(looks) : looks),
    };
    this.drafts.push(token);
    this.walk(token, way, { share: one.place });
  }

  private addMessages(): void {
    const { layout, view } = this;
    const setOut = new Map<string, number>();
    const originals = new Map<string, Draft>();
    const doors = new Map<Way, number>();
    const trays = new Map<Way, Draft[]>();
    const share = oneIn(view);
    const bare = wordless(layout, view.messages.length);
    for (const m of view.messages) {
      const name = wayKey(m.from, m.to);
      const way = layout.ways.get(name);
      // Multiplied, since entries of a kind may come at equal distances.
      if (!way || (Math.imul(m.entry, 0x9e3779b1) >>> 8) % share !== 0) continue;
      const { from, to, kind, nth, copy, entry, status } = m;
      const token: Draft = {
        ...{ x: 0, y: 0, key: nameKey(m), entry, from, to, kind, nth, copy, status, thread: null },
        ...getTokenStyle(layout, way, m, this.says, bare),
      };
      this.drafts.push(token);
      const left = `${name} ${m.leftAt}`;
      const abreast = setOut.get(left) ?? 0;
      setOut.set(left, abreast + 1);
      if (status === 'in flight') this.walk(token, way, { message: m, abreast: Math.min(abreast, 3) });
      else if (status === 'waiting') {
        const rank = doors.get(way) ?? 0;
        doors.set(way, rank + 1);
        this.queue(token, way, rank);
      } else {
        token.thread = pointOn(way, m.progress);
        trays.set(way, [...(trays.get(way) ?? []), token]);
      }
      const named = `${name} ${kind} ${nth}`;
      const original = originals.get(named);
      if (copy === 0) originals.set(named, token);
      else if (original) this.tied.push([token, original]);
    }
    for (const [way, held] of trays) {
      held.forEach((token, k) => {
        Object.assign(token, trayPlace(layout, way, k, held.length));
      });
    }
  }

  /** At the door of a paused node, behind those who came before. */
  private queue(token: Draft, way: Way, rank: number): void {
    const { lean, line } = way.link;
    const step = token.width * lean.width + TOKEN_HEIGHT * lean.height + 4;
    const walked = line.length * (1 - 2 * placeOnLine(way.link, token.width, 0)) || 1;
    this.walk(token, way, { share: 1 - Math.min(0.8, (rank * step) / walked) });
  }

  private walk(token: Draft, way: Way, how: Partial<Pick<Walker, 'message' | 'share' | 'abreast'>>): void {
    const { link, backwards } = way;
    const walk = this.walks.get(link) ?? { link, walkers: [], both: false };
    this.walks.set(link, walk);
    walk.both ||= walk.walkers.some((other) => other.way.backwards !== backwards);
    const { message = null, share = 0, abreast = 0 } = how;
    walk.walkers.push({ token, way, message, share, abreast, stand: NOWHERE, along: 0 });
  }

  /** Puts every message where it is at a time between the view's event and the next. */
  moveTo(at: Micros): void {
    for (const walk of this.walks.values()) this.stepOn(walk, at);
    for (const [copy, original] of this.tied) copy.thread = { x: original.x, y: original.y };
  }

  /** Messages keep to the middle of their link, and each to its own side where two meet. */
  private stepOn(walk: Walk, at: Micros): void {
    const { link, walkers, both } = walk;
    for (const walker of walkers) {
      const { message, way, token } = walker;
      const on = placeOnLine(link, token.width, message ? shareAt(message, at) : walker.share);
      walker.stand = standOn(link.line, way.backwards, on);
      walker.along = (way.backwards ? 1 - on : on) * link.line.length;
    }
    for (const walker of walkers) {
      const by = (both ? link.lane * meeting(walker, walk) : 0) + walker.abreast * ASIDE;
      const { x, y } = by === 0 ? walker.stand : beside(walker.stand, by);
      walker.token.x = x;
      walker.token.y = y;
    }
  }
}
