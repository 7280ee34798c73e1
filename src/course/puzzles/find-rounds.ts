/** Groups a run's messages into rounds: a request that a node sends to several others at once, and their replies. */

import { group } from 'd3-array';
import type { TracedMessage } from '#/engine/presentation/read-trace';

export interface Exchange<Item> {
  readonly request: Item;
  /** What the receiver sent back at once, if that is among the items. */
  readonly reply: Item | undefined;
}

/** Returns the rounds in the order of their starts. */
export function findRounds<Item extends { readonly message: TracedMessage }>(
  items: readonly Item[],
): Exchange<Item>[][] {
  const originals = items.filter(({ message }) => message.start === message.sent);
  const byEvent = group(originals, ({ message }) => message.sent.event);
  const findReply = ({ sent, end }: TracedMessage) =>
    end?.type === 'delivered'
      ? byEvent.get(end.event)?.find(({ message }) => message.isReply && message.sent.to === sent.from)
      : undefined;
  return [...byEvent.values()]
    .flatMap((together) => [...group(together, ({ message }) => message.sent.kind).values()])
    .filter((requests) => requests.length > 1 && requests.every(({ message }) => !message.isReply))
    .map((requests) => requests.map((request) => ({ request, reply: findReply(request.message) })));
}
