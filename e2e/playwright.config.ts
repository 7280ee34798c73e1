// Two real browsers against the build, served under a deep base path by a server that knows nothing of the app.
// Debian's Firefox is driven over WebDriver BiDi (channel moz-firefox), which ignores emulated colour scheme and
// motion: themes are switched by the page's own toggle.
import { defineConfig } from '@playwright/test';
import { findBrowser, withoutAddressBar } from './browsers.mjs';
import { defaultBase, defaultPort } from './serve.mjs';

const port = Number(process.env.FAULTLINE_PORT ?? defaultPort);
const baseURL = `http://127.0.0.1:${port}${defaultBase}`;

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

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../.cache/playwright',
  fullyParallel: true,
  workers: 2,
  // A second try, and the tally names whoever needed it: a slow machine is no reason to learn nothing else.
  retries: 1,
  forbidOnly: true,
  // Enough for a machine that is several times slower than usual; nothing here measures speed.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  use: {
    baseURL,
    actionTimeout: 20_000,
    screenshot: 'only-on-failure',
    viewport: { width: 1280, height: 800 },
  },
  webServer: {
    command: 'node serve.mjs',
    url: baseURL,
    env: { FAULTLINE_PORT: String(port) },
    reuseExistingServer: false,
    timeout: 30_000,
  },
  projects: [
    {
      name: 'chromium',
      use: {
        browserName: 'chromium',
        launchOptions: { args: quiet, ...(chromium ? { executablePath: chromium.path } : {}) },
      },
    },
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
