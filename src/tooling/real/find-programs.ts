/** Finds the servers that are installed on this machine. */

import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const PRODUCTS = {
  PostgreSQL: {
    programs: ['initdb', 'pg_basebackup', 'postgres'],
    debian: 'postgresql',
    homebrew: 'postgresql@17',
  },
  Redis: { programs: ['redis-server'], debian: 'redis-server', homebrew: 'redis' },
  etcd: { programs: ['etcd'], debian: 'etcd-server', homebrew: 'etcd' },
  Prometheus: { programs: ['prometheus'], debian: 'prometheus', homebrew: 'prometheus' },
};
export type Product = keyof typeof PRODUCTS;

/** Debian and Homebrew keep a folder for each major version of PostgreSQL in these, outside the PATH. */
const VERSION_ROOTS = ['/usr/lib/postgresql', '/opt/homebrew/opt', '/usr/local/opt'];

export class MissingServerError extends Error {
  constructor(product: Product) {
    const { programs, debian, homebrew } = PRODUCTS[product];
    super(`${product} is not installed. Install it, or put ${programs.join(', ')} on your PATH.
  Debian or Ubuntu: sudo apt-get install ${debian}
  macOS:            brew install ${homebrew}`);
  }
}

function listVersionFolders(root: string): string[] {
  const getVersion = (name: string) => Number(name.replace('postgresql@', ''));
  return (existsSync(root) ? readdirSync(root) : [])
    .filter((name) => getVersion(name) > 0)
    .sort((a, b) => getVersion(b) - getVersion(a))
    .map((name) => join(root, name, 'bin'));
}

/**
 * Returns the folder with a product's programs: the first on the PATH, or else the newest version outside it.
 * @throws {MissingServerError} With the commands that install it.
 */
export function findPrograms(product: Product, path = process.env.PATH ?? '', roots = VERSION_ROOTS): string {
  const folder = [...path.split(delimiter), ...roots.flatMap(listVersionFolders)].find((candidate) =>
    PRODUCTS[product].programs.every((name) => existsSync(join(candidate, name))),
  );
  if (folder === undefined) throw new MissingServerError(product);
  return folder;
}
