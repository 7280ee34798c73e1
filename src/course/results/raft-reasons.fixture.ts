/** The reasons that Raft gives for the outcome of the write of “pizza”, in a cluster of any size. */

import type { Reasons } from './check-reason.fixture';
import { isTrueFault } from './common-reasons.fixture';
import type { ShownRun } from './scene-oracle.fixture';

type Entry = { readonly f: string; readonly term: number; readonly index: number; readonly call: string };

const NUMBER_WORDS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

export function getWriteReasons(run: ShownRun): Reasons {
  const { view, params, getEffects, hasEffect, isStopped, isCut, isLossy, hasCrashed } = run;
  const isPizzaCommitted = getEffects<{ entry: Entry }>('applied').some(
    ({ value }) => value.entry.f === 'write',
  );
  const servers = view.nodes.filter(({ role }) => role === 'server').map(({ id }) => id);
  const isMajority = (count: number) => 2 * count > servers.length;
  const isImpaired = (id: string) => isStopped(id) || isCut(id) || isLossy(id);
  const holders = servers.filter((id) =>
    getEffects<Entry | Entry[]>('log', id).some(({ value }) => [value].flat().some(({ f }) => f === 'write')),
  );
  const countFollowers = (leader: string) =>
    view.nodes.filter(
      ({ id, role, state }) =>
        role === 'server' && !isStopped(id) && (state as { leader?: string } | null)?.leader === leader,
    ).length;
  const hasWon = (name: string, term: string) =>
    getEffects<{ term: number }>('leaderships', name).some(({ value }) => value.term === Number(term));
  const isSuccessor = (name: string, term: string) =>
    isPizzaCommitted && holders.some((id) => id === name) && hasWon(name, term);
  const findEvent = (type: string, name: string) =>
    Number(run.history.findLast((item) => item.type === type && item.node === run.getId(name))?.event);
  const writeTerms = getEffects<Entry | Entry[]>('log').flatMap(({ value }) =>
    [value].flat().flatMap(({ f, term }) => (f === 'write' ? term : [])),
  );
  const wasImpaired = (id: string) =>
    hasCrashed(id) || run.hasCommand('cut', id) || run.hasCommand('pause', id);
  const committed = getEffects<{ entry: Entry & { value: unknown } }>('applied')
    .map(({ value }) => value.entry)
    .filter(({ f, call }, i, all) => f === 'write' && all.findIndex((other) => other.call === call) === i)
    .map(({ value }) => `“${value}”`);
  /** Lists a client's entries that a server stored as leader, and whose place in its log another term has taken. */
  function listOverwritten(server: string, client: string) {
    const entries = getEffects<Entry | Entry[]>('log', server).flatMap(({ value }) => value);
    return entries.filter(
      ({ call, index, term }) =>
        call.startsWith(`${run.getId(client)}/`) &&
        hasWon(server, String(term)) &&
        entries.some((other) => other.index === index && other.term > term),
    );
  }
  return {
    '* stepped down, and *’s entry on it was overwritten.': (server, client) =>
      listOverwritten(server, client).length > 0,
    '* stepped down, and *’s entry on it was overwritten. A retry committed.': (server, client) =>
      listOverwritten(server, client).some(({ call }) =>
        getEffects<{ entry: Entry }>('applied').some(({ value }) => value.entry.call === call),
      ),
    '* still thinks that it leads: it hasn’t heard that * won term *.': (stale, name, term) => {
      const state = view.nodes.find(({ id }) => id === stale)?.state as {
        role: string;
        currentTerm: number;
      } | null;
      return state?.role === 'leader' && state.currentTerm < Number(term) && hasWon(name, term);
    },
    'Only * is committed.': (value) => committed.join() === value,
    'The last committed writes are *, in that order.': (list) =>
      committed.join().endsWith(list.split(/,? and |, /).join()),
    '*’s first entry was discarded, and the retry finished after *’s read.': (writer, reader) =>
      new Set(writeTerms).size > 1 && findEvent('completed', writer) > findEvent('completed', reader),
    '*’s write finished after *’s read began, so the old value is allowed.': (writer, reader) =>
      findEvent('completed', writer) > findEvent('invoked', reader),
    'For * of *’s wait, no server could reach a majority.': (_duration, name) =>
      run.lacksAnswer(name) && isMajority(servers.filter(wasImpaired).length),
    '* crashed, and no new leader was elected in time.': (name) =>
      hasCrashed(name) && hasEffect('leaderships', name) && run.lacksAnswer(),
    'The voters didn’t compare its log with their own.': params.mutant === 'votes-for-any-log',
    'The voters’ rule for comparing logs let an older log win.': params.logOrder !== 'term, length',
    'A leader answered from its own copy, without asking a majority.':
      params.mutant === 'reads-without-quorum',
    [`With * of ${NUMBER_WORDS[servers.length]} servers down, there was no majority.`]: (word) =>
      isMajority(NUMBER_WORDS.indexOf(word)) &&
      servers.filter(hasCrashed).length >= NUMBER_WORDS.indexOf(word),
    'No server can reach a majority.': isMajority(servers.filter(isImpaired).length),
    'But at the end, no leader has a majority.': view.nodes.every(
      ({ id, state }) =>
        (state as { role?: string } | null)?.role !== 'leader' ||
        isImpaired(id) ||
        !isMajority(countFollowers(id)),
    ),
    'No leader’s answer reached * in time.': run.lacksAnswer,
    'No leader’s answer reached * in time: *.': (name, fault) =>
      run.lacksAnswer(name) && isTrueFault(run, fault),
    'No leader stored “pizza”: *.': (fault) => holders.length === 0 && isTrueFault(run, fault),
    'No leader stored “pizza”.': holders.length === 0,
    '“pizza” was stored, but never committed.': holders.length > 0 && !isPizzaCommitted,
    '“pizza” was never committed, so a new leader could replace it.': holders.length > 0 && !isPizzaCommitted,
    'A majority stored it before * answered.': (name) =>
      isPizzaCommitted && isMajority(holders.length) && hasEffect('leaderships', name),
    '* lacked it, and didn’t win. * had it, and won term *.': (loser, name, term) =>
      !hasWon(loser, term) && isSuccessor(name, term),
    '* had it, and won term *.': isSuccessor,
  };
}
