/** Explains which of an order's two writes wins, in at most three sentences. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Params } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { formatStamp } from '../timestamp';
import { type Cancellation, compareSaves } from './cancellation';

type Comparison = NonNullable<ReturnType<typeof compareSaves>>;

const VALUES = ['ordered', 'cancelled'];
const getName = (node: string | null) => (node === 'time' ? 'T' : String(node));

function explainDrop({ reason, to }: EntryOf<'dropped'>): string {
  if (reason === 'receiver down') return `${getName(to)} was down`;
  return reason === 'cut' ? 'the link was cut' : 'a message was lost';
}

function explainFailure({ saves, failure }: Cancellation): string {
  const isOrdered = saves[0]?.stored !== undefined;
  const [server, value] = isOrdered ? ['B', '“cancelled”'] : ['A', '“ordered”'];
  const ending = isOrdered ? 'The order stands, and Billing got no answer.' : 'Shop got no answer.';
  if (failure?.type !== 'dropped') return `Server ${server} crashed before it had saved ${value}. ${ending}`;
  const verb = failure.kind === 'write' ? 'never got' : 'got no timestamp from T for';
  return `Server ${server} ${verb} ${value}, because ${explainDrop(failure)}. ${ending}`;
}

function explainStamps({ isUpdateFirst }: Cancellation, comparison: Comparison, params: Params): string {
  const { isReversed, skewUs, passedUs, waitUs } = comparison;
  if (params.timestamps === 'oracle') return 'Both timestamps came from T’s clock.';
  if (isUpdateFirst) return 'A’s update reached B first, so B knew the order’s timestamp.';
  const clocks = skewUs === 0 ? 'The clocks agreed' : `The clocks were ${formatDuration(skewUs)} apart`;
  const passed = `${isReversed ? 'but only' : 'and'} ${formatDuration(passedUs)} passed between the timestamps`;
  return `${clocks}, ${passed}${waitUs > 0 ? `, of which A waited ${formatDuration(waitUs)}` : ''}.`;
}

function explainComparison(cancellation: Cancellation, comparison: Comparison, params: Params): string {
  const { order, cancel, isReversed } = comparison;
  const { missedUpdate } = cancellation;
  const [orderStamp, cancelStamp] = [order, cancel].map(({ stored }) => formatStamp(stored.timestamp));
  const result = `“Cancelled” (${cancelStamp}) ${isReversed ? 'loses to' : 'beats'} “ordered” (${orderStamp}).`;
  return missedUpdate && !isReversed
    ? `${result} But B’s update didn’t reach A, because ${explainDrop(missedUpdate)}.`
    : `${result} ${explainStamps(cancellation, comparison, params)}`;
}

export function explainCancellation(cancellation: Cancellation, params: Params): Explanation {
  const { messages, saves, failure, missedUpdate } = cancellation;
  const comparison = compareSaves(cancellation);
  const isMissed = missedUpdate && !comparison?.isReversed;
  const marks = saves.flatMap(({ arrival, stored }, index): Explanation['marks'] => {
    if (!stored) return [];
    const tone = index === 1 && comparison?.isReversed ? 'failed' : 'stored';
    // T's timestamp arrives only just before the server stores the write.
    const at = params.timestamps === 'oracle' ? stored.at : arrival.at;
    return [{ node: arrival.to, at, label: `${VALUES[index]} ${formatStamp(stored.timestamp)}`, tone }];
  });
  return {
    text: comparison ? explainComparison(cancellation, comparison, params) : explainFailure(cancellation),
    entries: listEntries(
      messages.filter(({ sent }) => isMissed || sent.kind !== 'gossip' || sent.to !== 'A'),
    ),
    marks:
      failure?.type === 'crashed'
        ? [...marks, { node: String(failure.node), at: failure.at, label: 'crashes', tone: 'failed' }]
        : marks,
  };
}
