/** Bugs for the stages of the Raft project, as text replacements in right solutions. */

import { applyEdits, type Replacement } from './attempts.fixture';
import { getExercise } from './exercises.fixture';

const STAGE_NAMES = ['election', 'replication', 'recovery', 'retries', 'reads'];

/** @param stage From 1. */
export const getStage = (stage: number) => getExercise(`raft-${STAGE_NAMES[stage - 1]}`);
export const getReference = (stage: number): string => getStage(stage).right[0]?.source ?? '';

/** @param name Of a right attempt at the last stage, such as `rpc` for `right-rpc.js`. */
export function getAttempt(name: string): string {
  const attempt = getStage(5).right.find(({ file }) => file === `attempts/right-${name}.js`);
  if (!attempt) throw new Error(`There is no attempt “${name}”.`);
  return attempt.source;
}

interface RaftBug {
  readonly name: string;
  /** The stages that must catch it, from 1. The long tests try the first. */
  readonly stages: readonly number[];
  readonly edits: readonly Replacement[];
  /** Returns the solution that the edits apply to. */
  readonly getBase: (stage: number) => string;
}

const bug = (name: string, stages: readonly number[], ...edits: readonly Replacement[]): RaftBug => ({
  name,
  stages,
  edits,
  getBase: getReference,
});

const rpcBug = (...args: Parameters<typeof bug>): RaftBug => ({
  ...bug(...args),
  getBase: () => getAttempt('rpc'),
});

/** Returns the last reference, changed to read under a lease. Its election timeout is at least 300 ms. */
export const getLeaseSolution = (): string =>
  applyEdits(getReference(5), [
    ['commitIndex, round, });', 'commitIndex, round: performance.now() });'],
    ['ackedRound[peer] = 0;', 'ackedRound[peer] = -Infinity;'],
    [
      'const confirmedRound = reachedByMajority(round, ackedRound);',
      'if (performance.now() > reachedByMajority(Infinity, ackedRound) + 280) return;\n const confirmedRound = 0;',
    ],
    ['round++; broadcast();', 'Promise.resolve().then(answerReads);'],
    ['let leader = null;', 'let leader = null;\n let heardAt = performance.now();'],
    ['leader = from;', 'leader = from;\n heardAt = performance.now();'],
    [
      '(request, candidate) => {',
      '(request, candidate) => {\n if (performance.now() - heardAt < 300) return;',
    ],
  ]);

const leaseBug = (name: string, edit: Replacement): RaftBug => ({
  ...bug(name, [5], edit),
  getBase: getLeaseSolution,
});

const APPEND_REPLY_CHECK = "if (role !== 'leader' || reply.term !== term) return;";
const IS_NEW = 'entries.some((entry, i) => log[prevIndex + 1 + i]?.term !== entry.term)';
const SAVE_ENTRIES = '...entries];\n    saveLog();';
const COMMIT = 'commit(Math.min(request.commitIndex, match));';
const REFUSE = "if (role !== 'leader') return { ok: false, leader };";
const IS_FIRST_COPY = 'if (seq > (sessions[client]?.seq ?? 0)) ';
const SKIP_OWN_VOTE: Replacement = ['s.votedFor = node.id; persist();', 's.votedFor = node.id;'];
const REPORT = 'applied.add({ index, client, seq });';

// A no-op travels with the older entries, so the first bug and the two after the eighth do no harm in stage 5.
export const RAFT_BUGS: readonly RaftBug[] = [
  // The eight classic bugs.
  bug('commits an older term’s entry by counting copies', [2, 4], ['if (log[index].term === term) ', '']),
  bug('votes without comparing logs', [2, 5], [' && isUpToDate;', ';']),
  bug(
    'truncates the log on a stale append',
    [2, 5],
    [IS_NEW, `${IS_NEW} || lastIndex() > prevIndex + entries.length`],
  ),
  bug(
    'saves the term but not the vote',
    [3, 5],
    ["set('vote', { term, votedFor })", "set('vote', { term, votedFor: null })"],
  ),
  bug(
    'acknowledges entries before it saves them',
    [3, 5],
    [SAVE_ENTRIES, '...entries];\n    isDirty = true;'],
    [COMMIT, `if (isDirty) saveLog();\n  ${COMMIT}`],
    ['const { prevIndex,', 'let isDirty = false;\n  const { prevIndex,'],
  ),
  bug('applies a retry again', [4, 5], [IS_FIRST_COPY, '']),
  bug(
    'reads the leader’s own copy',
    [2, 5],
    [REFUSE, `${REFUSE}\n  if (command.op === 'get') return { ok: true, value: execute(command) };`],
  ),
  bug('counts votes of an older term', [1, 5], ["'candidate' || reply.term !== term", "'candidate'"]),

  // Bugs that need a former leader to be elected again.
  bug(
    'accepts append replies of an older term',
    [2, 4],
    [APPEND_REPLY_CHECK, "if (role !== 'leader') return;"],
  ),
  bug('keeps matchIndex from an earlier term', [2, 4], ['matchIndex[peer] = 0;', 'matchIndex[peer] ??= 0;']),

  // Elections.
  bug('votes twice in a term', [1], ['votedFor === null || votedFor === candidate', 'true']),
  bug(
    'clears its vote on a heartbeat',
    [1, 5],
    [
      "node.on('append', (request, from) => {",
      "node.on('append', (request, from) => {\n  if (request.term === term) votedFor = null;",
    ],
  ),
  bug(
    'keeps leading in a higher term',
    [2, 5],
    ["  if (role === 'leader') resetElectionTimer();\n", ''],
    ["  setRole('follower');\n}", '}'],
  ),
  bug('sends only one heartbeat', [1], ['timer = setTimeout(broadcast, HEARTBEAT_MS);', '']),
  bug(
    'never campaigns once it has voted',
    [1],
    ['function campaign() {', 'function campaign() {\n  if (term > 0) return;'],
  ),
  bug(
    'lets only one server campaign',
    [1],
    ['function campaign() {', "function campaign() {\n  if (node.id !== 'a') return;"],
  ),
  bug(
    'wins without votes, in terms of its own',
    [1],
    ['term++;', "term += 3 - (term % 3) + 'abc'.indexOf(node.id);"],
    ["setRole('candidate');", 'return becomeLeader();'],
  ),

  // Replication.
  bug(
    'compares logs by length only',
    [2, 5],
    [
      'request.lastTerm > lastTerm || (request.lastTerm === lastTerm && request.lastIndex >= lastIndex())',
      'request.lastIndex >= lastIndex()',
    ],
  ),
  bug('compares logs by last term only', [2, 5], [' && request.lastIndex >= lastIndex()', '']),
  bug(
    'commits beyond the last confirmed entry',
    [2],
    [COMMIT, 'commit(Math.min(request.commitIndex, lastIndex()));'],
    // It does harm only if a message ends before the first conflict, so the leader goes back too far.
    ['log.slice(prevIndex + 1);', 'log.slice(prevIndex + 1, prevIndex + 2);'],
    ['nextIndex[peer] = reply.retryFrom;', 'nextIndex[peer] = 1;'],
  ),
  bug(
    'doesn’t check the previous entry’s term',
    [2, 5],
    ['log[prevIndex]?.term !== prevTerm', '!log[prevIndex]'],
  ),
  bug(
    'accepts entries from an older term',
    [2, 5],
    ["if (request.term < term) return node.send(from, 'appended', { term, ok: false });", ''],
  ),
  bug(
    'reports its log’s length as the match',
    [2, 5],
    ['ok: true, match', 'ok: true, match: lastIndex()'],
    [
      'nextIndex[peer] = matchIndex[peer] + 1;',
      'nextIndex[peer] = Math.min(matchIndex[peer] + 1, log.length);',
    ],
  ),
  bug(
    'answers the request that waits at an index',
    [2, 5],
    ['if (waiting[client]?.seq === seq) waiting[client].resolve(', 'waiting[index]?.resolve('],
    ['waiting[command.client] =', 'waiting[lastIndex()] ='],
  ),
  bug('never reports what it applies', [2], [REPORT, '']),
  bug('applies only on the leader', [2], [COMMIT, '']),
  bug(
    'commits without a majority',
    [2],
    ['  // If the entry is lost', '  setTimeout(() => commit(lastIndex()), 1);\n  // If the entry is lost'],
  ),
  bug('waits for every follower', [2], ['[MAJORITY - 1]', '.at(-1)']),

  // Recovery.
  bug('saves neither term nor vote', [3, 5], ["node.disk.set('vote', { term, votedFor })", '{}']),
  bug(
    'doesn’t save its vote for itself',
    [3, 5],
    ['votedFor = node.id;\n  saveVote();', 'votedFor = node.id;'],
  ),
  bug(
    'votes before it saves the vote',
    [3, 5],
    ['votedFor = candidate;\n    saveVote();', 'votedFor = candidate;'],
    ['{ term, granted });', '{ term, granted });\n  if (granted) saveVote();'],
  ),
  bug('doesn’t save the leader’s own entries', [3, 5], ['command });\n  saveLog();', 'command });']),
  bug(
    'saves the log only when it grows',
    [3, 5],
    [SAVE_ENTRIES, "...entries];\n    if (log.length > (node.disk.get('log')?.length ?? 0)) saveLog();"],
  ),

  // Retries.
  bug(
    'looks for retries only when a request arrives',
    [4, 5],
    [IS_FIRST_COPY, ''],
    [
      REFUSE,
      `${REFUSE}\n  if (command.seq <= sessions[command.client]?.seq) return { ok: true, value: sessions[command.client].value };`,
    ],
  ),
  bug(
    'recognizes only a client’s latest command',
    [4, 5],
    [IS_FIRST_COPY, 'if (seq !== sessions[client]?.seq) '],
  ),
  bug(
    'keeps sessions only on the leader',
    [4, 5],
    [IS_FIRST_COPY, "if (role !== 'leader' || seq > (sessions[client]?.seq ?? 0)) "],
  ),

  // Reads.
  bug(
    'reads without a no-op',
    [5],
    ['log.push({ term });', ''],
    ['if (log[commitIndex].term !== term) return;', ''],
  ),
  bug(
    'confirms a read with replies to older heartbeats',
    [5],
    ['Math.max(ackedRound[peer], reply.round)', 'round'],
  ),
  bug(
    'confirms a read with a refusal of a heartbeat from before its restart',
    [5],
    ['{ term, ok: false });', '{ term, ok: false, round: request.round });'],
    ['if (reply.ok) {', 'ackedRound[peer] = Math.max(ackedRound[peer], reply.round ?? 0);\n if (reply.ok) {'],
  ),
  bug(
    'reads the store as it was before the no-op',
    [5],
    ['    round++;', '    round++;\n    command.seen = execute(command);'],
    ['value: execute(read.command)', 'value: read.command.seen'],
  ),
  bug(
    'hides reads in the log',
    [5],
    ["if (command.op === 'get') {", 'if (false) {'],
    [REPORT, `if (command.op !== 'get') ${REPORT}`],
  ),

  leaseBug('holds a lease for longer than an election takes', ['+ 280', '+ 1000']),
  leaseBug('starts a lease when the reply arrives', ['reply.round', 'performance.now()']),
  leaseBug('votes while a lease may still be held', ['heardAt < 300', 'heardAt < 0']),

  // In a solution whose calls time out, and whose every write saves the term and the vote too.
  rpcBug('confirms a read with replies to older calls', [5], ['p.acked, sentRound', 'p.acked, round']),
  rpcBug('saves its own vote only with its no-op', [5], SKIP_OWN_VOTE),
  rpcBug(
    'saves its own vote only with the first request',
    [3],
    SKIP_OWN_VOTE,
    ['s.log.push({ term }); // no-op\n persist();', ''],
    ["cmd.op === 'get'", 'false'],
  ),
];
