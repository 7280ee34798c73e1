import process from 'node:process';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyMove } from '../apply-move';
import { compileDesign } from '../compile-design';
import { describeRun } from '../describe-run';
import { CASE_NAMES, formatPlace, randomDesign, readCase } from '../designs.fixture';
import { formatProperty } from '../format-design';
import { isFailure } from '../moves';
import type { Program } from '../program';
import { listBrokenAtEnd, listBrokenBeforeExpiry, listBrokenInvariants } from '../promises';
import { createInitialState } from '../state';
import { createFailureMap } from './attacks';
import { checkDesign } from './check-design';
import { StateSpace } from './state-space';

it.each(CASE_NAMES)('gives %s its expected verdict, with attacks that replay', (name) => {
  const program = compileDesign(readCase(name));
  const { verdict, attack, failureMap } = checkDesign(program);
  expect(attack ? `${verdict} with ${attack.failures}` : verdict).toBe(program.design.expected);

  for (const { moves, failures, property } of [
    attack ?? [],
    ...failureMap.map(({ attacks }) => attacks),
  ].flat()) {
    const end = moves.reduce(
      (state, move) => applyMove(program, state, move).state,
      createInitialState(program),
    );
    const judges = [listBrokenInvariants, listBrokenBeforeExpiry, listBrokenAtEnd];
    expect(judges.flatMap((judge) => judge(program, end, failures))).toContain(property);
    expect(moves.filter(isFailure)).toHaveLength(failures);
    expect(JSON.stringify(describeRun(program, moves))).not.toContain('undefined');
  }
});

/** Returns all that a search finds out, in a form that doesn't depend on the order of its states. */
function listFindings(program: Program, maxFailures: number, isReduced: boolean) {
  const space = new StateSpace(program, isReduced);
  while (space.searchedFailures < maxFailures) Array.from(space.exploreLayer());
  const endings = space.endings.map((id) => {
    const { rows, effects, users, messages } = space.states.get(id);
    return JSON.stringify([rows, effects, users, messages]);
  });
  const marks = createFailureMap(space).flatMap(({ kind, place, attacks }) =>
    attacks.map(
      ({ property, failures, moves }) =>
        `${kind} ${formatPlace(place)} ${formatProperty(property)} ${failures} ${moves.length}`,
    ),
  );
  const broken = [...space.violations.keys()].map(formatProperty);
  const effective = [...space.effectiveSteps].map(formatPlace);
  return [...new Set([...endings, ...marks, ...broken, ...effective])].sort();
}

/** Uses as many failures as keep the unreduced search short. */
function expectSameFindings(program: Program): void {
  const maxFailures = Math.max(0, checkDesign(program, { maxBytes: 600_000 }).searchedFailures);
  expect(listFindings(program, maxFailures, true)).toEqual(listFindings(program, maxFailures, false));
}

it.each(CASE_NAMES)('finds the same endings and marks in %s without reductions', (name) => {
  expectSameFindings(compileDesign(readCase(name)));
});

it('finds the same endings and marks in random designs without reductions', () => {
  const property = fc.property(randomDesign, (design) => expectSameFindings(compileDesign(design)));
  fc.assert(property, { seed: Number(process.env.FAULTLINE_SEED ?? 1), numRuns: 40 });
});
