import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { serve } from './serve.mjs';
import { createTemporaryProject } from './temporary-project.fixture';

/** Returns a function that requests a path, and resolves to the status with the redirect's target or the body. */
async function startSite(isSinglePage: boolean) {
  const project = createTemporaryProject({
    'site/index.html': 'home',
    'site/lab/index.html': 'lab',
    'site/assets/a.js': 'script',
    'site-secret.txt': 'secret',
  });
  const server = await serve({ root: join(project, 'site'), base: '/base/', isSinglePage });
  onTestFinished(server.close);
  return async (path: string) => {
    const response = await fetch(new URL(server.url).origin + path, { redirect: 'manual' });
    return `${response.status} ${response.headers.get('location') ?? (await response.text())}`;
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
  ['/base/learn/cap/', '200 home'],
  ['/base/learn/cap', '200 home'],
  ['/base/learn/cap/index.html', '200 home'],
  ['/base/assets/a.js', '200 script'],
  ['/base/assets/b.js', '404'],
  ['/sw.js', '404'],
])('a single page answers %s with %s', async (path, expected) => {
  expect(await (await startSite(true))(path)).toContain(expected);
});
