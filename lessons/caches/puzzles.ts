import { definePuzzles, goal, ms, not, run, say } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const change = { id: 'change', at: 0, node: 'admin', op: { f: 'change', value: 12 } };

const isChanged = run.endsWith('change', 'ok');
const isReadStale = run.counts('staleReads', 1);

export default definePuzzles(brief, {
  kind: 'break',
  id: 'beat-the-lease',
  replaces: ['stale-price'],
  isOptional: true,
  title: 'Show the old price, despite leases',
  rules:
    'Admin changes $10 to $12, and then deletes the cached price. Leases make the <Term>cache</Term> refuse a <Term>stale set</Term>. Web is fetching the price for one visitor, and <Term name="request coalescing">coalesces</Term> overlapping reads. Show $10 to a visitor who comes after Admin is done. You decide when each message arrives.',
  concept: 'A shared read can be stale',
  hints: [
    'The lease keeps $10 out of the cache. Where else can the second visitor get a price from?',
    'Coalesced reads share one answer. Keep the database’s $10 on its way until the second visitor has come.',
  ],
  scenario,
  variant: {
    knobs: { design: 'leases', coalesces: true, visitors: 2 },
    params: { queryUs: 0, crowdGapUs: 100 * ms },
    workload: [{ at: 0, node: 'web', op: { f: 'stream' } }, change],
  },
  network: { holds: ['query', 'row', 'set', 'write', 'delete'], untilUs: 100 * ms },
  goals: [
    goal('Admin is done', 'Admin isn’t done', isChanged),
    goal('Then a new visitor gets $10', 'No new visitor got the old price', isReadStale),
  ],
  explanations: [
    say(
      'The second visitor came after the change, but shared a query from before it. A lease guards only the cache, which this $10 never entered. Keep coalescing for pages. A read that must be fresh, as at checkout, needs its own query to the database.',
    ),
  ],
  deadEnds: [
    say(
      'Good idea: a lost delete can leave $10 cached. But Admin is done only when the delete arrives. Try another order.',
      run.has({ type: 'dropped', kind: 'delete' }),
    ),
    say(
      'The second visitor came before Admin was done, when $10 was still an allowed answer.',
      run.has({ type: 'timer fired', node: 'web' }),
    ),
    say(
      'Web’s read has ended. The delete removes its $10 or cancels its lease, so a later visitor gets $12.',
      run.counts('answeredReads', 1),
    ),
    say('The database saved $12 before Web’s query arrived, so no read can find $10.'),
  ],
  outcomes: [
    {
      when: [isReadStale],
      decidedBy: [{ type: 'timer fired', node: 'web' }],
      text: 'Visitor 2 got visitor 1’s old answer: $10',
      status: 'violated',
      reaction: { person: 'Owner', mood: 'annoyed', says: 'I had already changed it!' },
    },
    {
      when: [not(isChanged)],
      text: 'Admin’s change isn’t finished',
      status: 'degraded',
      reaction: { person: 'Owner', mood: 'waiting', says: 'Is my new price saved?' },
    },
    {
      when: [run.hasFacts({ refusedPrice: 10 })],
      decidedBy: [{ type: 'delivered', kind: 'set' }],
      text: 'The cache refused the late, old $10',
      status: 'ok',
      reaction: { person: 'Owner', mood: 'pleased', says: 'New visitors will see $12.' },
    },
    {
      when: [not(isReadStale)],
      decidedBy: [{ type: 'timer fired', node: 'web' }],
      text: 'No $10 for visits after Admin was done',
      status: 'ok',
      reaction: { person: 'Owner', mood: 'pleased', says: 'New visitors will see $12.' },
    },
  ],
  fix: { variant: { knobs: { coalesces: false } } },
});
