import { fileURLToPath } from 'node:url';
import { serve } from '../../src/tooling/scripts/serve.mjs';
import { test } from './fixtures';

const dist = fileURLToPath(new URL('../../dist/', import.meta.url));

/** Returns a `test` whose server sends this policy with every file. A route would miss the workers' scripts. */
export const withPolicy = (policy: string) =>
  test.extend({
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
    baseURL: async ({}, use) => {
      const server = await serve({ root: dist, headers: { 'content-security-policy': policy } });
      await use(server.url);
      await server.close();
    },
  });
