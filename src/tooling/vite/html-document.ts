/** Builds the HTML document for a prerendered page: metadata, CSP, boot scripts and relative URLs. */
import { readFileSync } from 'node:fs';
import { createPolicy, findCspViolation } from './csp';

export interface PageParts {
  /** The path relative to the base, such as 'learn/neither/'. */
  path: string;
  html: string;
  title: string;
  description: string;
  /** The entry chunk. This and the following paths are relative to `dist`. */
  entry: string;
  chunks: string[];
  styles: string[];
  fonts: string[];
  /** The public URL, with a trailing slash. Link previews need it to find the image. */
  site?: string | undefined;
}

/** Reads a script for inlining, without its line comments and indentation. */
function readInlineScript(file: URL): string {
  return readFileSync(file, 'utf8')
    .replace(/^\s*\/\/.*$/gm, '')
    .replace(/\n\s*/g, '\n')
    .trim();
}

/** Returns the inline script that runs first on every page. */
export function readBootScript(): string {
  return ['boot', 'queue-early-input', 'record-mutations']
    .map((name) => readInlineScript(new URL(`../../app/boot/${name}.js`, import.meta.url)))
    .join('\n');
}

/**
 * Returns the full HTML of a page.
 * @throws If the page would violate the CSP.
 */
export function renderDocument(template: string, parts: PageParts): string {
  const toBase = '../'.repeat(parts.path.split('/').length - 1) || './';
  const boot = readBootScript();
  const attributes = `data-entry="${toBase}${parts.entry}" data-chunks="${parts.chunks.map((file) => toBase + file).join(' ')}"`;
  return fillTemplate(
    template,
    parts,
    toBase,
    [boot],
    [
      `<script ${attributes}>${boot}</script>`,
      ...parts.styles.map((file) => `<link rel="stylesheet" href="${toBase}${file}" />`),
      ...parts.fonts.map(
        (file) => `<link rel="preload" href="${toBase}${file}" as="font" type="font/woff2" crossorigin />`,
      ),
    ],
  );
}

/** Returns 404.html. It can be served at any depth, so a script finds the base before requesting anything. */
export function renderNotFoundDocument(template: string, parts: PageParts): string {
  const [boot, findBase] = [
    readBootScript(),
    readInlineScript(new URL('../../app/boot/find-base.js', import.meta.url)),
  ];
  return fillTemplate(
    template,
    parts,
    './',
    [boot, findBase],
    [
      `<script>${boot}</script>`,
      `<script data-entry="${parts.entry}" data-styles="${parts.styles.join(' ')}">${findBase}</script>`,
      `<noscript>${parts.styles.map((file) => `<link rel="stylesheet" href="./${file}" />`).join('')}</noscript>`,
      `<meta name="robots" content="noindex" />`,
    ],
  );
}

/**
 * Returns shell.html, the service worker's offline fallback for lesson and embed pages. It is empty, and the
 * client renders the page that the URL names.
 */
export function renderShellDocument(template: string, parts: PageParts): string {
  const html = '<p class="text">Opening the page…</p>';
  return renderDocument(template, { ...parts, path: '-/-/', title: 'Faultline', html });
}

function fillTemplate(
  template: string,
  parts: PageParts,
  toBase: string,
  scripts: string[],
  boot: string[],
): string {
  const problem = findCspViolation(parts.html);
  if (problem) throw new Error(`/${parts.path}: ${problem}`);
  const document = stripBundlerTags(template)
    .replaceAll(/(href|src)="\.\//g, `$1="${toBase}`)
    .replace('<div id="root">', `<div id="root" data-path="${escapeHtml(parts.path)}">`);
  return Object.entries({
    policy: `<meta http-equiv="Content-Security-Policy" content="${createPolicy(scripts)}" />`,
    'page head': renderHeadTags(parts, toBase).join('\n    '),
    boot: boot.join('\n    '),
    page: parts.html,
  }).reduce((text, [placeholder, content]) => text.replace(`<!--${placeholder}-->`, () => content), document);
}

function renderHeadTags({ title, description, path, site }: PageParts, toBase: string): string[] {
  const preview = site === undefined ? `${toBase}preview.png` : `${site}preview.png`;
  const property = (name: string, value: string) =>
    `<meta property="${name}" content="${escapeHtml(value)}" />`;
  return [
    `<title>${escapeHtml(title)}</title>`,
    `<meta name="description" content="${escapeHtml(description)}" />`,
    property('og:site_name', 'Faultline'),
    property('og:type', path.startsWith('learn/') ? 'article' : 'website'),
    property('og:title', title),
    property('og:description', description),
    property('og:image', preview),
    property('og:image:width', '1200'),
    property('og:image:height', '630'),
    property(
      'og:image:alt',
      'A network of three nodes above a timeline of its messages: the reply to A was lost at a cut link.',
    ),
    ...(site === undefined ? [] : [property('og:url', site + path)]),
    '<meta name="twitter:card" content="summary_large_image" />',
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
