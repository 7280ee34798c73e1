/** Runs the isolation lesson's transactions as SQL, in a given order, on two connections to PostgreSQL. */

import pg from 'pg';
import { CLIENTS, type OrderOutcome, toOutcome } from '#/protocols/transactions/orders';
import {
  type Fix,
  type Job,
  SQL_COMMANDS,
  type SqlCommand,
  type StatementResult,
  type TransactionSetup,
} from '#/protocols/transactions/types';

/** What a SELECT finds: the counter or the number of cooks on duty, and the version of the client's own row. */
interface Found {
  readonly value: number;
  readonly version: number;
}

const ON_DUTY = '(SELECT count(*)::int FROM cooks WHERE on_duty)';

function getSelect({ job, fix }: TransactionSetup, name: string): string {
  const lock = fix === 'lock all' || fix === 'lock own' ? 'FOR UPDATE' : '';
  if (job === 'sell') return `SELECT sold AS value, version FROM counter ${lock}`;
  if (fix !== 'lock all')
    return `SELECT ${ON_DUTY} AS value, version FROM cooks WHERE name = '${name}' ${lock}`;
  return `SELECT count(*)::int AS value FROM (SELECT FROM cooks WHERE on_duty ORDER BY name ${lock}) AS locked`;
}

/** Returns null if the client decides not to write. */
function getUpdate(job: Job, fix: Fix, name: string, { value, version }: Found): string | null {
  if (job === 'sell') {
    if (fix === 'version')
      return `UPDATE counter SET sold = ${value + 1}, version = version + 1 WHERE version = ${version}`;
    return `UPDATE counter SET sold = ${fix === 'atomic' ? 'sold + 1' : value + 1}`;
  }
  const signOff = 'UPDATE cooks SET on_duty = false';
  if (fix === 'atomic') return `${signOff} WHERE name = '${name}' AND ${ON_DUTY} > 1`;
  if (value < 2) return null;
  if (fix === 'version')
    return `${signOff}, version = version + 1 WHERE name = '${name}' AND version = ${version}`;
  return `${signOff} WHERE name = '${name}'`;
}

interface Connection {
  readonly name: string;
  readonly client: pg.Client;
  /** The id of its server process. */
  readonly pid: number;
}

/** One attempt of one client. Its steps run one after another, so those after a blocked step wait with it. */
class Transaction {
  isRolledBack = false;
  private found: Found | undefined;
  private queuedCount = 0;
  private finishedCount = 0;
  private queue = Promise.resolve();
  private failure: unknown;
  private blockedStep: SqlCommand | undefined;

  constructor(
    readonly connection: Connection,
    private readonly setup: TransactionSetup,
    private readonly log: StatementResult[],
  ) {}

  async begin(): Promise<void> {
    await this.connection.client.query(`BEGIN ISOLATION LEVEL ${this.setup.level}`);
  }

  queueNextStep(): void {
    const step = SQL_COMMANDS[this.queuedCount++] as SqlCommand;
    this.queue = this.queue
      .then(() => this.run(step))
      .catch((error: unknown) => {
        this.failure ??= error;
      })
      .then(() => {
        this.finishedCount++;
      });
  }

  /** Returns when every queued step has finished, or the server says that one waits for a lock. */
  async settle(observer: pg.Client): Promise<void> {
    while (this.finishedCount < this.queuedCount) {
      const { rowCount } = await observer.query('SELECT FROM pg_locks WHERE pid = $1 AND NOT granted', [
        this.connection.pid,
      ]);
      if (rowCount === 0) continue;
      const step = SQL_COMMANDS[this.finishedCount] as SqlCommand;
      if (this.blockedStep !== step) this.report(step, 'waits');
      this.blockedStep = step;
      break;
    }
    if (this.failure) throw this.failure;
  }

  private report(step: SqlCommand, result: StatementResult['result']): void {
    this.log.push({ client: this.connection.name, step, result });
  }

  private async rollBack(): Promise<void> {
    this.isRolledBack = true;
    await this.connection.client.query('ROLLBACK');
  }

  private async run(step: SqlCommand): Promise<void> {
    if (this.isRolledBack) return;
    try {
      await this.execute(step);
    } catch (error) {
      if (!(error instanceof pg.DatabaseError) || error.code !== '40001') throw error;
      this.report(step, error.code);
      await this.rollBack();
    }
  }

  private async execute(step: SqlCommand): Promise<void> {
    const { client, name } = this.connection;
    const { job, fix } = this.setup;
    switch (step) {
      case 'select':
        this.found = (await client.query<Found>(getSelect(this.setup, name))).rows[0] as Found;
        return this.report(step, this.found.value);
      case 'update': {
        const sql = getUpdate(job, fix, name, this.found as Found);
        if (sql === null) return;
        const { rowCount } = await client.query(sql);
        this.report(step, Number(rowCount));
        if (rowCount === 0 && fix === 'version') await this.rollBack();
        return;
      }
      case 'commit':
        await client.query('COMMIT');
        return this.report(step, 'ok');
    }
  }
}

/** Opens the two clients' connections, and a third that resets the tables and watches the locks. */
export async function connectClients(config: pg.ClientConfig) {
  const connect = async (name: string): Promise<Connection> => {
    const client = new pg.Client(config);
    await client.connect();
    return { name, client, pid: (await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid };
  };
  const { client: observer } = await connect('observer');
  const [ann, ben] = [await connect(CLIENTS.A), await connect(CLIENTS.B)];
  await observer.query(`
    CREATE TABLE counter (sold int, version int);
    CREATE TABLE cooks (name text PRIMARY KEY, on_duty boolean, version int)`);

  /** @param order Three letters for each client, such as "AABABB". A retry runs after all six steps. */
  async function runOrder(setup: TransactionSetup, order: string): Promise<OrderOutcome> {
    await observer.query(`
      DELETE FROM counter; INSERT INTO counter VALUES (0, 0);
      DELETE FROM cooks; INSERT INTO cooks VALUES ('${ann.name}', true, 0), ('${ben.name}', true, 0)`);
    const log: StatementResult[] = [];
    const [a, b] = [new Transaction(ann, setup, log), new Transaction(ben, setup, log)];
    await Promise.all([a.begin(), b.begin()]);
    for (const letter of order) {
      const [active, other] = letter === 'A' ? [a, b] : [b, a];
      active.queueNextStep();
      await active.settle(observer);
      // The step may have released a lock.
      await other.settle(observer);
    }
    for (const { connection, isRolledBack } of [a, b]) {
      if (!isRolledBack || setup.retry === 'never') continue;
      const retry = new Transaction(connection, setup, log);
      await retry.begin();
      for (const _step of SQL_COMMANDS) retry.queueNextStep();
      await retry.settle(observer);
    }
    const total = setup.job === 'sell' ? 'sold AS value FROM counter' : `${ON_DUTY} AS value`;
    return toOutcome(log, (await observer.query(`SELECT ${total}`)).rows[0].value);
  }

  const setting: string = (await observer.query('SHOW server_version')).rows[0].server_version;
  return {
    /** Such as "15.18", without the name of the distribution. */
    version: setting.replace(/ .*/, ''),
    runOrder,
    close: () => Promise.all([observer, ann.client, ben.client].map((client) => client.end())),
  };
}
