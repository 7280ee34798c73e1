/** A span in nine fields instead of sixteen, because spans are most of a run's memory. */

import type { NodeId } from '#/engine/sim';
import { NEVER, type Span, type UserRequest } from './spans';

/** What all attempts of one call share that have arrived at the same replica, or at none. */
export interface Destination extends Pick<Span, 'call' | 'part' | 'isDelivery' | 'node'> {
  readonly byNode: ReadonlyMap<NodeId, Destination>;
}

/** Returns the destination of attempts that haven't arrived at any of `nodes` yet. */
export function createDestination(
  { call, part, isDelivery }: Pick<Span, 'call' | 'part' | 'isDelivery'>,
  nodes: readonly NodeId[],
): Destination {
  const byNode = new Map<NodeId, Destination>();
  const create = (node: NodeId | null): Destination => ({ call, part, isDelivery, node, byNode });
  for (const node of nodes) byNode.set(node, create(node));
  return create(null);
}

/** The common ones are first, because they are searched in order. */
const REPLIES = [null, 'answer', 'failure', 'rejection', 'miss', 'throttle', 'refusal', 'crash'] as const;
const ENDINGS = [...REPLIES, 'timeout', 'breaker', 'bulkhead'] as const;

/** The layout of `bits`: two flags, an index into `REPLIES`, and one into `ENDINGS`. */
const IS_RETRY = 1;
const IS_NEEDED = 2;
const REPLY_SHIFT = 2;
const ENDING_SHIFT = 6;
const INDEX_MASK = 15;

export class PackedSpan implements Span {
  firstChild: Span | null = null;
  next: Span | null = null;
  sentUs = 0;
  startedUs = NEVER;
  doneUs = NEVER;
  endedUs = NEVER;
  private bits = 0;

  /** @param origin The parent, or the request of a user's try. */
  constructor(
    private origin: PackedSpan | UserRequest,
    private destination: Destination,
  ) {}

  /** Makes it the span of an attempt that was just sent. */
  reset(origin: PackedSpan | UserRequest, destination: Destination, sentUs: number): this {
    this.origin = origin;
    this.destination = destination;
    this.firstChild = null;
    this.next = null;
    this.sentUs = sentUs;
    this.startedUs = NEVER;
    this.doneUs = NEVER;
    this.endedUs = NEVER;
    this.bits = 0;
    return this;
  }

  /** Call it at most once after `reset`. */
  setFlags(isRetry: boolean, isNeeded: boolean): void {
    this.bits |= (isRetry ? IS_RETRY : 0) | (isNeeded ? IS_NEEDED : 0);
  }

  /** An attempt arrives at only one replica, so later calls change nothing. */
  arriveAt(node: NodeId): void {
    if (this.destination.node === null) this.destination = this.destination.byNode.get(node) as Destination;
  }

  get request(): UserRequest {
    let { origin } = this;
    while (origin instanceof PackedSpan) origin = origin.origin;
    return origin;
  }

  get parent(): Span | null {
    return this.origin instanceof PackedSpan ? this.origin : null;
  }

  get call(): Span['call'] {
    return this.destination.call;
  }

  get part(): string {
    return this.destination.part;
  }

  get isDelivery(): boolean {
    return this.destination.isDelivery;
  }

  get node(): NodeId | null {
    return this.destination.node;
  }

  get isRetry(): boolean {
    return (this.bits & IS_RETRY) !== 0;
  }

  get isNeeded(): boolean {
    return (this.bits & IS_NEEDED) !== 0;
  }

  get reply(): Span['reply'] {
    return REPLIES[(this.bits >> REPLY_SHIFT) & INDEX_MASK] ?? null;
  }

  set reply(reply: Span['reply']) {
    this.setIndex(REPLY_SHIFT, REPLIES.indexOf(reply));
  }

  get ending(): Span['ending'] {
    return ENDINGS[(this.bits >> ENDING_SHIFT) & INDEX_MASK] ?? null;
  }

  set ending(ending: Span['ending']) {
    this.setIndex(ENDING_SHIFT, ENDINGS.indexOf(ending));
  }

  private setIndex(shift: number, index: number): void {
    this.bits = (this.bits & ~(INDEX_MASK << shift)) | (index << shift);
  }
}
