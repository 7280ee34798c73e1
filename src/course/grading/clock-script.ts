/** The events of a space-time diagram: their timestamps, and the chains of messages between them. */

import { questionClocks, runClockScript, type Stamp } from '../question-clocks';
import type { QuestionOf } from '../schema/quiz';

export type ClockScript = Pick<QuestionOf<'fill-clocks'>, 'clock' | 'nodes' | 'events'>;
export type ClockEvent = ClockScript['events'][number];

export interface StampedEvent extends ClockEvent {
  /** Its place in the script. */
  readonly index: number;
  /** The index of its node. */
  readonly lane: number;
  readonly row: Stamp;
  /** `row` as text. */
  readonly stamp: string;
  /** The node's previous timestamp. */
  readonly previous: Stamp;
  /** The event that sent its message, if it is a receive. */
  readonly send: StampedEvent | undefined;
}

/** Formats a timestamp in the lessons' notation: "3", "A1 C2" or "100 + 1". */
export function formatStamp({ clock, nodes }: ClockScript, row: Stamp): string {
  if (clock !== 'vector') return row.join(' + ');
  return nodes.flatMap((node, i) => (row[i] ? `${node[0]}${row[i]}` : [])).join(' ') || 'all zeros';
}

/** Returns all events in order, stamped by the simulator's clock rules. */
export function stampEvents(script: ClockScript): readonly StampedEvent[] {
  const { clock, nodes, events } = script;
  const { rules, toRow } = questionClocks[clock];
  const stamped: StampedEvent[] = [];
  for (const [index, { previous, timestamp }] of runClockScript(rules, nodes, events).entries()) {
    const event = events[index] as ClockEvent;
    const row = toRow(timestamp, nodes);
    stamped.push({
      index,
      lane: nodes.indexOf(event.node),
      row,
      stamp: formatStamp(script, row),
      previous: toRow(previous, nodes),
      send: stamped.find(({ kind, message }) => kind === 'send' && message === event.message),
      ...event,
    });
  }
  return stamped;
}

/** Returns a clause such as "Bob receives the message sent at p". */
export function describeEvent({ node, kind, send, wallMs }: StampedEvent): string {
  const action = {
    local: 'works alone',
    send: 'sends a message',
    receive: `receives the message sent at ${send?.id}`,
  }[kind];
  return `${node} ${action}${wallMs === undefined ? '' : `, and its wall clock shows ${wallMs}`}`;
}

type Chain = readonly StampedEvent[];

export const countMessages = (chain: Chain): number =>
  chain.slice(1).filter(({ node }, i) => node !== chain[i]?.node).length;

/** Returns the path with the fewest messages from one event to another, with both ends, or null if there is none. */
export function findChain(events: Chain, from: StampedEvent, to: StampedEvent): Chain | null {
  if (from.index > to.index) return null;
  if (from.node === to.node) return [...new Set([from, to])];
  const chains = events.slice(0, to.index + 1).flatMap((receive) => {
    const chain = receive.node === to.node && receive.send && findChain(events, from, receive.send);
    return chain ? [[...new Set([...chain, receive, to])]] : [];
  });
  return chains.sort((a, b) => countMessages(a) - countMessages(b))[0] ?? null;
}
