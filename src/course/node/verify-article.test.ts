import { expect, it } from 'vitest';
import { run } from '../author';
import { still } from '../author/pictures';
import type { Playground } from '../playground/playground';
import type { Puzzle } from '../schema/puzzle';
import { verifyArticle } from '../verify/article';
import { parseOutline } from './verify-lesson';

const STATEMENT = '<Statement>\n\nIt holds.\n\n<Conditions title="If" />\n\n</Statement>';
const SET_UP = '<SetUp title="Pay twice" />';
const PAGE = [
  '<Opening puzzle="first">',
  'Nora pays.',
  '</Opening>',
  '<Explanation of="first" question="Why?">',
  '## An idea',
  '<Picture name="a" />',
  '</Explanation>',
  STATEMENT,
  SET_UP,
  '<Puzzle id="second" />',
  '<Explanation of="second" question="Why?">',
  '## An idea',
  '<Still name="paid" caption="Paid once." trial="Crash" />',
  '</Explanation>',
  '<Recap>',
  'Look for `a.b`. It takes 1.5 s.',
  '</Recap>',
  '<Playground />',
  '<Quiz />',
].join('\n\n');
const first = { id: 'first', kind: 'live', slider: 'loss', situation: 'Nora pays.' };
const second = { id: 'second', kind: 'defend', trials: [{ title: 'Crash' }], situation: 'Nora pays.' };
const onStage = { variant: {} };
const paid = { quote: 'Paid', expect: [run.hasStatus('ok')] };
const once = { quote: 'once.', expect: [run.counts('charges', 1)] };

interface Changes {
  page?: string;
  puzzles?: readonly object[];
  data?: object;
  ending?: { playground?: Playground };
  checks?: readonly Parameters<typeof still>[0]['checks'][number][];
}

async function verify({
  page = PAGE,
  puzzles = [first, second],
  data = { quiz: [onStage, { stops: [] }, {}, {}] },
  checks = [paid, once],
  ending = { playground: {} as Playground },
}: Changes) {
  const entries = puzzles.map((puzzle) => ({ puzzle: puzzle as Puzzle, solution: undefined }));
  const { components } = await parseOutline(page);
  return verifyArticle(
    {
      slug: 'pay',
      data,
      puzzles: entries,
      pictures: { paid: still({ checks }) },
      ...ending,
      finalBreaks: ['final'],
    },
    components,
  );
}

const edit = (from: string, to: string): Changes => ({ page: PAGE.replace(from, to) });

it('accepts an article, which needn’t place a puzzle of the final test', async () => {
  expect(await verify({ puzzles: [second, first, { id: 'final' }] })).toMatchObject([{ verdict: 'passed' }]);
});

it('accepts a lesson without a playground', async () => {
  expect(await verify({ ...edit('<Playground />', ''), ending: {} })).toMatchObject([{ verdict: 'passed' }]);
});

it.each<[string, Changes]>([
  ['Start the page with <Opening>', { page: '<Quiz />' }],
  ['a Live puzzle with a slider', { puzzles: [{ ...first, slider: undefined }, second] }],
  ['has 31 words', edit('Nora pays.', 'word '.repeat(31))],
  ['required puzzles, not 1', { puzzles: [first] }],
  ['required puzzles, not 6', { puzzles: [first, ...Array(5).fill(second)] }],
  ['Give second a situation', { puzzles: [first, { ...second, situation: undefined }] }],
  ['after the quiz', { puzzles: [first, { ...second, isOptional: true }] }],
  ['before the recap', edit('<Puzzle', '<Recap />\n\n<Puzzle')],
  ['first is already on the page', edit('id="second"', 'id="first"')],
  ["no puzzle 'secnod'", edit('id="second"', 'id="secnod"')],
  ['with <Explanation of="second">', edit('of="second"', 'of="first"')],
  ['must follow its own puzzle', edit('<Puzzle id="second" />', '')],
  ['in a <Picture> or <Still>', edit('<Picture name="a" />', 'Text.')],
  ['needs a <Statement>', edit(STATEMENT, '')],
  ['Place <Playground />', edit('<Playground />', '')],
  ['Place <Playground /> once', edit('<Quiz />', '<Playground />\n\n<Quiz />')],
  ['has no playground.ts', { ending: {} }],
  ['move <Still> into', edit('<Playground />', '<Still caption="A" />')],
  ['the caption needs checks', edit(' name="paid"', '')],
  ['the caption needs checks', { checks: [] }],
  ['each must expect something', { checks: [paid, { ...once, expect: [] }] }],
  ['for another caption, “Paid”', { checks: [paid] }],
  ['for another caption, “Paid once.”', edit('once', 'twice')],
  ["no trial 'Cut'", edit('Crash', 'Cut')],
  ['a brief has no still', { puzzles: [first, { ...second, kind: 'brief' }] }],
  ['questions, not 3', { data: { quiz: Array(3).fill(onStage) } }],
  ['questions, not 7', { data: { quiz: Array(7).fill(onStage) } }],
  ['must play on the stage', { data: { quiz: [onStage, {}, {}, {}] } }],
])('reports “%s”', async (message, changes) => {
  expect(await verify(changes)).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining(message) },
  ]);
});

it('allows an extra statement after the quiz, but not in place of the main one', async () => {
  const extra = STATEMENT.replace('<Statement', '<Statement isExtra');
  expect(await verify(edit('<Quiz />', `<Quiz />\n\n${extra}`))).toMatchObject([{ verdict: 'passed' }]);
  expect(await verify(edit(STATEMENT, extra))).toMatchObject([{ verdict: 'failed' }]);
});

it.each([
  ['only one <Statement>', STATEMENT, `${STATEMENT}\n\n${STATEMENT}`],
  ['<Statement> before the quiz', '<Quiz />', `<Quiz />\n\n${STATEMENT}`],
  ['its <Conditions>', '<Conditions title="If" />', ''],
  ['give <Conditions> a title', ' title="If"', ''],
  ['give <SetUp> a title', ' title="Pay twice"', ''],
  ['a <SetUp> before this puzzle', SET_UP, '## Pay twice'],
  ['follow this set-up', '<Quiz />', `${SET_UP}\n\n<Quiz />`],
  ['the question that it answers', ' question="Why?"', ''],
  ['start this explanation with a ## heading', '## An idea', 'Text.\n\n## An idea'],
  ['give it no other', '## An idea', '## An idea\n\n## Another'],
  ['at most 2 sentences', 'Look for', 'Why? Look for'],
])('reports “%s” in the text around the puzzles', async (message, from, to) => {
  expect(await verify({ page: PAGE.replace(from, to) })).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining(message) },
  ]);
});
