/**
 * Builds the app for the browser and for Node, then uses the Node build to write each page as a static file.
 * Lessons are therefore readable without JavaScript, and deep links work on a static server.
 *
 * Static pages and link previews serve slow networks, crawlers and chat apps. The build of `npm start` has none of
 * those, so it writes only empty shells.
 */

import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { LOCAL_SITE } from '../scripts/local-site.mjs';
import {
  type PageData,
  type PageFiles,
  readBootScript,
  renderDocument,
  renderNotFoundDocument,
  renderShellDocument,
} from './html-document.ts';
import { chunkFileNames } from './lesson-modules.ts';
import { rasterizeSvg } from './rasterize-svg.ts';
import { parseStyles, type Styles } from './standalone-svg.ts';

type PrerenderModule = typeof import('../../web/app/prerender');

export function prerender(): Plugin[] {
  return [injectBootScript(), writePages()];
}

/**
 * In development nothing is prerendered and there is no CSP, but the boot script is still needed. One document
 * serves every address, so its relative links to icons are made absolute.
 */
function injectBootScript(): Plugin {
  return {
    name: 'faultline:boot',
    apply: 'serve',
    configureServer({ middlewares }) {
      // Until its first bundle is ready, Vite serves a page without an icon, so browsers request the default one.
      middlewares.use('/favicon.ico', (_request, response) => {
        response.writeHead(302, { Location: '/icon.svg' }).end();
      });
    },
    transformIndexHtml: (html) =>
      html
        .replaceAll('href="./', 'href="/')
        .replace('<!--boot-->', () => `<script>${readBootScript()}</script>`),
  };
}

function writePages(): Plugin {
  let chunks: Rolldown.OutputChunk[] = [];
  return {
    name: 'faultline:prerender',
    apply: 'build',
    sharedDuringBuild: true,
    config: (_config, { mode }) => ({
      builder: {},
      // Vite would list each of about a thousand files.
      logLevel: 'warn',
      build: {
        modulePreload: { polyfill: false },
        reportCompressedSize: false,
        // The search's chunk has the text of the whole course. `e2e/download-size.spec.ts` limits what pages load.
        chunkSizeWarningLimit: 1_000,
        rolldownOptions: {
          checks: {
            // The lesson plugin waits for verification, which the bundler would report as a slow plugin.
            bundlerTimings: false,
            // lucide-react has "use client" directives, which only matter to React Server Components.
            moduleLevelDirective: false,
          },
          onLog: (level, log, report) => report(level === 'warn' ? 'error' : level, log),
        },
      },
      environments: {
        // Emit one small style sheet. Many files would delay the first paint on a slow network, and lazy
        // styles would shift the layout.
        client: {
          build: {
            outDir: mode === LOCAL_SITE.mode ? LOCAL_SITE.folder : 'dist',
            cssCodeSplit: false,
            // Group small modules that always load together. None of them imports styles, whose order would
            // change.
            rolldownOptions: {
              output: {
                chunkFileNames,
                codeSplitting: {
                  groups: [
                    {
                      name: 'start',
                      tags: ['$initial'],
                      test: /node_modules.*\.m?js$|preload-helper|web[\\/](?:ui[\\/](?:announcer|cx|safe-storage)|progress.*\.ts$)/,
                    },
                    { name: 'author', test: /src[\\/]course[\\/]author[\\/](?!thumbnail)/ },
                    {
                      name: 'ui-hooks',
                      test: /web[\\/]ui[\\/](?:use-(?:drag|element-size|media-query|reduced-motion|is-printing|open-for-print)|attach-units|download-text|fields[\\/]use-range-drag|overlays[\\/]use-popover)\.ts$/,
                    },
                    // These import nothing, and compress better in one file.
                    {
                      name: 'engine-helpers',
                      test: /engine[\\/](?:sim[\\/](?:rng|name-suggestion|trace[\\/]digest)|text-metrics|text-input[\\/]escape-invisible|contracts[\\/]mood|checkers[\\/]names|scenario[\\/]builders[\\/](?:commands|adapt-scenario))\.ts$/,
                    },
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
            rolldownOptions: { input: 'src/web/app/prerender.tsx' },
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
        const { root, mode } = builder.config;
        const isLocalSite = mode === LOCAL_SITE.mode;
        if (!isLocalSite)
          console.log('Verifying the lessons and building the site. This takes a minute or two.');
        await builder.build(client);
        const dist = resolve(root, client.config.build.outDir);
        const template = await readFile(join(dist, 'index.html'), 'utf8');
        const [styleSheet] = (await readdir(join(dist, 'assets'))).filter((file) => file.endsWith('.css'));
        if (styleSheet === undefined) throw new Error('The bundle has no styles.');
        const chunkGraph = new ChunkGraph(chunks);
        const shellFiles: PageFiles = {
          ...chunkGraph.getPageChunks([]),
          boot: await writeBootScript(dist),
          styles: [`assets/${styleSheet}`],
          fonts: [],
        };
        const writeShell = (file: string, toBase: string | null) =>
          writeFile(join(dist, file), renderShellDocument(template, shellFiles, toBase));
        await writeShell('top-shell.html', '../');
        await writeShell('shell.html', '../../');
        if (isLocalSite) {
          await writeShell('index.html', './');
          return writeShell('404.html', null);
        }

        await builder.build(ssr);
        const app: PrerenderModule = await import(
          pathToFileURL(join(root, '.cache/prerender/prerender.js')).href
        );
        const count = await writeHtmlFiles(app, template, chunkGraph, shellFiles, dist);
        const styles = parseStyles([await readFile(join(dist, 'assets', styleSheet), 'utf8')]);
        const imageCount = await writePreviews(app, styles, dist);
        console.log(`${count} pages and ${imageCount} images written to dist/.`);
      },
    },
  };
}

/** Returns the script's path from `dist`. */
async function writeBootScript(dist: string): Promise<string> {
  const script = readBootScript();
  const file = `assets/boot-${createHash('sha256').update(script).digest('hex').slice(0, 8)}.js`;
  await writeFile(join(dist, file), script);
  return file;
}

async function writeHtmlFiles(
  app: PrerenderModule,
  template: string,
  chunkGraph: ChunkGraph,
  { boot, styles }: PageFiles,
  dist: string,
): Promise<number> {
  const fonts = app.preloadedFonts.map((url) => `assets/${basename(url)}`);
  const site = process.env.FAULTLINE_URL?.replace(/\/*$/, '/');
  const getPageData = async (path: string): Promise<PageData> => {
    const { modules, ...rendered } = await app.renderPage(path);
    return {
      path,
      boot,
      ...rendered,
      ...chunkGraph.getPageChunks(modules),
      styles,
      fonts,
      site,
    };
  };
  const paths = await app.listPaths();
  for (const path of paths)
    await writeFileWithDirs(
      join(dist, path, 'index.html'),
      renderDocument(template, await getPageData(path)),
    );
  const notFound = await getPageData('404.html');
  await writeFile(join(dist, '404.html'), renderNotFoundDocument(template, notFound));
  return paths.length + 1;
}

/** Writes the images of link previews. */
async function writePreviews(app: PrerenderModule, styles: Styles, dist: string): Promise<number> {
  const previews = (await Promise.all(app.slugs.map(app.renderPreviews))).flat();
  for (const { file, svg } of previews) await writeFile(join(dist, file), await rasterizeSvg(svg, styles));
  return previews.length;
}

async function writeFileWithDirs(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
}

/** Finds the chunks that a page needs. */
class ChunkGraph {
  readonly #byFile: Map<string, Rolldown.OutputChunk>;
  readonly #entry: Rolldown.OutputChunk;

  constructor(chunks: Rolldown.OutputChunk[]) {
    this.#byFile = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
    const entry = chunks.find((chunk) => chunk.isEntry);
    if (entry === undefined) throw new Error('The bundle has no entry.');
    this.#entry = entry;
  }

  getPageChunks(modules: string[]): { entry: string; chunks: string[] } {
    const required = this.#withAllImports([this.#entry, ...modules.map((module) => this.#findChunk(module))]);
    return {
      entry: this.#entry.fileName,
      chunks: required.filter((chunk) => chunk !== this.#entry).map((chunk) => chunk.fileName),
    };
  }

  #findChunk(module: string): Rolldown.OutputChunk {
    const chunk = [...this.#byFile.values()].find(({ facadeModuleId }) =>
      normalizePath(facadeModuleId ?? '').endsWith(module),
    );
    if (chunk === undefined) throw new Error(`No chunk was built for ${module}.`);
    return chunk;
  }

  #withAllImports(chunks: Rolldown.OutputChunk[]): Rolldown.OutputChunk[] {
    return [...new Set(chunks.flatMap((chunk) => this.#withImports(chunk)))];
  }

  #withImports(chunk: Rolldown.OutputChunk, seen = new Set<Rolldown.OutputChunk>()): Rolldown.OutputChunk[] {
    if (seen.has(chunk)) return [];
    seen.add(chunk);
    for (const file of chunk.imports) {
      const next = this.#byFile.get(file);
      if (next) this.#withImports(next, seen);
    }
    // Dependencies first, so that they are requested first.
    return [...seen].reverse();
  }
}
