// Two real browsers against the build, served under a deep base path by a server that knows nothing of the app.
// Debian's Firefox is driven over WebDriver BiDi (channel moz-firefox), which ignores emulated colour scheme and
// motion: themes are switched by the page's own toggle.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findBrowser, withoutAddressBar } from '../src/tooling/scripts/browsers.mjs';

const [chromium, firefox] = await Promise.all([findBrowser('chromium'), findBrowser('firefox')]);

/** A browser that runs as root in a container, and asks nobody but the server under test for anything. */
const quiet = [
  withoutAddressBar,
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
  launchOptions: { args: quiet, ...(chromium ? { executablePath: chromium.path } : {}) },
} as const;

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../.cache/playwright',
  fullyParallel: true,
  workers: Math.max(2, Math.floor(availableParallelism() / 2)),
  // A second try, and the tally names whoever needed it: a slow machine is no reason to learn nothing else.
  retries: 1,
  forbidOnly: true,
  // Enough for a machine that is several times slower than usual; nothing here measures speed.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  use: {
    baseURL: process.env.FAULTLINE_TEST_URL,
    actionTimeout: 20_000,
    screenshot: 'only-on-failure',
    viewport: { width: 1280, height: 800 },
  },
  globalSetup: './global-setup.ts',
  projects: [
    { name: 'smoke', grep: /@smoke/, use: useChromium },
    { name: 'size', grep: /@size/, use: useChromium },
    { name: 'chromium', grepInvert: /@smoke|@size|@webkit/, use: useChromium },
    { name: 'webkit', grep: /@webkit/, workers: 1 },
    {
      name: 'firefox',
      // Browsers differ in how they lay out, take a press, store, print and work offline, and a whole visit is made in
      // both. What is the app's own doing is asked of one: a second answer would be the same, and takes a third of the time.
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
