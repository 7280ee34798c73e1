import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PROXY_PREFIX, startProxy } from './proxy.fixture';
import { serve } from './serve.mjs';
import { createTemporaryProject } from './temporary-project.fixture';

async function startServer(isSinglePage: boolean, prefix = '') {
  const project = createTemporaryProject({
    'site/index.html': 'home',
    'site/top-shell.html': 'one deep',
    'site/shell.html': 'two deep',
    'site/404.html': 'any depth',
    'site/lab/index.html': 'lab',
    'site/assets/a.js': 'script',
    'site-secret.txt': 'secret',
  });
  const server = await serve({ root: join(project, 'site'), base: '/base/', isSinglePage, prefix });
  onTestFinished(server.close);
  return server;
}

/** Returns a function that requests a path, and resolves to the status with the redirect's target or the body. */
async function startSite(isSinglePage: boolean) {
  const { origin } = new URL((await startServer(isSinglePage)).url);
  return async (path: string) => {
    const response = await fetch(origin + path, { redirect: 'manual' });
    const location = response.headers.get('location');
    const target = location && new URL(location, origin + path).href.replace(origin, '');
    return `${response.status} ${target ?? (await response.text())}`;
  };
}

it.each([
  ['/base/', '200 home'],
  ['/base/lab/', '200 lab'],
  ['/base/lab?a=1', '302 /base/lab/?a=1'],
  ['/base/learn/cap/', '404'],
  ['/lab/', '404'],
  ['/base/..%2Fsite-secret.txt', '404'],
  ['/base/%', '400'],
])('a static host answers %s with %s', async (path, expected) => {
  expect(await (await startSite(false))(path)).toContain(expected);
});

it.each([
  ['/', '302 /base/'],
  ['/base', '302 /base/'],
  ['/learn/cap/?a=1', '302 /base/learn/cap/?a=1'],
  ['//other.example/', '302 /base//other.example/'],
  ['/base/', '200 home'],
  ['/base/learn/cap/', '200 two deep'],
  ['/base/learn/cap', '200 one deep'],
  ['/base/learn/cap.', '200 one deep'],
  ['/base/learn/cap.html', '200 one deep'],
  ['/base/learn/cap/index.html', '200 two deep'],
  ['/base/a/b/c/', '200 any depth'],
  ['/base/shell.html', '200 two deep'],
  ['/base/assets/a.js', '200 script'],
  ['/base/assets/b.js', '404'],
  ['/sw.js', '404'],
])('a single page answers %s with %s', async (path, expected) => {
  expect(await (await startSite(true))(path)).toContain(expected);
});

it.each([
  ['removes its prefix', true, ''],
  ['removes its prefix, although the server expects it', true, PROXY_PREFIX],
  ['keeps its prefix', false, PROXY_PREFIX],
])('a single page stays behind a proxy that %s', async (_, stripsPrefix, prefix) => {
  const proxy = await startProxy((await startServer(true, prefix)).url, stripsPrefix);
  onTestFinished(proxy.close);
  async function follow(path: string): Promise<string> {
    const response = await fetch(proxy.url + path);
    return `${response.url.replace(proxy.url, '')} ${await response.text()}`;
  }
  expect(await Promise.all(['', 'base', 'learn/cap/?a=1', 'base/assets/a.js'].map(follow))).toEqual([
    'base/ home',
    'base/ home',
    'base/learn/cap/?a=1 two deep',
    'base/assets/a.js script',
  ]);
});
