/** Reads a run's calls from its trace: each request with its reply and the request that caused it. */

import { canonicalJson, type Entry, type Json, matchesPattern, type Pattern } from '#/engine/sim';
import type { PictureRun } from '../picture-run';

type Sent = Extract<Entry, { type: 'sent' }>;

/** Times are in microseconds, and null if it never happens. */
export interface Call {
  readonly from: string;
  readonly to: string;
  readonly body: Json;
  readonly sentUs: number;
  readonly arrivedUs: number | null;
  readonly reply: {
    readonly kind: string;
    readonly sentUs: number;
    readonly arrivedUs: number | null;
  } | null;
  /** The call that the sender was handling, by the trace's causes. Unreliable if that call waited in a queue. */
  readonly parent: Call | null;
}

/**
 * Returns the requests that match a pattern of type `sent`, in time order.
 * @param matchBy The fields of the body that a reply repeats. Without them, a call's reply is the first message
 * back that it causes, which is unreliable if the call waited in a queue.
 */
export function findCalls(run: PictureRun, requests: Pattern, matchBy?: readonly string[]): readonly Call[] {
  const { trace } = run.finished;
  const getName = ({ from, to, kind, nth }: Pick<Sent, 'from' | 'to' | 'kind' | 'nth'>) =>
    canonicalJson([from, to, kind, nth]);
  const getKey = (caller: string, callee: string, body: Json) =>
    canonicalJson([caller, callee, ...(matchBy ?? []).map((field) => Object(body)[field] ?? null)]);
  const arrivals = new Map<string, number>();
  for (const entry of trace.toReversed())
    if (entry.type === 'delivered') arrivals.set(getName(entry), entry.at);

  const calls = new Map<string, { -readonly [Key in keyof Call]: Call[Key] }>();
  const callsByKey = new Map<string, NonNullable<ReturnType<typeof calls.get>>>();
  const findHandledCall = (sent: Sent) => {
    for (let entry = trace[sent.cause]; entry; entry = trace[entry.cause]) {
      const call = entry.type === 'delivered' && entry.to === sent.from && calls.get(getName(entry));
      if (call) return call;
    }
    return null;
  };
  for (const entry of trace) {
    if (entry.type !== 'sent') continue;
    const { from, to, kind, body, at: sentUs } = entry;
    const name = getName(entry);
    const arrivedUs = arrivals.get(name) ?? null;
    if (matchesPattern(requests, entry)) {
      const call = {
        from,
        to,
        body,
        sentUs,
        arrivedUs,
        reply: null,
        parent: findHandledCall(entry),
      };
      calls.set(name, call);
      callsByKey.set(getKey(from, to, body), call);
    } else {
      const call = matchBy ? callsByKey.get(getKey(to, from, body)) : findHandledCall(entry);
      if (call?.from === to) call.reply ??= { kind, sentUs, arrivedUs };
    }
  }
  return [...calls.values()];
}
