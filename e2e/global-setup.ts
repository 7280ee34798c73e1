import { fileURLToPath } from 'node:url';
import { serve } from '../src/tooling/scripts/serve.mjs';

/** Serves the build on a free port. Playwright's workers inherit its URL through the environment. */
export default async function startServer() {
  const server = await serve({ root: fileURLToPath(new URL('../dist/', import.meta.url)) });
  process.env.FAULTLINE_TEST_URL = server.url;
  return server.close;
}
