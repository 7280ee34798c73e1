// Reads the built pages, without a browser.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { decodeLink } from '../src/engine/share-links/codec';

const DIST = new URL('../dist/', import.meta.url);

const readAttributes = (html: string, name: string) =>
  [...html.matchAll(new RegExp(`\\s${name}="([^"]*)"`, 'g'))].map(([, value = '']) =>
    value.replaceAll('&amp;', '&'),
  );

function isLive({ pathname, hash }: URL): boolean {
  const file = new URL(pathname.replace(/\/$/, '/index.html'), DIST);
  if (!file.href.startsWith(DIST.href) || !existsSync(file)) return false;
  if (hash === '') return true;
  if (pathname.endsWith('/lab/') && hash.includes('=')) {
    const scenario = /^#scenario=(.+)/.exec(hash)?.[1] ?? decodeLink(hash).payload?.scenario;
    // Every scenario that the Lab can open has a page for embedding.
    return existsSync(new URL(`embed/${scenario}/index.html`, DIST));
  }
  if (
    pathname.endsWith('/playground/') &&
    existsSync(new URL(`../lessons/${hash.slice(1)}/playground.ts`, DIST))
  )
    return true;
  return readFileSync(file, 'utf8').includes(` id="${decodeURIComponent(hash.slice(1))}"`);
}

test('every internal link leads to a page, and to an element or scenario of it', { tag: '@slow' }, () => {
  const pages = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('index.html'),
  );
  const pageByLink = new Map<string, string>();
  for (const page of pages) {
    const file = new URL(page, DIST);
    for (const href of readAttributes(readFileSync(file, 'utf8'), 'href')) {
      const url = new URL(href, new URL('.', file));
      if (url.protocol === 'file:') pageByLink.set(url.href, page);
    }
  }
  expect(pageByLink.has(`${DIST}lab/#scenario=raft-5`)).toBe(true);
  expect([...pageByLink].filter(([link]) => !isLive(new URL(link)))).toEqual([]);
});

test('detects a missing page, element and scenario', { tag: '@slow' }, () => {
  const links = [
    'missing/',
    '../',
    'glossary/#missing',
    'lab/#scenario=missing',
    'lab/#s=v2.x',
    'playground/#isolation',
  ];
  expect(links.filter((link) => isLive(new URL(link, DIST)))).toEqual([]);
});
