import { constantLatency, delay, inFlight, message, ms, now, numbers, run } from '#/course/author';
import { control, picture, still } from '#/course/author/pictures';
import type { Json, View } from '#/engine/sim';
import { createCell } from '#/protocols/register/cell';
import { unionItems } from '#/protocols/register/edits';
import { add, phoneLinks } from '#/protocols/register/scenarios/eventual';
import { getCells } from '#/protocols/register/stored-cells';
import { hasEverything } from './moments';

const PHONES = { K: 'Kim', S: 'Sam' } as const;

const updateArrives = { type: 'delivered', kind: 'replicate' } as const;
const readArrives = { type: 'delivered', kind: 'read' } as const;

export const ownWrite = picture.timeline({
  extraScenario: 'list-website',
  controls: { update: control.choice('The update takes', { fast: '50 ms', slow: '3 s' }, 'slow') },
  variant: ({ update }) => ({ knobs: { lag: update === 'fast' ? 50 : 3000 } }),
  lanes: [
    { node: 'phone', icon: 'phone' },
    { node: 'A', icon: 'database' },
    { node: 'B', icon: 'database' },
    { node: 'laptop', icon: 'browser' },
  ],
  messages: {
    add: 'add tea',
    read: 'list?',
    replicate: 'update',
    answer: ({ to, body }) =>
      to === 'phone' ? 'saved' : unionItems([(body as { value: Json }).value]).join(', '),
  },
  verdict: (_, { update }) =>
    update === 'slow'
      ? [
          'Kim’s tea is missing, and that is allowed.',
          'B gets it in the end, so the promise is kept.',
          'neutral',
        ]
      : ['Kim sees her tea, by luck.', 'Nothing made her read wait for the update.', 'neutral'],
  caption: 'Kim’s two devices reach different replicas.',
  checks: [
    { expect: [run.satisfies('the lists agree'), run.hasFacts({ items: ['flour', 'tea'] })] },
    {
      at: { update: 'slow' },
      expect: [run.inOrder(readArrives, updateArrives), run.returns('kim-reads', 'flour')],
    },
    { at: { update: 'fast' }, expect: [run.inOrder(updateArrives, readArrives)] },
  ],
});

const getItems = ({ nodes }: View, phone: string): readonly string[] =>
  nodes
    .filter(({ id }) => id === phone)
    .flatMap((node) =>
      unionItems((getCells(node)[''] ?? createCell('flour')).versions.map(({ value }) => value)),
    )
    .filter((item) => item !== 'flour')
    .sort();

/** A message must be quicker than a step. */
const fastLinks = phoneLinks.map((link) => ({ ...link, rules: constantLatency(50 * ms) }));

export const lastWriterWins = picture.interleaving({
  actors: [
    { label: 'Kim’s phone', icon: 'phone' },
    { label: 'Sam’s phone', icon: 'phone' },
  ],
  steps: {
    K1: { actor: 0, label: 'Kim adds cheese', word: 'cheese' },
    S1: { actor: 1, label: 'Sam adds ham', word: 'ham', after: ['K1'] },
    S2: { actor: 1, label: 'Kim’s list arrives', word: 'at Sam', after: ['K1'] },
    K2: { actor: 0, label: 'Sam’s list arrives', word: 'at Kim', after: ['S1'] },
  },
  start: 'K1 S1 S2 K2',
  stepUs: 200 * ms,
  variant: (at) => ({
    knobs: { merge: 'last writer wins', offline: 0 },
    rules: fastLinks,
    workload: [
      { at: at.K1, node: 'kim', op: add('cheese') },
      { at: at.S1, node: 'sam', op: add('ham') },
    ],
    script: [
      inFlight(delay(message('K', 'S', 'replicate'), at.S2 - at.K1)),
      inFlight(delay(message('S', 'K', 'replicate'), at.K2 - at.S1)),
    ],
  }),
  describe({ tag, before, after }) {
    const phone = tag === 'K1' || tag === 'K2' ? 'K' : 'S';
    const [old, next] = [getItems(before, phone), getItems(after, phone)];
    if (tag === 'K1') return { text: 'saved on her phone' };
    if (tag === 'S1')
      return { text: old.length > 0 ? 'he has seen the cheese' : 'he hasn’t seen the cheese' };
    if (old.some((item) => !next.includes(item))) return { text: 'it’s newer, so it wins', tone: 'harm' };
    const added = next.find((item) => !old.includes(item));
    return added
      ? { text: `the phone gains ${added}`, tone: 'ok' }
      : { text: 'it is older, and is ignored', tone: 'plain' };
  },
  state: {
    label: 'New items',
    read: ({ after }) =>
      Object.entries(PHONES).map(([phone, owner]) => {
        const [first = 'none', another] = getItems(after, phone);
        return { text: `${owner}: ${another ? 'both' : first}` };
      }),
  },
  harm: 'Cheese lost',
  verdict: (facts) =>
    facts.number('lostCount') > 0
      ? ['The lists agree, and the cheese is lost.', 'Sam wrote last, without having seen it.']
      : ['The lists agree, and have both items.', 'Sam had seen the cheese, so his list includes it.'],
  caption: 'The cheese survives only if it reaches Sam before he adds ham. Move “Kim’s list arrives”.',
  checks: [
    { expect: [run.satisfies('the lists agree')], count: 3 },
    { expect: numbers({ lostCount: 0 }), count: 1 },
  ],
});

/** The versions of the status, in their order of arrival. The first update is sent twice. */
const ARRIVALS = [1, 2, 1];

export const statuses = picture.logsByFormula({
  controls: {
    rule: control.choice(
      'The tracker keeps',
      { last: 'the last arrival', higher: 'the higher version' },
      'higher',
    ),
  },
  indexLabel: 'step',
  formula({ rule }) {
    const saved = ARRIVALS.map((version, i) =>
      rule === 'last' ? version : Math.max(...ARRIVALS.slice(0, i + 1)),
    );
    const final = Number(saved.at(-1));
    const toEntry = (version: number) =>
      ({ text: `v${version}`, tone: version === 2 ? 'ok' : 'waiting' }) as const;
    return {
      rows: [
        { label: 'Update', note: 'as it arrives', icon: 'mail', entries: ARRIVALS.map(toEntry) },
        { label: 'Tracker', note: 'after that update', icon: 'database', entries: saved.map(toEntry) },
      ],
      status: final === 2 ? 'ok' : 'violated',
      wording:
        final === 2
          ? ['The tracker ends on “delivered”.', 'The late version 1 changes nothing.']
          : ['The tracker ends on “ordered”.', 'The late version 1 overwrites version 2.'],
      numbers: { final },
    };
  },
  caption:
    'Sam’s “ordered” (v1) is resent, and arrives again after Kim’s “delivered” (v2). The rows come from a formula, not a simulation.',
  checks: [
    { at: { rule: 'higher' }, expect: numbers({ final: 2 }) },
    { at: { rule: 'last' }, expect: numbers({ final: 1 }) },
  ],
});

export const higherVersion = still({
  checks: [
    {
      quote: 'Kim’s version 3 has replaced Sam’s version 2,',
      expect: [
        run.has({
          type: 'persisted',
          node: 'S',
          contains: { value: 'flour, ham, cheese', versionNumber: 2, writer: 'S' },
        }),
        now.stores('S', 'register', { value: 'flour, ham, tea, pizza', versionNumber: 3, writer: 'K' }),
        run.hasFacts({ lost: ['cheese'] }),
      ],
    },
    {
      quote: 'although his cheese was added last.',
      expect: [
        run.hasFacts({ added: 4 }),
        run.inOrder({ type: 'completed', nth: 3 }, { type: 'invoked', node: 'sam', op: 'cheese' }),
      ],
    },
  ],
});

export const union = still({
  checks: [{ quote: 'Both lists end with the cheese and the ham.', expect: [hasEverything] }],
});
