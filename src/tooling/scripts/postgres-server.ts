/** Starts a throwaway PostgreSQL server from the programs that are installed on this machine. */

import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  chownSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { ClientConfig } from 'pg';

/** Debian and Ubuntu keep each major version's server programs here, outside the PATH. */
const DEBIAN_ROOT = '/usr/lib/postgresql';

export const INSTALL_HELP = `No PostgreSQL server was found. On Debian or Ubuntu, install one with:

  sudo apt-get install postgresql

Elsewhere, put the folder that has initdb and pg_ctl on your PATH.`;

/** Returns the folder with the server programs: the first on the PATH, or else Debian's newest, or null. */
export function findPostgres(path = process.env.PATH ?? '', debianRoot = DEBIAN_ROOT): string | null {
  const versions = existsSync(debianRoot)
    ? readdirSync(debianRoot).sort((a, b) => Number(b) - Number(a))
    : [];
  const folders = [...path.split(delimiter), ...versions.map((version) => join(debianRoot, version, 'bin'))];
  const hasServer = (folder: string) =>
    ['initdb', 'pg_ctl', 'postgres'].every((name) =>
      [name, `${name}.exe`].some((file) => existsSync(join(folder, file))),
    );
  return folders.find(hasServer) ?? null;
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** PostgreSQL refuses to run as root, so root runs it as `nobody`. */
function getServerUser(): { uid: number; gid: number } | null {
  if (process.getuid?.() !== 0) return null;
  const getId = (flag: string) => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
  return { uid: getId('-u'), gid: getId('-g') };
}

/**
 * Starts a server in a temporary folder. Both are removed when this process exits.
 * @param programs A folder from `findPostgres`.
 * @returns How to connect to it.
 * @throws With the server's log, if it doesn't start.
 */
export async function startPostgres(programs: string): Promise<ClientConfig> {
  const user = getServerUser();
  const folder = mkdtempSync(join(tmpdir(), 'faultline-postgres-'));
  const [data, log, passwordFile] = [join(folder, 'data'), join(folder, 'log'), join(folder, 'password')];
  const run = (name: string, ...args: string[]) =>
    execFileSync(join(programs, name), ['-D', data, ...args], {
      ...user,
      cwd: folder,
      stdio: 'pipe',
      encoding: 'utf8',
    });
  process.once('exit', () => {
    if (existsSync(join(data, 'postmaster.pid'))) run('pg_ctl', 'stop', '--mode=immediate');
    rmSync(folder, { recursive: true, force: true });
  });
  // Without a handler, a signal ends the process without the exit event.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));

  const password = randomUUID();
  writeFileSync(passwordFile, password);
  if (user) for (const path of [folder, passwordFile]) chownSync(path, user.uid, user.gid);
  run(
    'initdb',
    '-U',
    'postgres',
    `--pwfile=${passwordFile}`,
    '--auth=scram-sha-256',
    '--no-locale',
    '--no-sync',
  );
  const port = await findFreePort();
  // Autovacuum could take a lock, which would look like a blocked statement.
  const settings = `-p ${port} -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -c autovacuum=off`;
  try {
    run('pg_ctl', 'start', '--wait', '--log', log, '-o', settings);
  } catch (cause) {
    throw new Error(`PostgreSQL didn't start.\n${existsSync(log) ? readFileSync(log, 'utf8') : ''}`, {
      cause,
    });
  }
  return { host: '127.0.0.1', port, user: 'postgres', password, database: 'postgres' };
}
