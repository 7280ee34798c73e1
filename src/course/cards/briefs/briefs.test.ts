import { expect, it } from 'vitest';
import type { Program } from '#/engine/cards/program';
import { checkDesign } from '#/engine/cards/search/check-design';
import { loadCoursePuzzle } from '../../puzzles/course-puzzles.fixture';
import { isSolvedBy, type LoadedBrief } from '../../puzzles/solution';
import type { BriefFlow } from '../../schema/puzzle';
import { verifyBrief } from '../../verify/brief';
import {
  type Arrangement,
  addCard,
  describeLateReply,
  listNeedlessCards,
  parseArrangement,
  placeCard,
  removeCard,
} from './arrangement';
import { compileBrief, findCardId } from './compile-brief';
import { explainHarm } from './explain-harm';
import { Narrator } from './narrator';
import { withDraft, withTriedDesign } from './saved-designs';

const loaded = (await loadCoursePuzzle<LoadedBrief['puzzle']>('isolation', 'last-pizza')) as LoadedBrief;
const { puzzle: brief, solution } = loaded;
const WINNER = 'begin lock take ticket commit thank';
const parse = (text: string) => parseArrangement(brief, text) as Arrangement;

it.each([
  'begin ticket commit',
  'ticket thank',
  'begin ticket commit thank thank',
  'begin ticket commit thank constructor',
  'commit ticket thank begin',
  'begin ticket thank',
  'check begin lock take ticket commit thank',
  'begin ticket commit thank/ticket thank',
])('rejects the saved design "%s"', (text) => {
  expect(parseArrangement(brief, text)).toBeNull();
});

it('moves a card, and adds and removes both ends of a transaction', () => {
  expect(placeCard(['a', 'b', 'c'], 'a', 2)).toEqual(['b', 'a', 'c']);
  expect(placeCard(['a', 'b', 'c'], 'c', 0)).toEqual(['c', 'a', 'b']);
  expect(placeCard(['a', 'b'], 'begin', 1)).toEqual(['a', 'begin', 'commit', 'b']);
  expect(removeCard(['begin', 'a', 'commit'], 'commit')).toEqual(['a']);
});

it.each([
  ['lock begin take ticket commit thank', 'The pizza is sold twice'],
  ['begin check take ticket commit thank', 'The pizza is sold twice'],
  ['begin lock take ticket thank commit', 'Confirmed, but no order'],
  ['begin lock take commit ticket thank', 'A pizza is gone, with no order'],
])('breaks "%s"', (text, harm) => {
  const { attack } = structuredClone(checkDesign(compileBrief(brief, parse(text)) as Program));
  expect(attack && explainHarm(brief, parse(text), attack).harm).toBe(harm);
});

it('adds a card inside an empty transaction, and otherwise at the end', () => {
  const add = (ids: string, id: string) => addCard(brief.flows[0] as BriefFlow, ids.split(' '), id).join(' ');
  expect(add('begin commit thank', 'ticket')).toBe('begin ticket commit thank');
  expect(add('begin set commit thank', 'ticket')).toBe('begin set commit thank ticket');
  expect(add('ticket', 'begin')).toBe('ticket begin commit');
});

it('adds a card that may refuse above the card that confirms, and says so if it stands below', async () => {
  const { puzzle } = (await loadCoursePuzzle<LoadedBrief['puzzle']>(
    'clocks',
    'count-every-press',
  )) as LoadedBrief;
  const added = addCard(puzzle.flows[0] as BriefFlow, ['read', 'unchanged', 'confirm'], 'refuse');
  expect(added).toEqual(['read', 'unchanged', 'refuse', 'confirm']);
  expect(describeLateReply(puzzle, [added])).toBeNull();
  expect(describeLateReply(puzzle, [['read', 'unchanged', 'confirm', 'refuse']])).toMatch(
    /refuse the press” can’t change the answer, because “Confirm the press”/,
  );
});

it('finds the card of each step', () => {
  const { steps } = compileBrief(brief, parse(WINNER)) as Program;
  expect(steps.map((step) => findCardId(brief, parse(WINNER), step)).join(' ')).toBe(
    'lock lock take ticket commit thank',
  );
});

it('names a card that comes before the read that it needs', () => {
  expect(compileBrief(brief, parse('begin ticket set check commit thank'))).toMatch(
    /^“Save the stock.*” needs the stock/,
  );
});

it('counts a design only once it has been attacked', () => {
  const draft = withDraft([], WINNER);
  expect(isSolvedBy(loaded, draft)).toBe(false);
  expect(isSolvedBy(loaded, withTriedDesign(draft, WINNER))).toBe(true);
  expect(isSolvedBy(loaded, ['check take ticket thank'])).toBe(false);
});

it('calls a card needless if the design holds without it', () => {
  expect(listNeedlessCards(brief, parse(WINNER), [WINNER, 'lock take ticket thank'])).toMatchObject([
    { id: 'begin' },
  ]);
  expect(listNeedlessCards(brief, parse(WINNER), solution.holding ?? [])).toEqual([]);
});

it('rejects a card without words, and keeps the recording valid', () => {
  const flows = brief.flows.map((flow) => ({ ...flow, cards: flow.cards.map(({ words, ...card }) => card) }));
  expect(verifyBrief({ ...brief, flows }, solution).detail).toContain(
    '“lock” these `words`: { action, found }, { action }.',
  );
  const program = compileBrief(brief, parse(WINNER)) as Program;
  expect(() => new Narrator({ ...brief, flows }, parse(WINNER), program)).toThrow('has no words');
});

it('asks for a new recording after a promise has changed', () => {
  expect(verifyBrief({ ...brief, promises: brief.promises.slice(1) }, solution).detail).toContain(
    'out of date',
  );
});
