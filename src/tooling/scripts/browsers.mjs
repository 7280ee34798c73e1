// @ts-check
// Finds or installs the browsers for the end-to-end tests.
// It tries, in order: a path in the environment, a build that Playwright already downloaded, a system
// installation, a Playwright download, and apt (as root). A browser must print its version to count, which
// rules out snap stubs and builds with missing libraries.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {'chromium' | 'firefox' | 'webkit'} BrowserName */
/**
 * `bundled` is true for Playwright's own build. Any other Firefox is driven through WebDriver BiDi.
 * @typedef {{ path: string, bundled: boolean }} Browser
 */

const root = fileURLToPath(new URL('../../../', import.meta.url));
const programFiles = process.env.ProgramFiles ?? 'C:\\Program Files';
const programFilesX86 = process.env['ProgramFiles(x86)'] ?? 'C:\\Program Files (x86)';

const BROWSER_LOCATIONS = {
  chromium: {
    variables: ['FAULTLINE_CHROMIUM', 'CHROMIUM_PATH', 'CHROME_PATH'],
    commands: ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'microsoft-edge'],
    applications: [
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
      join(programFiles, 'Google\\Chrome\\Application\\chrome.exe'),
      join(programFilesX86, 'Google\\Chrome\\Application\\chrome.exe'),
      join(programFilesX86, 'Microsoft\\Edge\\Application\\msedge.exe'),
    ],
    packages: ['chromium'],
  },
  firefox: {
    variables: ['FAULTLINE_FIREFOX', 'FIREFOX_PATH'],
    commands: ['firefox', 'firefox-esr'],
    applications: [
      '/Applications/Firefox.app/Contents/MacOS/firefox',
      join(programFiles, 'Mozilla Firefox\\firefox.exe'),
      join(programFilesX86, 'Mozilla Firefox\\firefox.exe'),
    ],
    packages: ['firefox-esr', 'firefox'],
  },
  webkit: {
    variables: ['FAULTLINE_WEBKIT_DRIVER'],
    commands: ['WebKitWebDriver'],
    applications: [],
    packages: ['webkit2gtk-driver xvfb xauth'],
  },
};

function isRunnable(/** @type {string} */ path) {
  if (!existsSync(path)) return false;
  // On Windows a browser opens a window instead of printing its version.
  if (process.platform === 'win32') return true;
  // WebKit's launchers have no portable version flag. The WebDriver server needs a virtual display.
  if (path.endsWith('WebKitWebDriver')) return !spawnSync('xvfb-run', ['--help']).error;
  if (path.endsWith('pw_run.sh')) return true;
  const result = spawnSync(path, ['--version'], { timeout: 30_000, encoding: 'utf8' });
  return result.status === 0 && /\d+\.\d+/.test(result.stdout);
}

async function getBundledPath(/** @type {BrowserName} */ name) {
  try {
    const { chromium, firefox, webkit } = await import('@playwright/test');
    return { chromium, firefox, webkit }[name].executablePath();
  } catch {
    return '';
  }
}

/**
 * @param {BrowserName} name
 * @returns {Promise<Browser | undefined>}
 */
export async function findBrowser(name) {
  const { variables, commands, applications } = BROWSER_LOCATIONS[name];
  const bundledPath = await getBundledPath(name);
  for (const variable of variables) {
    const path = process.env[variable];
    if (path && isRunnable(path)) return { path, bundled: path === bundledPath };
  }
  if (bundledPath && isRunnable(bundledPath)) return { path: bundledPath, bundled: true };
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  const candidates = [...commands.flatMap((command) => folders.map((folder) => join(folder, command)))];
  candidates.push(...applications, ...applications.map((path) => join(homedir(), path)));
  const path = candidates.find(isRunnable);
  return path ? { path, bundled: false } : undefined;
}

/**
 * Finds a browser, and installs it if necessary.
 * @param {BrowserName} name
 * @returns {Promise<Browser>}
 * @throws {Error} If it cannot be installed. Tests fail in that case; they are never skipped.
 */
export async function ensureBrowser(name) {
  const existing = await findBrowser(name);
  if (existing) return existing;

  if (process.stdout.isTTY) console.log(`${name} was not found. Downloading it with Playwright.`);
  // Without access to its server, Playwright prints a stack trace for each of five attempts.
  const download = spawnSync(
    process.execPath,
    [join(root, 'node_modules/@playwright/test/cli.js'), 'install', name],
    {
      cwd: root,
      encoding: 'utf8',
    },
  );
  const downloaded = await findBrowser(name);
  if (downloaded) return downloaded;

  const cause = /Error: (.*)/.exec(download.stderr + download.stdout)?.[1] ?? 'it does not start';
  const failure = `Playwright's download gave no working ${name} (${cause}).`;
  const isRoot = process.getuid?.() === 0;
  if (isRoot && spawnSync('apt-get', ['--version']).status === 0) {
    console.log(`${failure} Installing it with apt.`);
    const environment = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
    const apt = (/** @type {string[]} */ ...args) =>
      spawnSync('apt-get', args, { stdio: ['ignore', 'ignore', 'inherit'], env: environment }).status === 0;
    apt('update');
    for (const aptPackage of BROWSER_LOCATIONS[name].packages) {
      if (!apt('install', '--yes', '--no-install-recommends', ...aptPackage.split(' '))) continue;
      const installed = await findBrowser(name);
      if (installed) return installed;
    }
  }
  throw new Error(
    `The end-to-end tests need ${name}, but no working installation was found. ${failure} ` +
      `Install it${name === 'webkit' ? ' (on Linux: WebKitWebDriver and xvfb-run)' : ''}, or put its path in ${BROWSER_LOCATIONS[name].variables[0]}, and run the same command again.`,
  );
}

/**
 * Stops Chromium from loading two internal pages for the address bar of each window, since every test opens
 * one, and from starting a spare renderer. This flag replaces Playwright's list of disabled features, so it
 * repeats those that could affect a test.
 */
export const DISABLE_FEATURES_FLAG = `--disable-features=${[
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AimEnabled',
  'LensOverlay',
  'MediaRouter',
  'Translate',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
]}`;
