/** Starts throwaway servers on loopback ports. Each lives until its scope closes. */

import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { appendFileSync, chownSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Etcd3 } from 'etcd3';
import { Redis } from 'ioredis';
import pg from 'pg';
import { findPrograms } from './find-programs';
import { startProxy } from './proxy';
import { findFreePort, HOST, type Scope, waitFor, waitForStart } from './scope';

/** Keeps other users of this machine out. */
const PASSWORD = randomUUID();

export interface Database {
  readonly pool: pg.Pool;
  /** Plain data, so that a child process can connect too. */
  readonly config: pg.ClientConfig & { readonly port: number };
}

export interface PostgresServer extends Database {
  readonly version: string;
  /** Stops the server as in a crash. */
  kill(): Promise<void>;
}

export interface PostgresOptions {
  /** Lines for postgresql.conf. */
  readonly settings?: string;
  /** Makes it a streaming standby, with this `application_name`, of the server or proxy at `port`. */
  readonly standby?: { readonly name: string; readonly port: number };
}

export function connectPostgres(scope: Scope, config: Database['config']): Database {
  // Experiments kill servers, which breaks idle connections.
  const pool = new pg.Pool(config).on('error', () => {});
  // Not awaited: after a failure, a client may never be released.
  scope.defer(() => void pool.end());
  return { pool, config };
}

/** PostgreSQL refuses to run as root, so root runs it as `nobody`. */
function getPostgresUser(): { uid: number; gid: number } | null {
  if (process.getuid?.() !== 0) return null;
  const getId = (flag: string) => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
  return { uid: getId('-u'), gid: getId('-g') };
}

export async function startPostgres(
  scope: Scope,
  { settings = '', standby }: PostgresOptions = {},
): Promise<PostgresServer> {
  const programs = findPrograms('PostgreSQL');
  const user = getPostgresUser();
  const folder = scope.createFolder();
  const [data, passwordFile] = [join(folder, 'data'), join(folder, 'password')];
  writeFileSync(passwordFile, PASSWORD);
  if (user) for (const path of [folder, passwordFile]) chownSync(path, user.uid, user.gid);
  // SIGQUIT is PostgreSQL's immediate shutdown. SIGKILL would leave its shared memory allocated.
  const options = { ...user, cwd: folder, env: { LC_ALL: 'C' }, killSignal: 'SIGQUIT' } as const;
  const createData = (program: string, ...args: string[]) =>
    scope.run(join(programs, program), ['-D', data, '--no-sync', ...args], {
      ...options,
      killSignal: 'SIGTERM',
    });
  if (standby) {
    const source = `host=${HOST} port=${standby.port} user=postgres password=${PASSWORD} application_name=${standby.name}`;
    await createData('pg_basebackup', '-d', source, '--write-recovery-conf', '--checkpoint=fast');
  } else await createData('initdb', '-U', 'postgres', `--pwfile=${passwordFile}`, '--auth=scram-sha-256');

  const port = await findFreePort();
  // Autovacuum could take a lock, which would look like a blocked statement.
  appendFileSync(
    join(data, 'postgresql.conf'),
    `port = ${port}
    listen_addresses = '${HOST}'
    unix_socket_directories = ''
    fsync = off
    autovacuum = off
    max_prepared_transactions = 100
    ${settings}\n`,
  );
  const server = scope.spawn(join(programs, 'postgres'), ['-D', data], options);
  const config = { host: HOST, port, user: 'postgres', password: PASSWORD, database: 'postgres' };
  const { pool } = connectPostgres(scope, config);
  await waitForStart('PostgreSQL', server, () => pool.query('SELECT'));
  const { rows } = await pool.query('SHOW server_version');
  return { pool, config, version: rows[0].server_version.replace(/ .*/, ''), kill: server.kill };
}

export interface RedisServer {
  readonly redis: Redis;
  /** Plain data, so that a child process or BullMQ can connect too. */
  readonly config: { readonly host: string; readonly port: number; readonly password: string };
  readonly version: string;
}

export async function startRedis(scope: Scope): Promise<RedisServer> {
  const program = join(findPrograms('Redis'), 'redis-server');
  const config = { host: HOST, port: await findFreePort(), password: PASSWORD };
  const server = scope.spawn(program, ['-'], { cwd: scope.createFolder() });
  // As an argument, the password would show in the list of processes.
  server.child.stdin?.end(`bind ${HOST}\nport ${config.port}\nrequirepass ${PASSWORD}\nsave ""\n`);
  await waitForStart('Redis', server, () => /ready to accept connections/i.test(server.getLog()));
  const redis = new Redis(config);
  scope.defer(() => redis.disconnect());
  return { redis, config, version: String(/redis_version:(\S+)/.exec(await redis.info('server'))?.[1]) };
}

export interface EtcdMember {
  /** A client that talks only to this member. */
  readonly etcd: Etcd3;
  readonly url: string;
  readonly version: string;
  /** Cuts the member off from the others, in both directions. Its clients still reach it. */
  isolate(): void;
}

/** Starts a cluster of three members, which talk to each other through proxies. */
export async function startEtcd(scope: Scope): Promise<[EtcdMember, EtcdMember, EtcdMember]> {
  const program = join(findPrograms('etcd'), 'etcd');
  // Loaded on demand, because every child process imports this file too.
  const { Etcd3 } = await import('etcd3');
  const toUrl = (port: number) => `http://${HOST}:${port}`;
  const plan = async (name: string) => {
    const peerPort = await findFreePort();
    return { name, peerPort, proxy: await startProxy(scope, peerPort), url: toUrl(await findFreePort()) };
  };
  const plans = await Promise.all([plan('a'), plan('b'), plan('c')]);
  const start = async ({ name, peerPort, proxy, url }: (typeof plans)[number]): Promise<EtcdMember> => {
    const flags = {
      name,
      'listen-client-urls': url,
      'advertise-client-urls': url,
      'listen-peer-urls': toUrl(peerPort),
      'initial-advertise-peer-urls': toUrl(proxy.port),
      'initial-cluster': plans.map((other) => `${other.name}=${toUrl(other.proxy.port)}`).join(),
    };
    const server = scope.spawn(
      program,
      Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
      // Older versions refuse to start on Arm without this.
      { cwd: scope.createFolder(), env: process.arch === 'arm64' ? { ETCD_UNSUPPORTED_ARCH: 'arm64' } : {} },
    );
    await waitForStart('etcd', server, async () => {
      const reply = await fetch(`${url}/health`, { signal: AbortSignal.timeout(2000) });
      return reply.ok;
    });
    const etcd = new Etcd3({ hosts: url });
    scope.defer(() => etcd.close());
    const { version } = await waitFor('the status of etcd', () => etcd.maintenance.status());
    // A member's requests to its peers name its own address in a header.
    const isolate = () => {
      for (const other of plans) other.proxy.cut(other.name === name ? '' : toUrl(proxy.port));
    };
    return { etcd, url, version, isolate };
  };
  return Promise.all([start(plans[0]), start(plans[1]), start(plans[2])]);
}

export interface PrometheusServer {
  /** Empty if the build doesn't say. */
  readonly version: string;
  /** Returns the labels of each series that a PromQL expression selects now. */
  query(expression: string): Promise<Record<string, string>[]>;
}

/** Starts a Prometheus that scrapes a loopback port, and evaluates `rules` (YAML), five times per second. */
export async function startPrometheus(
  scope: Scope,
  rules: string,
  targetPort: number,
): Promise<PrometheusServer> {
  const program = join(findPrograms('Prometheus'), 'prometheus');
  const folder = scope.createFolder();
  const config = {
    global: { scrape_interval: '200ms', evaluation_interval: '200ms' },
    rule_files: ['rules.yml'],
    scrape_configs: [{ job_name: 'target', static_configs: [{ targets: [`${HOST}:${targetPort}`] }] }],
  };
  writeFileSync(join(folder, 'rules.yml'), rules);
  // JSON is YAML too.
  writeFileSync(join(folder, 'config.yml'), JSON.stringify(config));
  const address = `${HOST}:${await findFreePort()}`;
  const flags = ['--config.file=config.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
  const server = scope.spawn(program, flags, { cwd: folder });
  const get = async <T>(path: string) => {
    const reply = await fetch(`http://${address}/api/v1/${path}`, { signal: AbortSignal.timeout(5000) });
    return ((await reply.json()) as { data: T }).data;
  };
  const getBuild = () => get<{ version: string }>('status/buildinfo');
  await waitForStart('Prometheus', server, getBuild);
  return {
    version: (await getBuild()).version.replace(/\+.*/, ''),
    async query(expression) {
      const path = `query?${new URLSearchParams({ query: expression })}`;
      const { result } = await get<{ result: { metric: Record<string, string> }[] }>(path);
      return result.map(({ metric }) => metric);
    },
  };
}
