import { describe, expect, it } from 'vitest';
import { findNextMove } from '#/engine/cards/by-hand/find-next-move';
import { getMoveId, type Position, Referee, RUN_TO_END } from '#/engine/cards/by-hand/referee';
import { expectRefereeAgrees } from '#/engine/cards/by-hand/referee.fixture';
import { StateSpace } from '#/engine/cards/search/state-space';
import { loadCoursePuzzles } from '../../puzzles/course-puzzles.fixture';
import type { LoadedBrief } from '../../puzzles/solution';
import { formatArrangement, getStartArrangement } from '../briefs/arrangement';
import { gym } from './broken-dares';
import {
  isDareSolved,
  isDareUnaided,
  type LoadedDare,
  loadDare,
  loadSharedDare,
  REVEAL,
  splitMoves,
} from './dare-play';
import { PREPARED_DARES } from './prepared-dares';
import { auction } from './safe-dares';

const briefs = (await loadCoursePuzzles()).filter(({ puzzle }) => puzzle.kind === 'brief') as LoadedBrief[];

const isSolvedBy = ({ dare, program }: LoadedDare, moves: readonly string[]) =>
  isDareSolved(dare, moves, new Referee(program).replay(splitMoves(moves).attack));

it('has twelve different dares, of which six are safe', () => {
  expect(new Set(PREPARED_DARES.map(({ id }) => id)).size).toBe(12);
  expect(PREPARED_DARES.filter(({ isSafe }) => isSafe)).toHaveLength(6);
});

describe.each(PREPARED_DARES)('$id', (dare) => {
  const loaded = loadDare(dare) as LoadedDare;
  const { program } = loaded;

  it('has the verdict of the search, also by hand', () => {
    const { verdict, attack, ineffectiveSteps, bounds } = expectRefereeAgrees(program);
    expect(verdict).toBe(dare.isSafe ? 'holds' : 'breaks');
    if (attack) expect(isSolvedBy(loaded, attack.moves.map(getMoveId))).toBe(true);
    else expect([...ineffectiveSteps, ...bounds]).toEqual([]);
  });

  it('follows a brief of the course', () => {
    expect(briefs.map(({ puzzle }) => puzzle.id)).toContain(dare.briefId);
  });

  it('says in its story whether people retry, and whether they ever give up', () => {
    const { users } = program;
    expect(/retr(y|ies)|again/.test(dare.situation)).toBe(users.some(({ retries }) => retries));
    expect(/retr(y|ies) until/.test(dare.situation)).toBe(users.some(({ insists }) => insists));
  });

  it('is not solved by watching it or by asking for the answer', () => {
    expect(isSolvedBy(loaded, [RUN_TO_END])).toBe(false);
    expect(isSolvedBy(loaded, [REVEAL])).toBe(false);
  });

  it('has one right reason, or one promise that can break', () => {
    if (dare.reasons) return expect(dare.reasons.filter(({ rebuttal }) => !rebuttal)).toHaveLength(1);
    const space = new StateSpace(program);
    while (space.searchedFailures < 2) Array.from(space.exploreLayer());
    expect(space.violations.size).toBe(1);
  });
});

it.each(PREPARED_DARES.filter(({ isSafe }) => !isSafe))('leads by hints to an attack on $id', (dare) => {
  const referee = new Referee((loadDare(dare) as LoadedDare).program);
  let position = referee.replay(['request.0']) as Position;
  for (let count = 0; count < 20; count++) {
    const move = findNextMove(referee.program, position);
    if (move) position = referee.play(position, move);
  }
  expect(position.broken).toHaveLength(1);
});

it.each(briefs)('makes dares of the first design and the solution of $puzzle.id', (brief) => {
  const first = formatArrangement(brief.puzzle, getStartArrangement(brief.puzzle));
  for (const design of [first, ...brief.solution.moves]) {
    const { dare, program } = loadSharedDare(brief, design) as LoadedDare;
    expect(expectRefereeAgrees(program).verdict).toBe(dare.isSafe ? 'holds' : 'breaks');
  }
});

it.each(['', '__proto__', 'ticket set check thank'])('makes no dare of the design "%s"', (design) => {
  expect(
    loadSharedDare(briefs.find(({ puzzle }) => puzzle.id === 'last-pizza') as LoadedBrief, design),
  ).toBeNull();
});

it('gives a tick for the right reason without a hint, whatever the first guess was', () => {
  const play = { moves: [RUN_TO_END, REVEAL, '1'], hints: 0, best: null, prediction: 'impossible' } as const;
  expect(isSolvedBy(loadDare(auction) as LoadedDare, play.moves)).toBe(true);
  expect(isSolvedBy(loadDare(auction) as LoadedDare, [REVEAL, '0', '7'])).toBe(false);
  expect(isDareUnaided(auction, play)).toBe(true);
  expect(isDareUnaided(auction, { ...play, prediction: 'possible' })).toBe(true);
  expect(isDareUnaided(gym, { ...play, moves: [RUN_TO_END] })).toBe(true);
  for (const change of [{ hints: 1 }, { moves: [REVEAL, '0', '1'] }] as const)
    expect(isDareUnaided(auction, { ...play, ...change })).toBe(false);
});
