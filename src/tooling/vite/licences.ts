/**
 * Writes `licences.txt` beside the pages: the notices of all packages that the built site carries, as their licences ask.
 * It is read from the lock file, so that fonts, styles and workers are in it as well as the scripts of the pages.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'vite';

interface Locked {
  packages: Record<string, { version?: string; license?: string; dev?: boolean; optional?: boolean }>;
}

/** Packages that are only needed to build, but leave code of theirs in the service worker. */
const leftInWorker =
  /^node_modules\/workbox-(core|routing|strategies|precaching|expiration|cacheable-response)$/;

export function licences(): Plugin {
  return {
    name: 'faultline:licences',
    apply: 'build',
    async generateBundle() {
      if (this.environment.name !== 'client') return;
      const source = await notices(this.environment.config.root);
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source });
    },
  };
}

/** The notices as one text. Rejects with the name of the package that comes without one. */
export async function notices(root: string): Promise<string> {
  const { packages }: Locked = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8'));
  const carried = Object.entries(packages).filter(
    ([path, { dev, optional }]) => path !== '' && ((!dev && !optional) || leftInWorker.test(path)),
  );
  const parts = await Promise.all(
    carried.map(async ([path, { version, license }]) => {
      const name = path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length);
      return `${name} ${version} (${license})\n\n${await notice(join(root, path))}`;
    }),
  );
  const line = `\n\n${'-'.repeat(72)}\n\n`;
  return ['Faultline is built with these packages. Their licences follow.', ...parts].join(line);
}

async function notice(folder: string): Promise<string> {
  const file = (await readdir(folder)).find((name) => /^licen[cs]e(\.|$)/i.test(name));
  if (file === undefined) throw new Error(`${folder} has no licence file, so the site can't carry it.`);
  return (await readFile(join(folder, file), 'utf8')).trim();
}
