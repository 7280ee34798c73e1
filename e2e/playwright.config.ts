// Tests run against the build, served under a deep base path by a plain static server. Debian's Firefox is
// driven over WebDriver BiDi, which ignores emulated colour scheme and motion, so tests use the page's own
// theme switch.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { DISABLE_FEATURES_FLAG, findBrowser } from '../src/tooling/scripts/browsers.mjs';

const [chromium, firefox] = await Promise.all([findBrowser('chromium'), findBrowser('firefox')]);

/** Flags for running in a container, with no network traffic except to the test server. */
const chromiumArgs = [
  DISABLE_FEATURES_FLAG,
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1 , EXCLUDE localhost',
];

const useChromium = {
  browserName: 'chromium',
  launchOptions: { args: chromiumArgs, ...(chromium ? { executablePath: chromium.path } : {}) },
} as const;

export default defineConfig({
  // Each side tool has an `e2e` folder of its own.
  testDir: '..',
  testMatch: '**/e2e/*.spec.ts',
  respectGitIgnore: true,
  outputDir: '../.cache/playwright',
  fullyParallel: true,
  workers: Math.max(2, Math.floor(availableParallelism() / 2)),
  // One retry for slow machines. The summary lists the tests that needed it.
  retries: 1,
  forbidOnly: true,
  // Generous, because no test measures speed.
  timeout: 600_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: process.env.FAULTLINE_TEST_URL,
    actionTimeout: 60_000,
    screenshot: 'only-on-failure',
    viewport: { width: 1280, height: 800 },
  },
  globalSetup: './global-setup.ts',
  projects: [
    // Loading the other files would take as long as this test.
    { name: 'smoke', testMatch: '**/e2e/smoke.spec.ts', grep: /@smoke/, use: useChromium },
    { name: 'slow-chromium', grep: /@slow/, use: useChromium },
    { name: 'size', grep: /@size/, use: useChromium },
    { name: 'chromium', grepInvert: /@smoke|@slow|@size|@webkit/, use: useChromium },
    { name: 'webkit', grep: /@webkit/, workers: 1 },
    {
      name: 'firefox',
      // Firefox runs only tests of what differs between browsers: layout, input, storage, printing and
      // offline use.
      grep: /@firefox/,
      use: {
        browserName: 'firefox',
        ...(firefox && !firefox.bundled
          ? { channel: 'moz-firefox', launchOptions: { executablePath: firefox.path } }
          : {}),
      },
    },
  ],
});
