/**
 * Finds safety violations in a run's history. `invariants.ts` checks Figure 3 on a single state for the model
 * checker. These checks also see what a crash or a lost disk has erased.
 */

import { asMessage, getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect, RequestRecord, RunHistory } from '#/engine/sim';
import { getEntryId } from './commit';
import { LEADERSHIPS, LOG, SNAPSHOT } from './disk';
import { INITIAL_VALUE } from './state';
import { findSession, parseCallId } from './state-machine';
import type { Leadership, LogEntry, RaftDisk, RaftMessages, Snapshot } from './types';

export type Leader = Effect<Leadership>;
/** An entry that a server applied, and the server's term at the time. */
export type Commit = Effect<{ readonly entry: LogEntry; readonly inTerm: number }>;

export const getLeaders = (run: RunHistory): readonly Leader[] => getEffects(run, LEADERSHIPS);
export const getCommits = (run: RunSnapshot): readonly Commit[] => getEffects(run, 'applied');

export function findTwoLeaders(leaders: readonly Leader[]): readonly [Leader, Leader] | null {
  for (const leader of leaders) {
    const first = leaders.find(({ value }) => value.term === leader.value.term);
    if (first && first.node !== leader.node) return [first, leader];
  }
  return null;
}

/** Finds a leader that lacked an entry committed in an earlier term. Prefers a write to a no-op. */
export function findIncompleteLeader(leaders: readonly Leader[], commits: readonly Commit[]) {
  for (const leader of leaders) {
    const { term, base, terms } = leader.value;
    const missing = commits.flatMap(({ value: { entry, inTerm } }) =>
      inTerm < term && entry.index > base && terms[entry.index - base - 1] !== entry.term ? [entry] : [],
    );
    const entry = missing.find(({ f }) => f === 'write') ?? missing[0];
    if (entry) return { leader, entry };
  }
  return null;
}

/** Finds every commit at the first index at which two different entries were applied. */
export function findConflictingCommits(commits: readonly Commit[]): readonly Commit[] {
  const idByIndex = new Map<number, string>();
  for (const { value } of commits) {
    const id = getEntryId(value.entry);
    if ((idByIndex.get(value.entry.index) ?? id) !== id)
      return commits.filter((commit) => commit.value.entry.index === value.entry.index);
    idByIndex.set(value.entry.index, id);
  }
  return [];
}

/**
 * Finds an index and term that were stored with two different commands, or after entries of two different
 * terms. If there is none, Log Matching holds by induction on the index.
 */
export function findConflictingLogs({
  effects,
}: RunSnapshot): { readonly entry: LogEntry; readonly writes: readonly Effect[] } | null {
  const latestTerms = new Map<string, number>();
  const contents = new Map<string, { id: string; previousTerm: number | undefined; write: Effect }>();
  for (const write of effects) {
    const { name, node, value } = write;
    if (name === SNAPSHOT) {
      const { lastIncludedIndex, lastIncludedTerm } = value as Snapshot;
      latestTerms.set(`${node} ${lastIncludedIndex}`, lastIncludedTerm);
    }
    if (name !== LOG) continue;
    for (const entry of [value].flat() as LogEntry[]) {
      const position = `${entry.index} ${entry.term}`;
      const id = getEntryId(entry);
      // The entry before this one has no write if it was on the disk from the start.
      const previousTerm = latestTerms.get(`${node} ${entry.index - 1}`);
      const known = contents.get(position) ?? { id, previousTerm, write };
      known.previousTerm ??= previousTerm;
      if (known.id !== id || known.previousTerm !== (previousTerm ?? known.previousTerm))
        return { entry, writes: [known.write, write] };
      contents.set(position, known);
      latestTerms.set(`${node} ${entry.index}`, entry.term);
    }
  }
  return null;
}

/** Finds the acknowledged writes that are on no disk and in no message, so that nothing can bring them back. */
export function findLostWrites({ requests, view }: RunSnapshot): readonly RequestRecord[] {
  const copies: Partial<RaftDisk>[] = getRoleNodes(view, 'server').map((node) => getNodeDisk<RaftDisk>(node));
  const calls = new Set<unknown>();
  for (const { kind, body } of view.messages.map((message) => asMessage<RaftMessages>(message))) {
    if (kind === 'AppendEntries') copies.push({ log: body.entries });
    if (kind === 'InstallSnapshot') copies.push({ snapshot: body.snapshot });
    if (kind === 'request') calls.add(body.call);
  }
  for (const { log = [] } of copies) for (const { call } of log) calls.add(call);
  return requests.filter(
    ({ id, f, outcome }) =>
      f === 'write' &&
      outcome === 'ok' &&
      !calls.has(id) &&
      !copies.some(({ snapshot }) => snapshot && findSession(snapshot.machine, parseCallId(String(id)))),
  );
}

/** Finds a read, and an acknowledged write that had replaced the read's value before the read started. */
export function findStaleRead(
  requests: readonly RequestRecord[],
): readonly [RequestRecord, RequestRecord] | null {
  const precedes = (a: RequestRecord, b: RequestRecord) =>
    a.outcome === 'ok' && Number(a.endedAt) < b.startedAt;
  for (const read of requests.filter(({ f, outcome }) => f === 'read' && outcome === 'ok')) {
    const result = read.observation?.value;
    // The new value of a compare-and-set is its last operand.
    const sources = requests.filter(({ f, value }) => f !== 'read' && [value].flat().at(-1) === result);
    if (sources.length === 0 && result !== INITIAL_VALUE) continue;
    const write = requests.findLast(
      (other) =>
        other.f === 'write' && precedes(other, read) && sources.every((source) => precedes(source, other)),
    );
    if (write) return [read, write];
  }
  return null;
}
