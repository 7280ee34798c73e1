/**
 * Detects consistency anomalies in a chat from its operation history alone. Posts are identified by their
 * text, which must be unique. With a `reader`, a function only finds anomalies that involve that node's reads.
 */

import type { OperationRecord } from '#/engine/sim';

type Operations = readonly OperationRecord[];

/** A completed read, with the texts of the posts it returned, in order. */
interface Read {
  readonly operation: OperationRecord;
  readonly posts: readonly string[];
}

const getPostText = ({ value }: OperationRecord): string => String(value);
const getWrites = (operations: Operations): Operations => operations.filter(({ f }) => f === 'append');

export function getReads(operations: Operations): readonly Read[] {
  const texts = getWrites(operations).map(getPostText);
  return operations.flatMap((operation) => {
    if (operation.f !== 'get' || operation.observation?.as !== 'value') return [];
    const chat = String(operation.observation.value ?? '');
    const visibleTexts = texts.filter((text) => chat.includes(text));
    return [{ operation, posts: visibleTexts.sort((a, b) => chat.indexOf(a) - chat.indexOf(b)) }];
  });
}

const endedBefore = (a: OperationRecord, b: OperationRecord): boolean =>
  a.outcome === 'ok' && a.completedEntry !== null && a.completedEntry < b.invokedEntry;

/** Finds a read that misses a post that was written or read before it started. */
export function findStaleRead(
  operations: Operations,
  reader?: string,
): { readonly read: OperationRecord; readonly reader: string; readonly missing: string } | null {
  const reads = getReads(operations);
  for (const { operation, posts } of reads) {
    if (reader && operation.node !== reader) continue;
    const requiredTexts = [
      ...getWrites(operations).flatMap((post) => (endedBefore(post, operation) ? [getPostText(post)] : [])),
      ...reads.flatMap((other) => (endedBefore(other.operation, operation) ? other.posts : [])),
    ];
    const missing = requiredTexts.find((text) => !posts.includes(text));
    if (missing !== undefined) return { read: operation, reader: operation.node, missing };
  }
  return null;
}

/** Finds two reads that have different posts at the same position. */
export function findOrderConflict(
  operations: Operations,
  reader?: string,
): {
  readonly reads: readonly [OperationRecord, OperationRecord];
  readonly readers: readonly [string, string];
  readonly posts: readonly [string, string];
  /** The last post on which the reads agree. */
  readonly after: string | undefined;
} | null {
  const reads = getReads(operations);
  for (const [i, a] of reads.entries()) {
    for (const b of reads.slice(i + 1)) {
      if (reader && a.operation.node !== reader && b.operation.node !== reader) continue;
      const position = a.posts.findIndex(
        (text, index) => b.posts[index] !== undefined && b.posts[index] !== text,
      );
      if (position < 0) continue;
      const posts = [a.posts[position] as string, b.posts[position] as string] as const;
      return {
        reads: [a.operation, b.operation],
        readers: [a.operation.node, b.operation.node],
        posts,
        after: a.posts[position - 1],
      };
    }
  }
  return null;
}

/** Finds a read in which a post is not preceded by everything its author had read or written. */
export function findMissingCause(
  operations: Operations,
  reader?: string,
): {
  readonly read: OperationRecord;
  readonly reader: string;
  readonly answer: string;
  readonly missing: string;
  /** True if the read has the missing post, but after the answer. */
  readonly isLate: boolean;
} | null {
  const reads = getReads(operations);
  for (const write of getWrites(operations)) {
    const answer = getPostText(write);
    const dependencies = [
      ...reads.flatMap(({ operation, posts }) =>
        operation.process === write.process && endedBefore(operation, write) ? posts : [],
      ),
      ...getWrites(operations).flatMap((earlierWrite) =>
        earlierWrite.process === write.process && endedBefore(earlierWrite, write)
          ? [getPostText(earlierWrite)]
          : [],
      ),
    ];
    for (const { operation, posts } of reads) {
      if (!posts.includes(answer) || (reader && operation.node !== reader)) continue;
      const precedingPosts = posts.slice(0, posts.indexOf(answer));
      const missing = dependencies.find((text) => !precedingPosts.includes(text));
      if (missing !== undefined)
        return { read: operation, reader: operation.node, answer, missing, isLate: posts.includes(missing) };
    }
  }
  return null;
}
