import { puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { findCurrent } from '#/course/grading/successors';
import { SIDE_TOOLS } from '#/course/side-tools';
import { loadSearch } from './search-lessons';
import { getExcerpt, toTerm } from './search-words';

const search = await loadSearch();
const searchLessons = (query: string) => search(query).matches.filter(({ title }) => !title);
const searchTerms = (query: string) => search(query).terms;
const findSlugs = (query: string) => searchLessons(query).map(({ slug }) => slug);

it.each([
  // Symptoms
  ['thundering herd', 'retries'],
  ['paid twice', 'idempotency-keys'],
  ['double charge', 'idempotency-keys'],
  ['retry storm', 'cascading'],
  ['two leaders', 'split-brain'],
  ['GC pause', 'split-brain'],
  ['stale DNS', 'topology-does-not-change'],
  ['replication lag', 'failover'],
  ['deleted item comes back', 'crdts'],
  ['logs out of order', 'lamport'],
  ['connection pool', 'bulkheads'],
  ['cache stampede', 'caches'],
  ['health checks', 'partial-failure'],
  ['breaking change', 'one-administrator'],
  ['packet loss', 'network-is-reliable'],
  ['works on my machine', 'network-is-homogeneous'],
  ['why were our customers charged twice yesterday?', 'idempotency-keys'],
  ['same id after restart', 'unique-ids'],
  ['duplicate ids after reboot', 'unique-ids'],
  ['read-modify-write', 'isolation'],
  ['ACID', 'isolation'],
  ['singleflight', 'caches'],
  ['TOCTOU', 'isolation'],
  ['check then act', 'isolation'],
  // Synonyms
  ['dual masters', 'split-brain'],
  ['dual primaries', 'split-brain'],
  ['multiple masters', 'split-brain'],
  ['both nodes are leader', 'split-brain'],
  ['billed twice', 'idempotency-keys'],
  ['debited more than once', 'idempotency-keys'],
  ['double billing', 'idempotency-keys'],
  ['running jobs disappear after SIGKILL', 'job-queues'],
  ['tasks vanish when the pod is OOMKilled', 'job-queues'],
  ['jobs lost on deploy', 'job-queues'],
  ['slow for distant users', 'latency-is-zero'],
  ['client missed a websocket notification', 'transport-is-free'],
  ['messages pile up in the queue', 'bandwidth-is-infinite'],
  // Words that are spread over the right lesson, and meet by chance in a passage of another
  ['The failover process leads to data loss', 'failover'],
  ['Transactions hang on coordinator failure', 'two-phase-commit'],
  ['Certificate hostnames are not validated', 'network-is-secure'],
  // Other meanings of words that have synonyms
  ['cloud bill', 'transport-is-free'],
  ['cache miss', 'caches'],
  ['primary key', 'unique-ids'],
  ['dual write', 'outbox'],
  // Topics and glossary entries
  ['CAP', 'cap'],
  ['why is RDBMS CA', 'cap'],
  ['raft election', 'raft'],
  ['quorum', 'pacelc'],
  ['2PC', 'two-phase-commit'],
  ['N+1', 'latency-is-zero'],
  ['exactly-once', 'network-is-reliable'],
  ['fencing tokens', 'split-brain'],
  ["topology doesn't change", 'topology-does-not-change'],
  // Unfinished words
  ['lineariz', 'linearizability'],
  ['retrie', 'retries'],
  ['circuit br', 'circuit-breaker'],
  // Typos and other spellings
  ['thundring heard', 'retries'],
  ['idempotancy', 'idempotency-keys'],
  ['linearisability', 'linearizability'],
  ['byzantien', 'byzantine'],
  ['circut braker', 'circuit-breaker'],
  ['paxso', 'paxos'],
  ['split brian', 'split-brain'],
  ['noisy neighbor', 'bulkheads'],
])('ranks the right lesson first for "%s"', (query, slug) => {
  expect(findSlugs(query)[0]).toBe(slug);
});

it('opens an error message in the production section', () => {
  expect(searchLessons('LockNotOwnedError')[0]).toMatchObject({
    path: '/learn/split-brain/#in-production',
    text: expect.stringContaining('no longer owned'),
  });
});

it.each([
  ['rebalanced', 'rebalancing'],
  ['fail-over', 'failover'],
  ['timed out', 'timeout'],
  ['split-brain', 'split brain'],
  ['fencingToken', 'fencing_token'],
  ['commitfailedexception', 'CommitFailedException'],
  ['postgres', 'PostgreSQL'],
])('treats "%s" like "%s"', (query, other) => {
  expect(findSlugs(query)).not.toEqual([]);
  expect(findSlugs(query)[0]).toBe(findSlugs(other)[0]);
});

it.each([
  ['review', '/practice/'],
  ['puzzles', '/practice/'],
  ['lab', '/lab/'],
  ['tools', '/tools/'],
  ['theory', '/theory/'],
  ['cheat sheet', '/theory/'],
  ['final test', '/course/summary/'],
  ['Name the strongest model', '/practice/strongest-model/'],
  ['odd number of nodes', '/learn/raft/#run-three-or-five-servers'],
  ['why 3 or 5 servers', '/learn/raft/#run-three-or-five-servers'],
  ['my architecture', '/system/'],
  ['what if my database fails', '/system/'],
  ['failure mode and effects analysis', '/system/'],
  ['FMEA', '/system/'],
  ...SIDE_TOOLS.map(({ name, address }) => [name, address]),
])('ranks the right page first for "%s"', (query, path) => {
  expect(search(query).matches[0]?.path).toBe(path);
});

it('lists “Your system” after the lesson that teaches a word, and not in its place', () => {
  const listPaths = (query: string) => search(query).matches.map(({ path }) => path);
  expect(listPaths('blast radius').slice(0, 2)).toEqual([expect.stringContaining('/bulkheads/'), '/system/']);
  for (const query of ['service down', 'failure modes', 'database failure'])
    expect(listPaths(query)[0], query).toMatch(/^\/learn\//);
});

it.each([
  ['vector clock exercises', '/practice/vector-stamps/'],
  ['practice lamport timestamps', '/practice/lamport-stamps/'],
  ['linearizability exercise', '/practice/linearizable-order/'],
])('lists an exercise among the first three results for "%s"', (query, path) => {
  expect(
    search(query)
      .matches.slice(0, 3)
      .map((match) => match.path),
  ).toContain(path);
});

it('reads only the start of a huge query', () => {
  expect(findSlugs(`deadlock detected ${'x'.repeat(1e6)} thundering herd`)).not.toContain('retries');
});

it('lists a lesson once, with the phrase that matched unless that is its term', () => {
  expect(searchLessons('thundering')[0]).toMatchObject({ path: '/learn/retries/', text: 'Thundering herd' });
  expect(searchLessons('paxos').filter(({ slug }) => slug === 'paxos')).toMatchObject([{ text: '' }]);
});

it.each([
  ['slow webhook overwrote newer status', 'two-statuses'],
  ['two leaders both paid', 'both-leaders-pay'],
  ['cache keeps the old price after an update', 'two-readers'],
  ['worker died and the job was lost', 'print-one-book'],
])('lists a fitting puzzle among the first five results for "%s"', (query, id) => {
  const paths = search(query).matches.map(({ path }) => path);
  expect(paths.slice(0, 5)).toContain(`/play/${findCurrent(puzzles, id)?.id}/`);
});

it('cuts a long passage to the words around the match', () => {
  const parts = getExcerpt(`${'before '.repeat(60)}Redis locks ${'after '.repeat(60)}`, ['lock']);
  expect(parts.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^… (before ){5,9}Redis $/),
    'locks',
    expect.stringMatching(/^( after){15,25} …$/),
  ]);
  expect(parts.map(({ isMatch }) => isMatch)).toEqual([false, true, false]);
});

it('marks other forms of a word, and the parts of a name', () => {
  const parts = getExcerpt('Retrying after a CommitFailedException', ['retry', 'commit'].map(toTerm));
  expect(parts.filter(({ isMatch }) => isMatch).map(({ text }) => text)).toEqual(['Retrying', 'Commit']);
});

it.each([
  '',
  ' ?! ',
  'xylophone',
  'кворум',
  'asdf qwer zxcv',
  'banana server giraffe',
  'how to center a div in css',
  'the quick brown fox jumps over the lazy dog',
  "TypeError: Cannot read properties of undefined (reading 'map')",
])('finds nothing for "%s"', (query) => {
  expect(search(query).matches).toEqual([]);
  expect(searchTerms(query)).toEqual([]);
});

it.each([
  ['quorom', ['quorum', 'sloppy quorum', 'CheckQuorum']],
  ['lineariz', ['linearizable', 'linearization point']],
  ['paxos', ['Paxos']],
  ['paid twice', []],
])('lists only the glossary entries that "%s" names, each once', (query, terms) => {
  expect(searchTerms(query).map(({ term }) => term)).toEqual(terms);
});
