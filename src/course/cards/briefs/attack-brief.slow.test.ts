import { assert, describe, expect, it } from 'vitest';
import { getMoveId, Referee } from '#/engine/cards/by-hand/referee';
import { describeRun } from '#/engine/cards/describe-run';
import { getFailureKind, isFailure, type Move } from '#/engine/cards/moves';
import type { Program } from '#/engine/cards/program';
import { matchesFacts } from '#/engine/cards/promises';
import { checkDesign, finishSearch } from '#/engine/cards/search/check-design';
import { settle } from '#/engine/cards/settle';
import { createInitialState } from '#/engine/cards/state';
import { loadCoursePuzzles } from '../../puzzles/course-puzzles.fixture';
import type { LoadedBrief } from '../../puzzles/solution';
import { type Arrangement, getStartArrangement, parseArrangement } from './arrangement';
import { attackBrief } from './attack-brief';
import { compileBrief, findCardId } from './compile-brief';
import { explainHarm } from './explain-harm';
import { playNamedAttack, playRematch } from './play-rematch';

const briefs = (await loadCoursePuzzles()).filter((loaded): loaded is LoadedBrief => !loaded.module);
const MAX_REMATCH_MOVES = 18;

const listFailures = (moves: readonly Move[]) => moves.filter(isFailure).map(getFailureKind);

/** Lists a run for each order in which the users can be served, one after another. */
function listSerialRuns(
  program: Program,
  run: ReturnType<typeof settle> = { moves: [], state: createInitialState(program) },
): (typeof run)[] {
  const longer = run.state.users.flatMap(({ phase }, user) =>
    phase === 'new' ? listSerialRuns(program, settle(program, run, { kind: 'request', user })) : [],
  );
  return longer.length > 0 ? longer : [run];
}

describe.each(briefs)('$puzzle.id', ({ puzzle: brief, solution }) => {
  const start = getStartArrangement(brief);

  it('starts with a design that works if the users come in a lucky order', () => {
    const program = compileBrief(brief, start) as Program;
    const referee = new Referee(program);
    const ends = listSerialRuns(program)
      .filter(({ state }) => state.users.every(({ phase }) => phase === 'done'))
      .map(({ moves }) => referee.replay(moves.map(getMoveId)));
    expect(ends).toContainEqual(expect.objectContaining({ isEnding: true, broken: [] }));
  });

  it('beats the first design in the rematch, with the failure and harm that the learner has seen', () => {
    const { attack } = finishSearch(attackBrief({ brief, arrangement: start }));
    assert(attack);
    const { end } = playNamedAttack(brief, start);
    expect(end.broken).toContainEqual(attack.property);
    expect(listFailures(end.moves)).toEqual(listFailures(attack.moves));
  });

  it.each(solution.holding ?? [])('lets "%s" survive the rematch', (design) => {
    const arrangement = parseArrangement(brief, design) as Arrangement;
    const program = compileBrief(brief, arrangement) as Program;
    const { moves, safeguardIndex } = playRematch(brief, arrangement);
    const end = new Referee(program).replay(moves.map(getMoveId));
    assert(end);
    expect(end).toMatchObject({ isEnding: true, broken: [] });
    expect(matchesFacts(program, end.state, brief.rematch.ending)).toBe(true);
    expect(listFailures(moves)[0] ?? 'race').toBe(brief.rematch.attack.kind);
    expect(safeguardIndex).toBeGreaterThan(moves.findLastIndex(isFailure));
    expect(moves.length).toBeLessThanOrEqual(MAX_REMATCH_MOVES);
  });
});

it('hides the right reasons among longer and shorter ones', () => {
  const ranks = briefs.map(({ puzzle: { reasons } }) =>
    reasons.toSorted((a, b) => a.text.length - b.text.length).findIndex(({ rebuttal }) => !rebuttal),
  );
  for (const rank of ranks)
    expect(ranks.filter((other) => other === rank).length, ranks.join()).toBeLessThan(briefs.length / 2);
});

function attack(id: string, design: string) {
  const { puzzle: brief } = briefs.find(({ puzzle }) => puzzle.id === id) as LoadedBrief;
  const arrangement = parseArrangement(brief, design) as Arrangement;
  return { brief, arrangement, ...finishSearch(attackBrief({ brief, arrangement })) };
}

it.each([
  ['last-pizza', 'begin lock swap ticket commit thank', 'lock'],
  ['last-pizza', 'lock begin swap ticket commit thank', 'swap'],
  ['stop-the-zombie', 'lock check pay-if ack', 'pay-if'],
  ['build-the-fence', 'raise read fenced yes', 'fenced'],
])('in %s, gives the credit for "%s" to the card "%s"', (id, design, cardId) => {
  const { brief, arrangement, rematch } = attack(id, design);
  assert(rematch);
  const { events } = describeRun(compileBrief(brief, arrangement) as Program, rematch.moves);
  const step = events[rematch.safeguardIndex]?.step;
  expect(step && findCardId(brief, arrangement, step)).toBe(cardId);
});

it('shows a retry in every attack in which the site retries for ever', () => {
  const { brief, arrangement, verdict } = attack('undo-half-a-trip', 'insert/insist confirm');
  const endless = verdict.report.failureMap
    .flatMap(({ attacks }) => attacks)
    .filter(({ property }) => property === 'completion');
  expect(endless).not.toEqual([]);
  for (const { moves } of endless)
    expect(moves.filter((move) => move.kind === 'request' && move.user === 1).length).toBeGreaterThan(1);
  for (const run of endless) expect(explainHarm(brief, arrangement, run).harm).toBe('Site retries for ever');
});

it.each([
  ['bake-each-order-once', 'stop confirm', 'Ben retries for ever'],
  ['build-the-fence', 'fenced again yes read', 'No user is told ok'],
])('in %s, names the unstated promise that "%s" breaks', (id, design, harm) => {
  const { brief, arrangement, attack: run } = attack(id, design);
  expect(run && explainHarm(brief, arrangement, run).harm).toBe(harm);
});

it('names the queue of a message that is never acknowledged', () => {
  const { puzzle } = briefs.find(({ puzzle }) => puzzle.id === 'print-one-book') as LoadedBrief;
  const arrangement = getStartArrangement(puzzle).map((ids) => ids.filter((id) => id !== 'ack'));
  const deck = { ...puzzle, promises: [] };
  const { attack: run } = checkDesign(compileBrief(deck, arrangement) as Program);
  expect(run && explainHarm(deck, arrangement, run).harm).toBe('A message stays in Queue for ever');
});
