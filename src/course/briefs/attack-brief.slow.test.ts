import { assert, describe, expect, it } from 'vitest';
import { getMoveId, Referee } from '#/engine/designs/by-hand/referee';
import { describeRun } from '#/engine/designs/describe-run';
import { isFailure, type Move } from '#/engine/designs/moves';
import type { Program } from '#/engine/designs/program';
import { matchesFacts } from '#/engine/designs/promises';
import { finishSearch } from '#/engine/designs/search/check-design';
import { findBlocker } from '#/engine/designs/statements';
import { loadCoursePuzzles } from '../puzzles/course-puzzles.fixture';
import type { LoadedBrief } from '../puzzles/solution';
import { type Arrangement, getStartArrangement, parseArrangement } from './arrangement';
import { attackBrief, playRematch } from './attack-brief';
import { compileBrief } from './compile-brief';
import { explainHarm } from './explain-harm';
import { listArrangements } from './solve-brief';

const briefs = (await loadCoursePuzzles()).filter((loaded): loaded is LoadedBrief => !loaded.module);
const SAMPLE_SIZE = 12;

function listLosses(loaded: LoadedBrief) {
  const { puzzle } = loaded;
  const all = listArrangements(puzzle);
  const sample = all.filter((_, i) => i % (Math.ceil(all.length / SAMPLE_SIZE) + 1) === 0);
  return [getStartArrangement(puzzle), ...sample].flatMap((arrangement) => {
    const program = compileBrief(puzzle, arrangement);
    if (typeof program === 'string') return [];
    const { attack } = finishSearch(attackBrief({ loaded, arrangement, tried: [] }));
    return attack ? [{ arrangement, program, moves: attack.moves }] : [];
  });
}

const listFailures = (program: Program, moves: readonly Move[]) =>
  describeRun(program, moves).events.flatMap(({ move, before, failure }) => {
    const victim = 'execution' in move ? before.executions[move.execution] : undefined;
    return failure ? [{ failure, flow: victim?.flow, user: victim?.user }] : [];
  });

describe.each(briefs)('$puzzle.id', (loaded) => {
  const { puzzle, solution } = loaded;

  it('shows the safeguard of every design that holds, after any loss', () => {
    const losses = listLosses(loaded);
    for (const design of solution.holding ?? []) {
      const arrangement = parseArrangement(puzzle, design) as Arrangement;
      const program = compileBrief(puzzle, arrangement) as Program;
      const referee = new Referee(program);
      for (const loss of losses) {
        const label = `${design} after ${loss.arrangement}`;
        const { moves, name, extraFailure } = playRematch(loaded, arrangement, loss.program, loss.moves);
        const end = referee.replay(moves.map(getMoveId));
        assert(end, label);
        expect(end, label).toMatchObject({ isEnding: true, broken: [] });
        expect(matchesFacts(program, end.state, puzzle.goodEnding.facts), label).toBe(true);
        const lastFailure = Math.max(0, moves.findLastIndex(isFailure));
        const isDefended = describeRun(program, moves)
          .events.slice(lastFailure)
          .some(
            ({ state, step, outcome }) =>
              (outcome !== 'ok' && step?.kind !== 'reply') ||
              (step?.flow === 'relay' && step.kind === 'publish') ||
              state.executions.some((execution) => findBlocker(program, state, execution)),
          );
        expect(isDefended, label).toBe(true);
        if (name === 'another attack') continue;
        const [before, now] = [listFailures(loss.program, loss.moves), listFailures(program, moves)];
        expect(now, label).toEqual(expect.arrayContaining(before));
        expect(now, label).toHaveLength(before.length + Number(extraFailure !== null));
      }
    }
  });
});

it('hides the right reasons among longer and shorter ones', () => {
  const ranks = briefs.map(({ puzzle: { reasons } }) =>
    reasons.toSorted((a, b) => a.text.length - b.text.length).findIndex(({ rebuttal }) => !rebuttal),
  );
  for (const rank of ranks)
    expect(ranks.filter((other) => other === rank).length, ranks.join()).toBeLessThan(briefs.length / 2);
});

function attack(id: string, design: string, tried: string[] = []) {
  const loaded = briefs.find(({ puzzle }) => puzzle.id === id) as LoadedBrief;
  const arrangement = parseArrangement(loaded.puzzle, design) as Arrangement;
  return { brief: loaded.puzzle, arrangement, ...finishSearch(attackBrief({ loaded, arrangement, tried })) };
}

it.each([
  ['ship-every-order', 'begin save note commit thank/relay', [], 'the same crash'],
  ['last-pizza', 'begin lock set ticket commit thank', [], 'the same race'],
  ['two-statuses', 'higher confirm', [], 'the same race'],
  // The job can no longer be deleted before it is printed.
  ['print-one-book', 'refund-job ack', [], 'a similar crash'],
  [
    'print-one-book',
    'refund-job ack',
    ['ack refund', 'refund ack', 'damaged', 'refund-job ack'],
    'the same crash',
  ],
  // The delay alone would let the needless lock look like the fix.
  ['stop-the-zombie', 'lock check pay-if ack', [], 'the same delay plus an extra expiry'],
  // A crash before the payment leaves nothing to refuse.
  ['stop-the-zombie', 'pay-if ack', ['claim pay ack'], 'the same crash plus an extra crash'],
  // No lock is left that could vanish.
  ['stop-the-zombie', 'pay-if ack', ['lock check pay ack'], 'another attack'],
])('in %s, "%s" after %j faces %s', (id, design, tried, name) => {
  expect(attack(id, design, tried).rematch?.name).toBe(name);
});

it.each(['begin save commit send thank/', 'begin save send commit thank/', 'send save thank/'])(
  'crashes the shop before the relay sends, after %s',
  (loss) => {
    const { brief, arrangement, rematch } = attack('ship-every-order', 'begin save note commit thank/relay', [
      loss,
    ]);
    const { events } = describeRun(compileBrief(brief, arrangement) as Program, rematch?.moves ?? []);
    const kinds = events.map(({ failure, step }) => failure ?? step?.kind);
    expect(kinds.filter((kind) => kind === 'crash' || kind === 'publish')).toEqual(['crash', 'publish']);
  },
);

it('crashes the relay between its two writes, after they were swapped', () => {
  const shop = 'begin save note commit thank';
  const { brief, arrangement, rematch } = attack('ship-every-order', `${shop}/relay`, [`${shop}/take`]);
  const { events } = describeRun(compileBrief(brief, arrangement) as Program, rematch?.moves ?? []);
  expect(events.filter(({ failure }) => failure).map(({ text }) => text)).toEqual([
    'Relay (run 1) crashes before it can delete the note.',
  ]);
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
