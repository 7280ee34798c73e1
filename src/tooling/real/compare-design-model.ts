import assert from 'node:assert/strict';
import fc from 'fast-check';
import pg from 'pg';
import { compileDesign } from '#/engine/cards/compile-design';
import { CASE_NAMES, createDesign, readCase } from '#/engine/cards/designs.fixture';
import type { Card, Design } from '#/engine/cards/schema';
import { formatCount, formatList } from '#/engine/text';
import { DesignReplay, SCHEMA } from './design-replay';
import type { Testbed } from './testbed';

const ORDERS_PER_DESIGN = 25;
const MOVES_PER_ORDER = 40;
/** One step in this many becomes a crash. */
const CRASH_EVERY = 16;

const LOCK: Card = { read: 'x', lock: true };
const WRITE: Card = { write: 'x', value: { request: true } };
const COMPARE_AND_SET: Card = { ...WRITE, only: 'unchanged' };
const STATEMENTS: readonly Card[] = [
  { read: 'x' },
  LOCK,
  WRITE,
  COMPARE_AND_SET,
  { ...WRITE, only: 'absent' },
  { ...WRITE, only: 'present' },
  { ...WRITE, only: 'higher' },
  { write: 'x', value: 0, only: 'higher' },
  { change: 'x', by: 1 },
  { change: 'x', by: -1, only: 'present' },
  { change: 'x', by: { request: true }, subtracts: true },
  { change: 'x', by: { read: 'x' } },
  { delete: 'x' },
  { delete: 'x', only: 'unchanged' },
];

type Script = (replay: DesignReplay) => Promise<void>;

/** Returns a design in which users A, B and so on each read x, and then run one transaction. */
function createRace(start: number | undefined, ...transactions: Card[][]): Design {
  const getName = (user: number) => 'ABC'.charAt(user);
  return createDesign([], {
    items: { x: { in: 'db', start } },
    users: transactions.map((_, i) => ({ name: getName(i), asks: getName(i), value: 5 - i })),
    flows: transactions.map((transaction, i) => ({
      name: getName(i),
      service: 'app',
      on: 'request',
      steps: [{ read: 'x' }, { transaction }],
    })),
  });
}

/** @param order Follows the first reads of `createRace`. A capital letter is that user's next step, and a small one a crash. */
const playOrder =
  (order: string): Script =>
  async (replay) => {
    for (const user of replay.state.users.keys()) {
      await replay.play({ kind: 'request', user });
      await replay.play({ kind: 'step', execution: user });
    }
    for (const letter of order) {
      const execution = replay.state.executions.findIndex(({ user }) => 'ABC'[user] === letter.toUpperCase());
      await replay.play({ kind: 'ABC'.includes(letter) ? 'step' : 'crash', execution });
    }
  };

const playRandomly =
  (draws: readonly number[]): Script =>
  async (replay) => {
    for (const draw of draws) {
      const moves = replay.listMoves();
      const move = moves[Math.floor(draw / CRASH_EVERY) % moves.length];
      if (!move) return;
      await replay.play(move.kind === 'step' && draw % CRASH_EVERY === 0 ? { ...move, kind: 'crash' } : move);
    }
  };

/**
 * Compares the cards' transactions with PostgreSQL: every pair of statements on one row, and sampled orders of
 * every recorded design that has a transaction.
 * @returns A summary.
 * @throws If a result, a wait or a final row differs, except in the two ways that the designs' guide lists.
 */
export async function compareDesignModel(testbed: Testbed): Promise<string> {
  const pool = new pg.Pool({ ...(await testbed.createDatabase(SCHEMA)).config, max: 20 });
  testbed.defer(() => pool.end());
  const counts = { orders: 0, statements: 0, waits: 0, deadlocks: 0 };

  async function compare(design: Design, script: Script): Promise<void> {
    const replay = new DesignReplay(compileDesign(design), pool, counts);
    try {
      await replay.start();
      await script(replay);
      await replay.compareRows();
      counts.orders++;
    } catch (cause) {
      throw new Error(`${(cause as Error).message}\n${JSON.stringify([design.items, design.flows])}`, {
        cause,
      });
    } finally {
      await replay.close();
    }
  }

  for (const start of [undefined, 1])
    for (const first of STATEMENTS)
      for (const second of STATEMENTS)
        for (const order of ['ABABB', 'ABaBB'])
          await compare(createRace(start, [first], [second, { read: 'x' }]), playOrder(order));

  const draws = fc.noBias(fc.array(fc.nat(), { minLength: MOVES_PER_ORDER, maxLength: MOVES_PER_ORDER }));
  for (const [seed, design] of CASE_NAMES.map(readCase).entries()) {
    if (!compileDesign(design).steps.some(({ kind }) => kind === 'commit')) continue;
    for (const order of fc.sample(draws, { seed, numRuns: ORDERS_PER_DESIGN }))
      await compare(design, playRandomly(order));
  }
  assert.ok(counts.waits > 0 && counts.deadlocks > 0, 'The orders must include waits and deadlocks.');
  const covered = formatList([
    formatCount(counts.statements, 'statement'),
    formatCount(counts.waits, 'wait'),
    formatCount(counts.deadlocks, 'deadlock'),
  ]);

  await assert.rejects(
    compare(createRace(1, [WRITE], [COMPARE_AND_SET], [WRITE]), playOrder('ABAC')),
    /Only the server waits/,
  );
  await assert.rejects(
    compare(createRace(1, [{ delete: 'x' }, WRITE], [LOCK]), playOrder('AABA')),
    /SELECT differs/,
  );
  return `PostgreSQL ${testbed.products.PostgreSQL} and the cards agree on ${formatCount(counts.orders, 'order')}, with ${covered}. They differ in the 2 known ways.`;
}
