/**
 * What people have kept from earlier releases. Each folder has links, relative to the site, and may have a progress
 * file and a hand-in. Never regenerate them: add a folder per release. Each side tool tests the links to its pages.
 */

const files = import.meta.glob<string>('./*/*', { eager: true, query: '?raw', import: 'default' });

/** Returns the texts of all files with this name, by their release's folder. */
export const readReleaseFiles = (name: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(files)
      .filter(([path]) => path.endsWith(`/${name}`))
      .map(([path, text]) => [path.split('/')[1], text]),
  );

const links = Object.entries(readReleaseFiles('links.txt')).flatMap(([release, text]) =>
  text
    .trimEnd()
    .split('\n')
    .map((link) => {
      const { pathname, search, hash } = new URL(link, 'https://example.org/');
      return { release, path: pathname.slice(1), search, hash };
    }),
);

/** @throws If no link's path matches. */
export function listReleaseLinks(pattern: RegExp) {
  const matches = links.filter(({ path }) => pattern.test(path));
  if (matches.length === 0) throw new Error(`No release has a link that matches ${pattern}.`);
  return matches;
}
