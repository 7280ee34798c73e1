import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lesson-search';
import { loadSections } from 'virtual:search-passages';
import { expect, it } from 'vitest';
import { findCurrent } from '#/course/grading/successors';
import { SIDE_TOOLS } from '#/course/side-tools';
import { symptoms as outageSymptoms } from './course-outline';
import reportedQueries from './reported-queries.fixture.tsv?raw';
import { loadSearch } from './search-lessons';
import { findWords, getExcerpt, toTerm } from './search-words';

const search = await loadSearch();
const sections = await loadSections();
const passages = sections.flatMap(({ texts, errors = [], ...place }) =>
  [...texts, ...errors.map(([, message]) => message)].map((text) => ({ ...place, text })),
);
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

it.each(
  reportedQueries
    .trim()
    .split('\n')
    .map((line) => line.split('\t')),
)('lists a fitting lesson among the first three results for "%s"', (query = '', slugs = '') => {
  const paths = search(query).matches.map(({ path }) => path);
  expect(paths.slice(0, 3)).toContainEqual(expect.stringMatching(`^/learn/(${slugs})/`));
});

it('finds each error message inside a log line', () => {
  const messages = sections.flatMap(({ slug, errors = [] }) => errors.map(([, text]) => ({ slug, text })));
  expect(messages.length).toBeGreaterThan(50);
  for (const { slug, text } of messages) {
    const filled = text.replaceAll('…', '4711');
    const line = `2031-05-04T10:15:02.113Z ERROR [acme-billing,7f3a9c] pid=4411 c.acme.InvoiceSync: ${filled} at InvoiceSync.kt:88`;
    expect.soft(findSlugs(line).slice(0, 3), line).toContain(slug);
  }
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
  ['tools', '/tools/'],
  ['theory', '/theory/'],
  ['cheat sheet', '/theory/'],
  ['odd number of nodes', '/learn/raft/#run-three-or-five-servers'],
  ['why 3 or 5 servers', '/learn/raft/#run-three-or-five-servers'],
  ...SIDE_TOOLS.map(({ name, address }) => [name, address]),
])('ranks the right page first for "%s"', (query, path) => {
  expect(search(query).matches[0]?.path).toBe(path);
});

it('reads only the start of a huge query', () => {
  expect(findSlugs(`deadlock detected ${'x'.repeat(1e6)} thundering herd`)).not.toContain('retries');
});

it('ranks each lesson first for its own number, term and title', () => {
  for (const { slug, number, term, title } of lessons)
    for (const query of [String(number), term, title]) expect.soft(findSlugs(query)[0], query).toBe(slug);
});

it('finds each lesson by each of its symptoms and glossary terms', () => {
  for (const { slug, symptoms, terms } of lessons)
    for (const query of [...symptoms, ...terms.flatMap(({ term, also }) => [term, ...also])])
      expect.soft(findSlugs(query), query).toContain(slug);
});

it('agrees with the outage symptoms on the course page', () => {
  for (const [slug, symptom] of outageSymptoms) expect.soft(findSlugs(symptom)[0], symptom).toBe(slug);
});

it('lists a lesson once, with the phrase that matched unless that is its term', () => {
  expect(searchLessons('thundering')[0]).toMatchObject({ path: '/learn/retries/', text: 'Thundering herd' });
  expect(searchLessons('paxos').filter(({ slug }) => slug === 'paxos')).toMatchObject([{ text: '' }]);
});

it.each(['Cassandra', 'Kubernetes', 'Redis', 'Stripe'])(
  'finds exactly the lessons that mention %s',
  (word) => {
    const pattern = new RegExp(`\\b${word}`, 'i');
    const texts = [
      ...passages,
      ...lessons.map((lesson) => ({
        slug: lesson.slug,
        text: [...lesson.symptoms, ...lesson.terms.flatMap(({ term, also }) => [term, ...also])].join(' '),
      })),
    ];
    const slugs = texts.filter(({ text }) => pattern.test(text)).map(({ slug }) => slug);
    expect(slugs).not.toEqual([]);
    expect(new Set(findSlugs(word))).toEqual(new Set(slugs));
  },
);

it('finds a passage by eight of its words in a row', () => {
  const sample = passages.filter(({ text }, i) => i % 40 === 0 && findWords(text).length > 12);
  expect(sample.length).toBeGreaterThan(20);
  for (const { slug, text } of sample) {
    const words = findWords(text).slice(3, 11);
    const query = text.slice(words[0]?.start, words[7]?.end);
    expect.soft(searchLessons(query).find((match) => match.slug === slug)?.text, query).toContain(query);
  }
});

it('finds each puzzle by its title', () => {
  for (const { id, title } of puzzles)
    expect
      .soft(
        search(title).matches.map(({ path }) => path),
        title,
      )
      .toContain(`/play/${id}/`);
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

it('finds each glossary entry by its term and by each synonym', () => {
  for (const { term, also } of lessons.flatMap(({ terms }) => terms))
    for (const query of [term, ...also])
      expect
        .soft(
          searchTerms(query).map((entry) => entry.term),
          query,
        )
        .toContain(term);
});

it.each([
  ['quorom', ['quorum', 'sloppy quorum', 'CheckQuorum']],
  ['lineariz', ['linearizable', 'linearization point']],
  ['paxos', ['Paxos']],
  ['paid twice', []],
])('lists only the glossary entries that "%s" names, each once', (query, terms) => {
  expect(searchTerms(query).map(({ term }) => term)).toEqual(terms);
});
