/** Builds the HTML document for a prerendered page: metadata, CSP, boot scripts and relative URLs. */
import { readFileSync } from 'node:fs';
import { createPolicy, findCspViolation } from './csp.ts';

/** The files that a page loads. Their paths are relative to the base. */
export interface PageFiles {
  /** The entry chunk. */
  entry: string;
  /** The file with the text of `readBootScript`. */
  boot: string;
  chunks: string[];
  styles: string[];
  fonts: string[];
}

export interface PageData extends PageFiles {
  /** The path relative to the base, such as 'learn/neither/'. */
  path: string;
  html: string;
  title: string;
  description: string;
  preview: { file: string; alt: string } | null;
  /** The public URL, with a trailing slash. Link previews need it to find the image. */
  site?: string | undefined;
}

/** The path of a document that has no page of its own. */
const SHELL_PATH = '-/';

/** Hidden by `page.css` once the boot script has run. */
function renderNoScriptsMessage({ path }: PageData): string {
  const consequence =
    path === SHELL_PATH
      ? 'This copy of the course shows nothing without JavaScript.'
      : 'You can read the text, but figures, puzzles, quizzes and the search need JavaScript.';
  return `<aside id="no-scripts" aria-label="Scripts">This page’s scripts are switched off or didn’t load. ${consequence} Allow it, and reload the page.</aside>`;
}

/** Reads a script without its line comments and indentation. */
function readScript(file: URL): string {
  return readFileSync(file, 'utf8')
    .replace(/^\s*\/\/.*$/gm, '')
    .replace(/\n\s*/g, '\n')
    .trim();
}

/** Returns the script that runs first on every page. */
export function readBootScript(): string {
  return [
    'boot',
    'replace-dark-reader',
    'show-load-failure',
    'queue-early-input',
    'record-mutations',
    'shuffle-seed',
  ]
    .map((name) => readScript(new URL(`../../web/app/boot/${name}.js`, import.meta.url)))
    .join('\n');
}

/**
 * Returns the full HTML of a page. It has no inline script, so it also runs under a host's `script-src 'self'`.
 * @param toBase Leads from the page's address to the base. By default it is relative, and so works on any host.
 * @throws If the page would violate the CSP.
 */
export function renderDocument(
  template: string,
  page: PageData,
  toBase = '../'.repeat(page.path.split('/').length - 1) || './',
): string {
  const attributes = `data-entry="${toBase}${page.entry}" data-chunks="${page.chunks.map((file) => toBase + file).join(' ')}"`;
  return fillTemplate(
    template.replace('<body>', `<body>${renderNoScriptsMessage(page)}`),
    page,
    toBase,
    [],
    [
      ...page.styles.map((file) => `<link rel="stylesheet" href="${toBase}${file}" />`),
      ...page.fonts.map(
        (file) => `<link rel="preload" href="${toBase}${file}" as="font" type="font/woff2" crossorigin />`,
      ),
      // Last, or Chromium requests the style sheet only after this script has arrived.
      `<script src="${toBase}${page.boot}" ${attributes}></script>`,
    ],
  );
}

/** Returns 404.html. It can be served at any depth, so an inline script finds the base before requesting anything. */
export function renderNotFoundDocument(template: string, page: PageData): string {
  const [boot, findBaseScript] = [
    readBootScript(),
    readScript(new URL('../../web/app/boot/find-base.js', import.meta.url)),
  ];
  return fillTemplate(
    template,
    page,
    './',
    [boot, findBaseScript],
    [
      `<script>${boot}</script>`,
      `<script data-entry="${page.entry}" data-styles="${page.styles.join(' ')}">${findBaseScript}</script>`,
      `<noscript>${page.styles.map((file) => `<link rel="stylesheet" href="./${file}" />`).join('')}</noscript>`,
      `<meta name="robots" content="noindex" />`,
    ],
  );
}

/**
 * Returns a shell: an empty document, in which the client renders the page that the URL names. The service worker
 * serves one for the pages that it doesn't keep, and `npm start` for every page.
 * @param toBase Leads from the addresses of those pages to the base, such as `../../`. Null stands for any depth.
 */
export function renderShellDocument(template: string, files: PageFiles, toBase: string | null): string {
  // `page.css` gives it its words, for as long as they are true.
  const html = '<p id="opening" class="text"></p>';
  const page = { ...files, path: SHELL_PATH, title: 'Faultline', description: '', preview: null, html };
  if (toBase !== null) return renderDocument(template, page, toBase);
  return renderNotFoundDocument(template.replace('<body>', `<body>${renderNoScriptsMessage(page)}`), page);
}

function fillTemplate(
  template: string,
  page: PageData,
  toBase: string,
  scripts: string[],
  bootTags: string[],
): string {
  const violation = findCspViolation(page.html);
  if (violation) throw new Error(`/${page.path}: ${violation}`);
  const html = stripBundlerTags(template)
    .replaceAll(/(href|src)="\.\//g, `$1="${toBase}`)
    .replace('<div id="root">', `<div id="root" data-path="${escapeHtml(page.path)}">`);
  return Object.entries({
    policy: `<meta http-equiv="Content-Security-Policy" content="${createPolicy(scripts)}" />`,
    'page head': renderHeadTags(page, toBase).join('\n    '),
    boot: bootTags.join('\n    '),
    page: page.html,
  }).reduce((text, [placeholder, content]) => text.replace(`<!--${placeholder}-->`, () => content), html);
}

function renderHeadTags({ title, description, path, site, preview }: PageData, toBase: string): string[] {
  const renderMetaProperty = (name: string, value: string) =>
    `<meta property="${name}" content="${escapeHtml(value)}" />`;
  const imageTags = preview && [
    renderMetaProperty('og:image', (site ?? toBase) + preview.file),
    renderMetaProperty('og:image:width', '1200'),
    renderMetaProperty('og:image:height', '630'),
    renderMetaProperty('og:image:alt', preview.alt),
  ];
  return [
    `<title>${escapeHtml(title)}</title>`,
    `<meta name="description" content="${escapeHtml(description)}" />`,
    renderMetaProperty('og:site_name', 'Faultline'),
    renderMetaProperty('og:type', path.startsWith('learn/') ? 'article' : 'website'),
    renderMetaProperty('og:title', title),
    renderMetaProperty('og:description', description),
    ...(imageTags ?? []),
    ...(site === undefined ? [] : [renderMetaProperty('og:url', site + path)]),
    `<meta name="twitter:card" content="${preview ? 'summary_large_image' : 'summary'}" />`,
  ];
}

/** Removes the bundler's script and style tags, which ours replace. */
function stripBundlerTags(template: string): string {
  return template
    .replaceAll(/\s*<script type="module"[^>]*><\/script>/g, '')
    .replaceAll(/\s*<link rel="(modulepreload|stylesheet)"[^>]*>/g, '');
}

function escapeHtml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
