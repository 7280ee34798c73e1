import { existsSync } from 'node:fs';
import { SIDE_TOOLS } from '#/course/side-tools';

/**
 * Imports an entry point from each side tool that has it. This is the only way in which Node code reaches the tools.
 * @param file A path inside a tool's folder, such as `cli/commands.ts`.
 */
export function importFromTools<Module>(file: string): Promise<Module[]> {
  const urls = SIDE_TOOLS.map(({ id }) => new URL(['../side-tools', id, file].join('/'), import.meta.url));
  return Promise.all(urls.filter((url) => existsSync(url)).map((url) => import(url.href)));
}
