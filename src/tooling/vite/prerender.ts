/**
 * Builds the app twice, for browsers and for Node, and lets the second write every page of the first as a file.
 * So a lesson's text is there before and without JavaScript, and a deep link works on a server that knows nothing.
 */

import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { bootScript, missingDocument, type Parts, pageDocument, shellDocument } from './document';
import { chunkFileNames } from './lesson-index';
import { stillFile, stylesOf } from './still-file';

type App = typeof import('../../app/prerender');

export function prerender(): Plugin[] {
  return [bootWhileDeveloping(), writePages()];
}

/** In development no page is drawn ahead, and there is no policy; only the theme must be right from the start. */
function bootWhileDeveloping(): Plugin {
  return {
    name: 'faultline:boot',
    apply: 'serve',
    transformIndexHtml: (html) => html.replace('<!--boot-->', () => `<script>${bootScript()}</script>`),
  };
}

function writePages(): Plugin {
  let chunks: Rolldown.OutputChunk[] = [];
  return {
    name: 'faultline:prerender',
    apply: 'build',
    sharedDuringBuild: true,
    config: () => ({
      builder: {},
      build: {
        modulePreload: { polyfill: false },
        reportCompressedSize: false,
        rolldownOptions: {
          // The lesson plugin waits for verification, which the bundler would report as a slow plugin.
          checks: { bundlerTimings: false },
          onLog: (level, log, report) => report(level === 'warn' ? 'error' : level, log),
        },
      },
      environments: {
        // All styles are one file, which is small. A page that asks for a dozen stays blank for seconds on a slow network, and
        // what comes later would bring its own and move things.
        client: {
          build: {
            outDir: 'dist',
            cssCodeSplit: false,
            // Tiny files that come together anyway are smaller as one. None of them has styles, whose order would change.
            rolldownOptions: {
              output: {
                chunkFileNames,
                codeSplitting: {
                  groups: [
                    {
                      name: 'start',
                      tags: ['$initial'],
                      test: /node_modules.*\.m?js$|preload-helper|src[\\/](?:keeping|ui[\\/]cx|teach[\\/]progress.*\.ts$)/,
                    },
                    {
                      name: 'figure-words',
                      test: /src[\\/]stage[\\/]\w+[\\/](?:time|sentence|command-words|type-setting|text-width|story)\.ts$/,
                    },
                    { name: 'author', test: /src[\\/]course[\\/]author[\\/]/ },
                  ],
                },
              },
            },
          },
        },
        ssr: {
          build: {
            outDir: '.cache/prerender',
            emptyOutDir: true,
            copyPublicDir: false,
            emitAssets: false,
            rolldownOptions: { input: 'src/app/prerender.tsx' },
          },
        },
      },
    }),
    generateBundle(_options, bundle) {
      if (this.environment.name !== 'client') return;
      chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    },
    buildApp: {
      order: 'post',
      async handler(builder) {
        const { client, ssr } = builder.environments;
        if (client === undefined || ssr === undefined)
          throw new Error('The build needs the environments client and ssr.');
        await builder.build(client);
        await builder.build(ssr);
        const root = builder.config.root;
        const app: App = await import(pathToFileURL(join(root, '.cache/prerender/prerender.js')).href);
        const dist = join(root, 'dist');
        const [sheet] = (await readdir(join(dist, 'assets'))).filter((file) => file.endsWith('.css'));
        if (sheet === undefined) throw new Error('The bundle has no styles.');
        const count = await writeAll(app, new ChunkFiles(chunks), `assets/${sheet}`, dist);
        const stills = await writeStills(app, `assets/${sheet}`, dist);
        builder.config.logger.info(`${count} pages and ${stills} still pictures written.`);
      },
    },
  };
}

async function writeAll(app: App, files: ChunkFiles, sheet: string, dist: string): Promise<number> {
  const template = await readFile(join(dist, 'index.html'), 'utf8');
  const fonts = app.preloadedFonts.map((address) => `assets/${basename(address)}`);
  const site = process.env.FAULTLINE_URL?.replace(/\/*$/, '/');
  const parts = async (path: string): Promise<Parts> => {
    const { modules, ...drawn } = await app.draw(path);
    return { path, ...drawn, ...files.needed(modules), styles: [sheet], fonts, site };
  };
  const paths = await app.paths();
  for (const path of paths)
    await write(join(dist, path, 'index.html'), pageDocument(template, await parts(path)));
  await write(join(dist, '404.html'), missingDocument(template, await parts('404.html')));
  await write(join(dist, 'shell.html'), shellDocument(template, await parts('404.html')));
  return paths.length + 2;
}

/** The pictures of a lesson lie beside its page. */
async function writeStills(app: App, sheet: string, dist: string): Promise<number> {
  const styles = stylesOf([await readFile(join(dist, sheet), 'utf8')]);
  let count = 0;
  for (const slug of app.slugs)
    for (const { name, svg } of await app.drawStills(slug)) {
      await write(join(dist, 'learn', slug, name), stillFile(svg, styles));
      count++;
    }
  return count;
}

async function write(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
}

/** Knows which files of the bundle a page needs. */
class ChunkFiles {
  readonly #byFile: Map<string, Rolldown.OutputChunk>;
  readonly #entry: Rolldown.OutputChunk;

  constructor(chunks: Rolldown.OutputChunk[]) {
    this.#byFile = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
    const entry = chunks.find((chunk) => chunk.isEntry);
    if (entry === undefined) throw new Error('The bundle has no entry.');
    this.#entry = entry;
  }

  needed(modules: string[]): { entry: string; chunks: string[] } {
    const first = this.#withAll([this.#entry, ...modules.map((module) => this.#of(module))]);
    return {
      entry: this.#entry.fileName,
      chunks: first.filter((chunk) => chunk !== this.#entry).map((chunk) => chunk.fileName),
    };
  }

  #of(module: string): Rolldown.OutputChunk {
    const chunk = [...this.#byFile.values()].find(({ facadeModuleId }) =>
      normalizePath(facadeModuleId ?? '').endsWith(module),
    );
    if (chunk === undefined) throw new Error(`No chunk was built for ${module}.`);
    return chunk;
  }

  #withAll(chunks: Rolldown.OutputChunk[]): Rolldown.OutputChunk[] {
    return [...new Set(chunks.flatMap((chunk) => this.#withImports(chunk)))];
  }

  #withImports(chunk: Rolldown.OutputChunk, seen = new Set<Rolldown.OutputChunk>()): Rolldown.OutputChunk[] {
    if (seen.has(chunk)) return [];
    seen.add(chunk);
    for (const file of chunk.imports) {
      const next = this.#byFile.get(file);
      if (next) this.#withImports(next, seen);
    }
    // Imports first: what is asked for first in the document is what the others stand on.
    return [...seen].reverse();
  }
}
