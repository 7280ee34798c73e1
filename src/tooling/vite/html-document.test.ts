import { describe, expect, it } from 'vitest';
import { type PageData, renderDocument, renderNotFoundDocument, renderShellDocument } from './html-document';

const template = `<head><!--policy--><!--page head--><!--boot-->
<link rel="icon" href="./icon.svg" /><script type="module" crossorigin src="./assets/a.js"></script>
<link rel="stylesheet" crossorigin href="./assets/a.css"></head><body><div id="root"><!--page--></div></body>`;

const page: PageData = {
  path: 'learn/neither/',
  html: '<main>$1 & words</main>',
  title: 'A "title" & more',
  description: 'D',
  entry: 'assets/a.js',
  boot: 'assets/boot.js',
  preview: { file: 'preview.png', alt: 'A stage' },
  chunks: ['assets/b.js'],
  styles: ['assets/a.css'],
  fonts: ['assets/f.woff2'],
};

describe('renderDocument', () => {
  const html = renderDocument(template, page);

  it('makes every URL relative to the base', () => {
    expect(html).toContain('href="../../icon.svg"');
    expect(html).toContain('<link rel="stylesheet" href="../../assets/a.css" />');
    expect(html).not.toContain('="./');
    expect(renderDocument(template, { ...page, path: '' })).toContain('href="./assets/a.css"');
  });

  it('loads only the boot script before the first paint, and inlines none', () => {
    expect(html.match(/<script.*?<\/script>/gs)).toEqual([
      expect.stringMatching(/^<script src="..\/..\/assets\/boot.js"[^>]*><\/script>$/),
    ]);
    expect(html).not.toContain('modulepreload');
    expect(html).toContain('data-entry="../../assets/a.js" data-chunks="../../assets/b.js"');
  });

  it('inserts the HTML unchanged and escapes the metadata', () => {
    expect(html).toContain('<div id="root" data-path="learn/neither/"><main>$1 & words</main></div>');
    expect(html).toContain('<title>A &quot;title&quot; &amp; more</title>');
  });

  it('makes preview URLs absolute only if the site URL is known', () => {
    expect(html).toContain('content="../../preview.png"');
    const withSite = renderDocument(template, { ...page, site: 'https://lab.example/x/' });
    expect(withSite).toContain('content="https://lab.example/x/preview.png"');
    expect(withSite).toContain('property="og:url" content="https://lab.example/x/learn/neither/"');
  });

  it('throws if the page would violate the CSP', () => {
    expect(() => renderDocument(template, { ...page, html: '<p style="color:red">' })).toThrow(
      /\/learn\/neither\/: .*inline style/,
    );
  });
});

it('404.html requests nothing before it has found the base', () => {
  const html = renderNotFoundDocument(template, page);
  expect(html).toContain('data-entry="assets/a.js" data-styles="assets/a.css"');
  expect(html.replace(/<noscript>.*<\/noscript>/, '')).not.toContain('rel="stylesheet"');
});

it('a shell finds its files from the base, and has no page content', () => {
  const html = renderShellDocument(template, page, '../../');
  expect(html).toContain('data-entry="../../assets/a.js"');
  expect(html).toContain('data-path="-/"');
  expect(html).not.toContain('words');
});

it('promises text without scripts only where the document has some', () => {
  expect(renderDocument(template, page)).toContain('You can read the text');
  for (const toBase of ['../../', null]) {
    const html = renderShellDocument(template, page, toBase);
    expect(html).toContain('shows nothing without JavaScript');
    expect(html).not.toMatch(/You can read the text|Opening/);
  }
});
