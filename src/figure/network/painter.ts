/**
 * The one painter of the network: on each frame it asks where everything is, and writes what has changed since the last
 * one to the tokens, the timer arcs, the clocks and the links that are in use. It reads nothing from the page.
 */

import type { PlayerState, Selection } from '#/player';
import type { Micros, View } from '#/sim';
import type { Run } from '../run';
import { getDialAngle, getSkewAt, runningSkew } from './clocks';
import { type ElementRegistry, getClockKey, getLinkKey, getTimerKey } from './element-registry';
import { type Frame, timersOf } from './frame';
import { type Layout, wayKey } from './layout';
import { type Recent, recentOf, stillSeen, type Trail } from './recent-messages';
import { Scene, type Token } from './scene';
import { copyText, type Light, tokenClass, tokenMiddle } from './Tokens';
import { tokenPath } from './token-style';
import type { Point } from './track';

/** A message in the learner's hand. */
export interface Grip extends Point {
  readonly key: string;
}

/** A group of the pool, and the token that it shows. */
interface Slot {
  readonly group: SVGGElement;
  key: string | null;
  look: string;
  /** Where it was put last, and what moves it; null until then. */
  place: { x: number; y: number; readonly transform: SVGTransform } | null;
}

interface Seen {
  readonly run: number;
  readonly branch: number;
  readonly index: number;
  readonly recent: Recent;
  /** What of it is still in sight. */
  now: Recent;
}

const NO_TRAILS: readonly Trail[] = [];

/** A dash that covers a share of a circle whose `pathLength` is 100. */
export const arcDash = (left: number): string => `${Math.round(left * 500) / 5} 200`;

export class Painter {
  layout: Layout;
  /** True when motion is unwelcome: while playing, things stand where the latest event left them. */
  still = false;
  grip: Grip | null = null;
  /** While time stands still: where the messages lie, clear of all words. See `rest.ts`. */
  rest: { readonly at: Micros; readonly index: number; readonly tokens: readonly Token[] } | null = null;
  /** What was painted last: where a press lands is judged by it. */
  latest: Frame = { tokens: [], timers: [] };
  private light: (token: Token) => Light = () => null;
  private readonly slots: Slot[];
  private readonly threads: SVGLineElement[];
  private readonly tokenLayer: Element;
  private readonly threadLayer: Element;
  private threadsShown: number;
  private seen: Seen | null = null;
  private scene: Scene | null = null;
  private trails = NO_TRAILS;
  /** By token of the scene, the slot that shows it; none where something else than places has changed. */
  private dressed: readonly Slot[] | null = null;
  /** What each thing was last told, by the thing. */
  private readonly told = new WeakMap<Element, string>();
  private lit: ReadonlyMap<string, string> = new Map();

  constructor(
    picture: SVGSVGElement,
    private readonly pieces: ElementRegistry,
    private readonly run: Run,
    layout: Layout,
  ) {
    this.layout = layout;
    this.tokenLayer = picture.querySelector('[data-tokens]') as Element;
    this.threadLayer = picture.querySelector('[data-threads]') as Element;
    this.slots = [...this.tokenLayer.children].map((group) => ({
      ...{ group: group as SVGGElement, key: null, look: '?', place: null },
    }));
    this.threads = [...this.threadLayer.children] as SVGLineElement[];
    this.threadsShown = this.threads.length;
  }

  /** Which tokens the selection lights, from now on. */
  select(selection: Selection, past: ReadonlySet<number> | null, future: ReadonlySet<number> | null): void {
    this.dressed = null;
    this.light = (token) => {
      if (selection?.on === 'message' && token.entry === selection.entry) return 'selected';
      if (selection?.on === 'entry' && token.entry === selection.id) return 'selected';
      if (past?.has(token.entry)) return 'past';
      return future?.has(token.entry) ? 'future' : null;
    };
  }

  readonly paint = (now: number): void => {
    const state = this.run.store.getState();
    const view = this.run.view();
    const at = this.still && state.mode === 'playing' ? view.at : now;
    const recent = this.recentAt(state, at);
    const scene = this.sceneOf(view, recent.ended);
    const { tokens } = this.rest?.at === at && this.rest.index === view.index ? this.rest : scene;
    if (tokens !== this.latest.tokens) this.dressed = null;
    scene.moveTo(at);
    this.latest = { tokens, timers: timersOf(view, at) };
    const trails = state.mode === 'playing' ? recent.trails : NO_TRAILS;
    if (this.dressed === null || this.trails !== trails) this.writeLinks(tokens, trails);
    this.dressed ??= this.dress(tokens);
    for (let i = 0; i < tokens.length; i++) this.put(this.dressed[i] as Slot, tokens[i] as Token);
    this.writeThreads(tokens);
    for (const { node, name, left } of this.latest.timers) {
      const arc = this.pieces.get(getTimerKey(node, name));
      if (arc) this.tell(arc, 'stroke-dasharray', arcDash(left));
    }
    this.writeClocks(view, at);
  };

  /** The same one for as long as nothing but places has changed. */
  private sceneOf(view: View, ended: Recent['ended']): Scene {
    const { scene, layout, run } = this;
    if (scene?.view === view && scene.layout === layout && scene.ended === ended) return scene;
    this.scene = new Scene(view, layout, ended, run.messageLabel);
    return this.scene;
  }

  private tell(element: Element, attribute: string, value: string): void {
    if (this.told.get(element) === value) return;
    this.told.set(element, value);
    element.setAttribute(attribute, value);
  }

  private readonly watched = (from: Micros, to: Micros): number => {
    const timeScale = this.run.timeScale();
    return timeScale.msAt(to) - timeScale.msAt(from);
  };

  private recentAt({ recordingId, branch, index }: PlayerState, at: number): Recent {
    let { seen } = this;
    // Looking back through the trace is for each event, not for each frame.
    if (!seen || seen.run !== recordingId || seen.branch !== branch || seen.index !== index) {
      const recent = recentOf(this.run.trace(), index, at, this.watched);
      this.seen = seen = { run: recordingId, branch, index, recent, now: recent };
    }
    const now = stillSeen(seen.recent, index, at, this.watched);
    // They go in the order in which they came: as many are the same ones.
    const same = now.ended.length === seen.now.ended.length && now.trails.length === seen.now.trails.length;
    if (!same) seen.now = now;
    return seen.now;
  }

  /** Gives each token a slot, the one it had if it had one, and hides those that are left. */
  private dress(tokens: readonly Token[]): readonly Slot[] {
    const known = new Map(this.slots.map((slot) => [slot.key, slot]));
    const shown = tokens.map(({ key }) => known.get(key));
    const taken = new Set(shown);
    const free = this.slots.filter((slot) => !taken.has(slot));
    const slots = tokens.map((token, i) => {
      const slot = shown[i] ?? free.pop() ?? this.grow();
      slot.key = token.key;
      this.writeLook(slot, token);
      return slot;
    });
    for (const slot of free) {
      slot.key = null;
      if (slot.look === '') continue;
      slot.look = '';
      slot.group.setAttribute('display', 'none');
    }
    return slots;
  }

  private grow(): Slot {
    const group = (this.slots[0] as Slot).group.cloneNode(true) as SVGGElement;
    this.tokenLayer.append(group);
    const slot = { group, key: null, look: '?', place: null };
    this.slots.push(slot);
    return slot;
  }

  private writeLook(slot: Slot, token: Token): void {
    const { group } = slot;
    const light = this.light(token);
    const look = `${token.shape} ${token.status} ${light} ${token.copy} ${token.width} ${token.label}`;
    if (slot.look === look) return;
    slot.look = look;
    const [ring, body, cross, words, copy] = group.children as unknown as Element[];
    const { text, mark } = tokenMiddle(token);
    group.setAttribute('class', tokenClass(token, light));
    group.removeAttribute('display');
    ring?.setAttribute('d', tokenPath(token.shape, token.width, 5));
    body?.setAttribute('d', tokenPath(token.shape, token.width));
    cross?.setAttribute('transform', `translate(${mark} 0)`);
    if (words) {
      words.textContent = token.label;
      words.setAttribute('x', String(text));
    }
    if (copy) {
      copy.textContent = copyText(token);
      copy.setAttribute('x', String(token.width / 2 - 2));
    }
  }

  private put(slot: Slot, token: Token): void {
    const { x, y } = this.grip?.key === token.key ? this.grip : token;
    const { place, group } = slot;
    if (!place) {
      group.setAttribute('transform', `translate(${x} ${y})`);
      slot.place = { x, y, transform: group.transform.baseVal.getItem(0) };
    } else if (place.x !== x || place.y !== y) {
      // Numbers, because writing and parsing a text for each message was the largest cost of a frame.
      place.transform.setTranslate(x, y);
      place.x = x;
      place.y = y;
    }
  }

  private writeThreads(tokens: readonly Token[]): void {
    let i = 0;
    for (const token of tokens) {
      const { thread } = token;
      if (!thread) continue;
      const line = this.threads[i] ?? this.addThread();
      const held = this.grip?.key === token.key ? this.grip : token;
      const ends = [held.x, held.y, thread.x, thread.y].map((n) => n.toFixed(1));
      if (this.told.get(line) !== ends.join()) {
        this.told.set(line, ends.join());
        ['x1', 'y1', 'x2', 'y2'].forEach((name, k) => {
          line.setAttribute(name, ends[k] as string);
        });
      }
      if (i >= this.threadsShown) line.removeAttribute('display');
      i++;
    }
    for (let k = i; k < this.threadsShown; k++) this.threads[k]?.setAttribute('display', 'none');
    this.threadsShown = i;
  }

  private addThread(): SVGLineElement {
    const line = (this.threads[0] as SVGLineElement).cloneNode() as SVGLineElement;
    this.threadLayer.append(line);
    this.threads.push(line);
    return line;
  }

  /** A link is in use while something is on it; what crossed it too fast to be seen has left a trail. */
  private writeLinks(tokens: readonly Token[], trails: readonly Trail[]): void {
    this.trails = trails;
    const now = new Map<string, string>();
    for (const { from, to } of tokens) {
      const way = this.layout.ways.get(wayKey(from, to));
      if (way?.link.faint) now.set(way.link.key, 'used');
    }
    for (const { way } of trails) {
      const link = this.layout.ways.get(way)?.link;
      if (link) now.set(link.key, 'trail');
    }
    for (const key of this.lit.keys()) {
      if (!now.has(key)) this.pieces.get(getLinkKey(key))?.removeAttribute('data-use');
    }
    for (const [key, use] of now) {
      if (this.lit.get(key) !== use) this.pieces.get(getLinkKey(key))?.setAttribute('data-use', use);
    }
    this.lit = now;
  }

  /** Between two events a clock goes on going wrong, or being put right. */
  private writeClocks(view: View, at: number): void {
    const { playbackUsPerSecond } = this.run.scenario;
    const since = { from: view.at, at: Math.max(at, view.at) };
    for (const node of view.nodes) {
      const group = this.pieces.get(getClockKey(node.id));
      if (!group) continue;
      const text = runningSkew(node, since, playbackUsPerSecond);
      if (this.told.get(group) === text) continue;
      this.told.set(group, text);
      const [dial, digits] = group.children;
      if (digits) digits.textContent = text;
      const turn = `rotate(${getDialAngle(getSkewAt(node, since), playbackUsPerSecond)})`;
      dial?.lastElementChild?.setAttribute('transform', turn);
    }
  }
}
