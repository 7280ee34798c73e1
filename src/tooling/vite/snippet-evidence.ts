/** Says on a lesson's page how each snippet was tested. Derived from the files in its `production` folder. */

import {
  formatCounts,
  formatRecordCommand,
  hashSnippet,
  RECORDING_SUFFIX,
  type Recording,
} from '../real/recording.ts';

/** The text of each file in a `production` folder, by name. */
type Files = Readonly<Record<string, string>>;

const formatList = (items: Iterable<string>) => new Intl.ListFormat('en-GB').format(new Set(items));

/** The npm packages through which code talks to a server. */
const PRODUCTS_BY_CLIENT: Readonly<Record<string, string>> = {
  pg: 'PostgreSQL',
  ioredis: 'Redis',
  bullmq: 'Redis',
  etcd3: 'etcd',
};

const listPackages = (source: string) =>
  [...source.matchAll(/ from '(?!\.|node:)([^']+)';/g)].map(([, name]) => String(name));

/** An experiment also starts servers that a snippet never talks to, such as the database of an HTTP service. */
function talksTo(product: string, file: string, source: string): boolean {
  if (/\.(sql|ini)$/.test(file)) return product === 'PostgreSQL';
  if (file.endsWith('.yaml')) return product === 'Prometheus';
  return listPackages(source).some((name) => PRODUCTS_BY_CLIENT[name] === product);
}

function describeTests(file: string, files: Files, recordings: readonly Recording[]): string {
  const experiments = recordings.filter(({ snippets }) => file in snippets);
  const products = experiments
    .flatMap((recording) => Object.entries(recording.products))
    .filter(([product]) => talksTo(product, file, files[file] ?? ''))
    .map((entry) => entry.join(' ').trim());
  if (products.length > 0) return `Tested on ${formatList(products)}.`;
  if (experiments.length > 0) return 'Tested with real servers.';
  const test = files['snippets.test.ts'] ?? files['snippets.slow.test.ts'] ?? '';
  const isTested = test.includes(`'./${file.replace(/\.ts$/, '')}'`) || test.includes(`URL('${file}'`);
  return isTested ? 'Unit-tested, without a real server.' : 'Sketch: we haven’t run it.';
}

/** The page hides a snippet's imports, so the label names them. */
function describeClients(source: string): string {
  const packages = listPackages(source);
  if (packages.length === 0) return '';
  return ` Uses the npm ${new Set(packages).size > 1 ? 'packages' : 'package'} ${formatList(packages)}.`;
}

/** A snippet is handed its pool, so it can't show these. By default, `pg` waits forever or ends the process. */
const describePool = (source: string) =>
  /\bPool\b.* from 'pg';/.test(source) ? ' Your pool needs timeouts and an “error” listener.' : '';

const formatExperiment = (slug: string, { fault, harm, bug, fix }: Recording) =>
  [
    '<div data-part="experiment">',
    `**On real servers.** ${fault} With the bug, **${formatCounts(bug)}** ${harm}. With the fix, **${formatCounts(fix)}**.`,
    `We chose these conditions, so these are not production rates. To repeat it, run \`npm run test:real ${slug}\` in the course’s repository.`,
    '</div>',
  ].join('\n\n');

/**
 * Gives each `<Snippet />` in an MDX source its `evidence`, and adds the counts of each recorded experiment after its
 * fix. To keep the recap short, those of its fix follow the first paragraph of `<InProduction>`.
 * @throws If a snippet has changed since it was recorded, or the page shows no fix of a recording.
 */
export function addSnippetEvidence(mdxSource: string, slug: string, files: Files): string {
  const recordings = Object.entries(files)
    .filter(([name]) => name.endsWith(RECORDING_SUFFIX))
    .map(([, text]): Recording => JSON.parse(text));
  const tags = /^(<Snippet file="([^"]+)".*?)\s*\/>/gm;
  const fixes = [...mdxSource.matchAll(tags)]
    .filter(([tag]) => !tag.includes('kind="bug"'))
    .map(([, , file]) => file);
  const anchors = recordings.map(({ snippets }) => {
    for (const [file, hash] of Object.entries(snippets))
      if (hashSnippet(files[file] ?? '') !== hash)
        throw new Error(
          `lessons/${slug}/production/${file} has changed since it ran on real servers. Run it again: ${formatRecordCommand(slug)}`,
        );
    const names = Object.keys(snippets);
    const anchor = names.find((file) => fixes.includes(file));
    if (!anchor) throw new Error(`Lesson ${slug} must show one of ${formatList(names)} as a fix.`);
    return anchor;
  });
  const formatExperiments = (file: string | undefined) =>
    recordings
      .flatMap((recording, i) => (anchors[i] === file ? `\n\n${formatExperiment(slug, recording)}` : []))
      .join('');
  const recapFix = /file="([^"]+)" kind="fix".*\s+<\/Recap>/.exec(mdxSource)?.[1];
  const firstParagraph = /^<InProduction>\s+[^<\s].*(\r?\n.+)*/m;
  const movedFix = firstParagraph.test(mdxSource) ? recapFix : undefined;
  return mdxSource
    .replace(firstParagraph, (text) => text + formatExperiments(movedFix))
    .replace(tags, (_, openingTag: string, file: string) => {
      const source = files[file] ?? '';
      const evidence =
        describeTests(file, files, recordings) +
        describeClients(source) +
        (fixes.includes(file) ? describePool(source) : '');
      const tag = `${openingTag} evidence="${evidence}"`;
      return file === movedFix ? `${tag} hasNotes />` : `${tag} />${formatExperiments(file)}`;
    });
}
