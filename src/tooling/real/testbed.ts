/** What an experiment on real servers is written with. See README.md. */

import { fileURLToPath } from 'node:url';
import { startProxy } from './proxy';
import type { Counts } from './recording';
import { type Process, Scope, waitFor } from './scope';
import {
  connectPostgres,
  type Database,
  type PostgresOptions,
  type PostgresServer,
  startEtcd,
  startPostgres,
  startPrometheus,
  startRedis,
} from './servers';

export { readStatements } from '#/course/author/read-statements.fixture';
export { waitFor };

export interface Experiment {
  /** The files of this folder that it runs. The page shows the counts after the first one that is not a bug. */
  readonly snippets: readonly string[];
  /** Markdown for the page: what we did to the system. */
  readonly fault: string;
  /** Completes "3 of 20 …". */
  readonly harm: string;
  /** Runs one side on a fresh testbed. It must give the same counts every time, and may throw to fail. */
  run(testbed: Testbed, side: 'bug' | 'fix'): Promise<Counts>;
}

export interface Child extends Process {
  /** Returns the next value that the child has passed to `report`. Throws with its log if it ends first. */
  receive<T>(): Promise<T>;
  /** Waits until the child has called `crash`. Throws with its log if it ends in another way. */
  waitForCrash(): Promise<void>;
}

/** In a child process: sends a JSON value to the experiment. */
export const report = (value: unknown) => new Promise((resolve) => process.send?.(value, resolve));

/** In a child process: `kill -9` at exactly this point. */
export function crash(): Promise<never> {
  process.kill(process.pid, 'SIGKILL');
  return new Promise(() => {});
}

let databaseCount = 0;

/** Provides servers and faults to one side of an experiment, and removes them afterwards. */
export class Testbed extends Scope {
  /** The version of each product that has been used. */
  readonly products: Record<string, string> = {};

  constructor(private readonly getSharedPostgres: () => Promise<PostgresServer>) {
    super();
  }

  /** Creates a database on a PostgreSQL server that all experiments share, and runs `schema` in it. */
  async createDatabase(schema = ''): Promise<Database> {
    const server = await this.getSharedPostgres();
    this.products.PostgreSQL = server.version;
    const name = `experiment_${++databaseCount}`;
    await server.pool.query(`CREATE DATABASE ${name}`);
    const database = connectPostgres(this, { ...server.config, database: name });
    await database.pool.query(schema);
    return database;
  }

  /** Starts a PostgreSQL server that you may configure, replicate or kill. Slower than `createDatabase`. */
  async startPostgres(options?: PostgresOptions) {
    const server = await startPostgres(this, options);
    this.products.PostgreSQL = server.version;
    return server;
  }

  async startRedis() {
    const server = await startRedis(this);
    this.products.Redis = server.version;
    return server;
  }

  async startEtcd() {
    const members = await startEtcd(this);
    this.products.etcd = members[0].version;
    return members;
  }

  async startPrometheus(rules: string, targetPort: number) {
    const server = await startPrometheus(this, rules, targetPort);
    this.products.Prometheus = server.version;
    return server;
  }

  startProxy(targetPort: number) {
    return startProxy(this, targetPort);
  }

  /**
   * Calls an exported function in a new process, which you can stop or kill. It exits when the function returns.
   * @param moduleUrl The module that exports it, usually `import.meta.url`.
   * @param args JSON values.
   */
  fork<Args extends unknown[]>(moduleUrl: string, main: (...args: Args) => unknown, ...args: Args): Child {
    const script = `process.once('disconnect', () => process.exit(1));
      process.once('message', async ([url, name, args]) => {
        await (await import(url))[name](...args);
        process.exit();
      });`;
    const forked = this.spawn(
      process.execPath,
      ['--import', '@oxc-node/core/register', '--input-type=module', '-e', script],
      {
        cwd: fileURLToPath(new URL('../../..', import.meta.url)),
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      },
    );
    const messages: unknown[] = [];
    let hasEnded = false;
    void forked.exited.then(() => {
      hasEnded = true;
    });
    forked.child.on('message', (message) => messages.push(message)).send([moduleUrl, main.name, args]);
    const createError = () => new Error(`${main.name} ended unexpectedly.\n${forked.getLog()}`);
    return {
      ...forked,
      async receive<T>() {
        await waitFor(`a report from ${main.name}`, () => messages.length > 0 || hasEnded);
        if (messages.length === 0) throw createError();
        return messages.shift() as T;
      },
      async waitForCrash() {
        if ((await forked.exited) !== 'SIGKILL') throw createError();
      },
    };
  }
}

/** Returns the first column of a query's first row as a number, such as a `count(*)`. */
export async function queryNumber(pool: Database['pool'], text: string, values: unknown[] = []) {
  return Number((await pool.query({ text, values, rowMode: 'array' })).rows[0]?.[0]);
}

/** Waits until `count` statements in this database are blocked by locks. */
export async function waitForBlockedQuery(pool: Database['pool'], count = 1): Promise<void> {
  const sql =
    "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
  await waitFor('a query to block', async () => (await queryNumber(pool, sql)) >= count);
}

/** Kills the connections that match a condition on `pg_stat_activity`, as soon as this database has any. */
export async function killConnections(pool: Database['pool'], condition: string): Promise<void> {
  const sql = `SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
    WHERE datname = current_database() AND ${condition}`;
  await waitFor(`a connection with ${condition}`, () => queryNumber(pool, sql));
}
