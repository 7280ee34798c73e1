/**
 * What may surprise people who look at one chat at several servers. It is read from their calls alone: who wrote what, who
 * saw what, and what had ended before. Posts are told apart by their texts, so no two should say the same.
 */

import type { OperationRecord } from '#/sim';
import type { Property } from '../module';

type Calls = readonly OperationRecord[];

/** What somebody saw when they looked: the texts of the posts, in the order on their screen. */
interface Look {
  readonly call: OperationRecord;
  readonly saw: readonly string[];
}

const textOf = ({ value }: OperationRecord): string => String(value);
const written = (calls: Calls): Calls => calls.filter(({ f }) => f === 'append');

function looksIn(calls: Calls): readonly Look[] {
  const texts = written(calls).map(textOf);
  return calls.flatMap((call) => {
    if (call.f !== 'get' || call.seen?.as !== 'value') return [];
    const chat = String(call.seen.value ?? '');
    const saw = texts.filter((text) => chat.includes(text));
    return [{ call, saw: saw.sort((a, b) => chat.indexOf(a) - chat.indexOf(b)) }];
  });
}

const endedBefore = (a: OperationRecord, b: OperationRecord): boolean =>
  a.outcome === 'ok' && a.completedEntry !== null && a.completedEntry < b.invokedEntry;

/** Somebody looks, and a post is missing that was sent, or seen by others, before they looked. */
export function oldChat(calls: Calls): { readonly reader: string; readonly missing: string } | null {
  const looks = looksIn(calls);
  for (const { call, saw } of looks) {
    const known = [
      ...written(calls).flatMap((post) => (endedBefore(post, call) ? [textOf(post)] : [])),
      ...looks.flatMap((other) => (endedBefore(other.call, call) ? other.saw : [])),
    ];
    const missing = known.find((text) => !saw.includes(text));
    if (missing !== undefined) return { reader: call.node, missing };
  }
  return null;
}

/** Two people see different posts in one place of the chat. */
export function twoOrders(
  calls: Calls,
): { readonly readers: readonly [string, string]; readonly posts: readonly [string, string] } | null {
  const looks = looksIn(calls);
  for (const [i, a] of looks.entries()) {
    for (const b of looks.slice(i + 1)) {
      const place = a.saw.findIndex((text, at) => b.saw[at] !== undefined && b.saw[at] !== text);
      if (place < 0) continue;
      const posts = [a.saw[place] as string, b.saw[place] as string] as const;
      return { readers: [a.call.node, b.call.node], posts };
    }
  }
  return null;
}

/** Somebody sees an answer, and not above it what its writer had seen or written before. */
export function answerAlone(
  calls: Calls,
): { readonly reader: string; readonly answer: string; readonly missing: string } | null {
  const looks = looksIn(calls);
  for (const post of written(calls)) {
    const answer = textOf(post);
    const before = [
      ...looks.flatMap(({ call, saw }) =>
        call.process === post.process && endedBefore(call, post) ? saw : [],
      ),
      ...written(calls).flatMap((own) =>
        own.process === post.process && endedBefore(own, post) ? [textOf(own)] : [],
      ),
    ];
    for (const { call, saw } of looks) {
      if (!saw.includes(answer)) continue;
      const above = saw.slice(0, saw.indexOf(answer));
      const missing = before.find((text) => !above.includes(text));
      if (missing !== undefined) return { reader: call.node, answer, missing };
    }
  }
  return null;
}

/** Once somebody was surprised, they were. */
const never = (words: string, surprise: (calls: Calls) => unknown): Property => ({
  words,
  holds: (_view, calls) => surprise(calls) === null,
  lasting: true,
});

export const promises: Readonly<Record<string, Property>> = {
  'nobody sees an old chat': never('People who look see every post that was sent before.', oldChat),
  'all see one order': never('All who look see the posts in the same order.', twoOrders),
  'no answer comes alone': never('Nobody sees an answer without the post that it answers.', answerAlone),
};
