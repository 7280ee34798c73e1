/** Checks the table by experiment, without the search: it plays a plain run, and repeats it with each single failure. */

import { expect, it } from 'vitest';
import { applyMove } from '../apply-move';
import { CASE_NAMES, readCase } from '../designs.fixture';
import { isFailure, listExpiries, listFailureMoves, listFreeMoves, type Move } from '../moves';
import type { Program } from '../program';
import { listBrokenAtEnd, listBrokenInvariants } from '../promises';
import type { Design } from '../schema';
import { getFailureSite } from '../search/state-space';
import { createInitialState, type State } from '../state';
import { getPart } from './causes';
import { judge } from './judge.fixture';
import { TWO_BUGS } from './two-bugs.fixture';

const COLUMNS = [
  ['crash', 'lost request', 'outage', 'eviction'],
  ['lost reply'],
  ['late', 'slow', 'early expiry'],
];
const MAX_MOVES = 100;

/** Returns the states of a run in which one thing happens at a time, and timers and expiries take turns at the end. */
function playPlainly(program: Program, start: State, reaction: Move['kind']): State[] {
  const states = [start];
  for (
    let state = start, turn = 0;
    states.length < MAX_MOVES || state.executions.length > 0;
    states.push(state)
  ) {
    const moves = listFreeMoves(program, state);
    const background = [...moves, ...listExpiries(state)];
    const move =
      moves.find((each) => 'execution' in each) ??
      moves.find(
        (each) => each.kind === reaction && 'user' in each && state.users[each.user]?.phase === 'unsure',
      ) ??
      moves.find(({ kind }) => kind === 'deliver') ??
      moves.find(({ kind }) => kind === 'request') ??
      background[turn++ % background.length];
    if (!move) break;
    state = applyMove(program, state, move).state;
  }
  return states;
}

const listHarms = (program: Program, states: readonly State[]) => [
  ...states.flatMap((state) => listBrokenInvariants(program, state)),
  ...listBrokenAtEnd(program, states.at(-1) as State, 1),
];

const REPORTED = [
  'search-index',
  'sweeper.bug',
  'sweeper.fix',
  'inventory',
  'upload',
  'bids',
  'revoked-access',
];
/** A run that never comes to rest has no last state to judge. */
const RESTING_CASES = CASE_NAMES.filter((name) => name !== 'probe-cache.flapping');
const DESIGNS = [
  ...[...RESTING_CASES, ...REPORTED.map((name) => `reported/${name}`)].map((name): [string, Design] => [
    name,
    readCase(name),
  ]),
  ...Object.entries(TWO_BUGS).map(([name, { create }]): [string, Design] => [name, create(true, true)]),
];

it.each(DESIGNS)(
  'has each harm that a failure adds to a plain run of %s in that failure’s cell',
  (_, design) => {
    const { program, table, problems } = judge(design, { maxFailures: 1 });
    const promises = [...program.design.promises, ...problems.flatMap(({ prohibitions }) => prohibitions)];
    const strict = { ...program, design: { ...program.design, promises } };
    const plain = playPlainly(program, createInitialState(program), 'request');
    const usualHarms = listHarms(strict, plain);
    for (const state of plain.slice(0, 40))
      for (const move of listFailureMoves(program, state)) {
        const site = getFailureSite(program, state, move);
        const row = table.find(({ part }) => part === getPart(program, site));
        const cell =
          row?.cells[COLUMNS.findIndex((kinds) => kinds.includes(site.kind))] ?? expect.unreachable();
        const listed = cell.map(({ index }) => problems[index]?.property);
        const harms = (['request', 'give up'] as const)
          .flatMap((reaction) =>
            listHarms(strict, playPlainly(program, applyMove(program, state, move).state, reaction)),
          )
          .filter((harm) => !usualHarms.includes(harm));
        const label = `${row?.part}: ${site.kind}`;
        if (harms.length > 0) expect(listed, label).not.toEqual([]);
        for (const promise of program.design.promises)
          if (harms.includes(promise)) expect(listed, label).toContain(promise);
        for (const { story } of cell) expect(story.moves.filter(isFailure)).toHaveLength(1);
      }
  },
);
