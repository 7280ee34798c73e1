/** Plays one run of a design on the interpreter and on PostgreSQL in lockstep, and compares them. */

import assert from 'node:assert/strict';
import pg from 'pg';
import { applyMove, type Transition } from '#/engine/cards/apply-move';
import { listFreeMoves, type Move } from '#/engine/cards/moves';
import { getSlot, type Program, type Statement } from '#/engine/cards/program';
import {
  createInitialState,
  type Execution,
  evaluate,
  getAmount,
  getStep,
  type State,
} from '#/engine/cards/state';
import { findBlocker, isDeadlocked } from '#/engine/cards/statements';

export const SCHEMA = 'CREATE UNLOGGED TABLE items (id int PRIMARY KEY, value jsonb NOT NULL)';
const DEADLOCK_DETECTED = '40P01';

const quote = (value: unknown) => `${pg.escapeLiteral(JSON.stringify(value))}::jsonb`;

/** Returns the SQL that a card stands for. It returns no row if the card finds none, or is refused. */
function toSql({ card, item }: Statement, execution: Execution): string {
  const id = getSlot(item, execution);
  if ('read' in card) return `SELECT value FROM items WHERE id = ${id} ${card.lock ? 'FOR UPDATE' : ''}`;
  const seen = execution.reads.get(item.name) ?? null;
  const where = `WHERE id = ${id} ${card.only === 'unchanged' ? `AND value = ${quote(seen)}` : ''}`;
  if ('delete' in card) return `DELETE FROM items ${where} RETURNING NULL AS value`;

  const first = quote('change' in card ? getAmount(card, execution) : evaluate(card.value ?? 1, execution));
  const set = `SET value = ${'change' in card ? `to_jsonb(items.value::int + ${getAmount(card, execution)})` : first}`;
  const insert = `INSERT INTO items SELECT ${id}, ${first}`;
  if (!card.only) return `${insert} ON CONFLICT (id) DO UPDATE ${set} RETURNING value`;
  if (card.only === 'absent' || (card.only === 'unchanged' && seen === null))
    return `${insert} ON CONFLICT DO NOTHING RETURNING value`;
  if (card.only === 'higher')
    return `${insert} WHERE NOT EXISTS (SELECT FROM items ${where} AND value >= ${first})
      ON CONFLICT (id) DO UPDATE ${set} WHERE items.value < ${first} RETURNING value`;
  return `UPDATE items ${set} ${where} RETURNING value`;
}

interface Connection {
  readonly client: pg.PoolClient;
  readonly pid: number;
}

type Reply = Promise<pg.QueryResult | pg.DatabaseError>;

export interface ReplayCounts {
  statements: number;
  waits: number;
  deadlocks: number;
}

/** Every method throws an `AssertionError` at the first difference. Call `close` in any case. */
export class DesignReplay {
  state: State;
  /** By the serial of an execution. A statement outside its transaction gets a connection under `~serial`. */
  private readonly connections = new Map<number, Connection>();
  /** The one statement that has been sent and waits. With more, the server would choose their order. */
  private waiter: { readonly serial: number; readonly reply: Reply } | null = null;

  constructor(
    private readonly program: Program,
    private readonly pool: pg.Pool,
    private readonly counts: ReplayCounts,
  ) {
    this.state = createInitialState(program);
  }

  async start(): Promise<void> {
    const inserts = this.listRows().map(
      ({ id, value }) => `INSERT INTO items VALUES (${id}, ${quote(value)})`,
    );
    await this.pool.query(['DELETE FROM items', ...inserts].join(';'));
  }

  /** Lists starts and steps. A step may be one that has to wait. */
  listMoves(): Move[] {
    const { program, state, waiter } = this;
    const steps = state.executions.flatMap((execution, index): Move[] => {
      const wouldQueue = waiter && findBlocker(program, state, execution) && !this.closesCycle(execution);
      return wouldQueue || execution.serial === waiter?.serial ? [] : [{ kind: 'step', execution: index }];
    });
    return [...steps, ...listFreeMoves(program, state).filter((move) => !('execution' in move))];
  }

  /** @param move One of `listMoves`, or a crash in place of one of its steps. */
  async play(move: Move): Promise<void> {
    if (move.kind === 'step') await this.step(move.execution);
    else await this.apply(move);

    const { waiter, program, state } = this;
    const index = state.executions.findIndex(({ serial }) => serial === waiter?.serial);
    const execution = state.executions[index];
    if (waiter && execution && !findBlocker(program, state, execution)) {
      this.waiter = null;
      await this.finishStatement(index, waiter.reply);
    }
  }

  async compareRows(): Promise<void> {
    const { rows } = await this.pool.query('SELECT id, value FROM items ORDER BY id');
    assert.deepEqual(rows, this.listRows(), 'The committed rows differ.');
  }

  async close(): Promise<void> {
    await Promise.all([...this.connections.keys()].map((key) => this.disconnect(key, 'ROLLBACK')));
  }

  private listRows() {
    return this.state.rows.flatMap((row, id) => (row ? [{ id, value: row.value }] : []));
  }

  private closesCycle(execution: Execution): boolean {
    const { program, state, waiter } = this;
    return (
      findBlocker(program, state, execution)?.serial === waiter?.serial &&
      isDeadlocked(program, state, execution)
    );
  }

  private async connect(key: number): Promise<Connection> {
    const open = this.connections.get(key);
    if (open) return open;
    const client = await this.pool.connect();
    await client.query("BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL deadlock_timeout = '1h'");
    const connection = { client, pid: (await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid };
    this.connections.set(key, connection);
    return connection;
  }

  private async disconnect(key: number, command: 'COMMIT' | 'ROLLBACK'): Promise<void> {
    const connection = this.connections.get(key);
    this.connections.delete(key);
    await connection?.client.query(command);
    connection?.client.release();
  }

  /** Makes a move in the model, and rolls back the transaction of an execution that it ends. */
  private async apply(move: Move): Promise<Transition> {
    const { executions } = this.state;
    const transition = applyMove(this.program, this.state, move);
    this.state = transition.state;
    for (const { serial } of executions)
      if (!this.state.executions.some((other) => other.serial === serial))
        await this.disconnect(serial, 'ROLLBACK');
    return transition;
  }

  private async step(index: number): Promise<void> {
    const execution = this.state.executions[index] as Execution;
    const { serial } = execution;
    const step = getStep(this.program, execution);
    if (step.kind === 'commit') await this.disconnect(serial, 'COMMIT');
    if (step.kind !== 'statement') {
      await this.apply({ kind: 'step', execution: index });
      return;
    }

    const { client, pid } = await this.connect(step.isTransactional ? serial : ~serial);
    const isVictim = this.closesCycle(execution);
    // The server aborts whichever transaction looks for a deadlock first.
    if (isVictim) await client.query("SET LOCAL deadlock_timeout = '1ms'");
    const sql = toSql(step, execution);
    const reply: Reply = client.query(sql).catch((error) => error);
    this.counts.statements++;
    if (isVictim) {
      assert.equal(((await reply) as pg.DatabaseError).code, DEADLOCK_DETECTED, `No deadlock: ${sql}`);
      this.counts.deadlocks++;
      await this.apply({ kind: 'deadlock', execution: index });
      return;
    }
    const isBlocked = findBlocker(this.program, this.state, execution) !== undefined;
    assert.equal(
      await this.isWaiting(pid, reply),
      isBlocked,
      `Only ${isBlocked ? 'the model' : 'the server'} waits: ${sql}`,
    );
    if (!isBlocked) return this.finishStatement(index, reply);
    this.counts.waits++;
    this.waiter = { serial, reply };
  }

  private async isWaiting(pid: number, reply: Reply): Promise<boolean> {
    let isAnswered = false;
    void reply.then(() => {
      isAnswered = true;
    });
    while (!isAnswered) {
      const { rowCount } = await this.pool.query('SELECT unnest(pg_blocking_pids($1))', [pid]);
      if (rowCount) return true;
    }
    return false;
  }

  private async finishStatement(index: number, reply: Reply): Promise<void> {
    const result = await reply;
    if (result instanceof Error) throw result;
    await this.disconnect(~(this.state.executions[index] as Execution).serial, 'COMMIT');
    const { outcome, value, bound } = await this.apply({ kind: 'step', execution: index });
    assert.equal(bound, null, 'The run is too long for the model’s bounds.');
    const hasNoRow = outcome === 'refused' || (result.command === 'SELECT' && value === null);
    assert.deepEqual(result.rows, hasNoRow ? [] : [{ value }], `The result of a ${result.command} differs.`);
  }
}
