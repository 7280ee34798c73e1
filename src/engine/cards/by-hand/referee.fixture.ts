import process from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { expect } from 'vitest';
import { applyMove } from '../apply-move';
import { isFailure, type Move } from '../moves';
import type { Program } from '../program';
import type { Attack } from '../search/attacks';
import { checkDesign, type DesignReport } from '../search/check-design';
import { listChoices } from './choices';
import { getMoveId, type Position, Referee } from './referee';

const listOffered = ({ program }: Referee, position: Position): Move[] =>
  listChoices(program, position, String)
    .flatMap((choice) => [choice, ...choice.failures])
    .flatMap(({ move }) => move ?? []);

function expectPlayable(referee: Referee, { moves, property }: Attack): void {
  let position = referee.start();
  for (const move of moves) {
    const getResult = (other: Move) => applyMove(referee.program, position.state, other).state;
    const id = getMoveId(move);
    const offered = listOffered(referee, position).findLast((other) =>
      [id, id.replace('outage', 'lost-request')].includes(getMoveId(other)),
    );
    if (!offered || !isDeepStrictEqual(getResult(offered), getResult(move)))
      throw new Error(`${id} isn't offered.`);
    position = referee.play(position, offered);
  }
  expect(referee.replay(position.moves.map(getMoveId))?.broken).toContain(property);
}

function expectUnbreakable(referee: Referee): void {
  const property = fc.property(fc.array(fc.nat(), { maxLength: 30, size: 'max' }), (picks) => {
    let position = referee.start();
    for (const pick of picks) {
      // Most moves are failures, so an even choice would spend both on the first steps.
      const offered = listOffered(referee, position).filter((move) => pick % 101 < 35 || !isFailure(move));
      const move = offered[pick % offered.length];
      if (move) position = referee.play(position, move);
      expect(position.broken).toEqual([]);
    }
    expect(referee.runToEnd(position)).toMatchObject({ isEnding: true, broken: [] });
  });
  fc.assert(property, { seed: Number(process.env.FAULTLINE_SEED ?? 1), numRuns: 40 });
}

/** Plays all of the search's attacks through the choices on offer. If the design holds, plays at random instead. */
export function expectRefereeAgrees(program: Program): DesignReport {
  const report = checkDesign(program);
  const referee = new Referee(program);
  if (report.attack)
    for (const attack of [report.attack, ...report.failureMap.flatMap(({ attacks }) => attacks)])
      expectPlayable(referee, attack);
  else expectUnbreakable(referee);
  return report;
}
