// Measures a first visit to the built site on a slow phone: when scripts start, the Largest Contentful Paint (LCP) with
// and without scripts, and layout shifts. Run `npm run build` first.
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { median, type ReportRow } from './measure';

const LESSON = 'learn/neither/';
const ROUNDS = 3;
const MAX_LCP_RATIO = 1.3;
/** The limit of a good Cumulative Layout Shift. We add up all shifts, which is stricter. */
const MAX_LAYOUT_SHIFT = 0.1;
/** 150 ms per request, and 1.6 Mbit/s. */
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 90_000 };
const CPU_SLOWDOWN = 4;

interface Visit {
  readonly lcpMs: number;
  /**
   * From the first paint to the first request for the app's scripts, or NaN without scripts. The boot script, which
   * sets the theme and requests them, must run before that paint. Its cost is part of the LCP.
   */
  readonly scriptDelayMs: number;
  readonly layoutShift: number;
}

/** Copies the build and removes the scripts from one page. */
async function copyWithoutScripts(dist: string): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), 'faultline-bench-'));
  await cp(dist, outDir, { recursive: true });
  const file = join(outDir, LESSON, 'index.html');
  const html = await readFile(file, 'utf8');
  const strippedHtml = html.replaceAll(/<script\b[^>]*>[\s\S]*?<\/script>/g, '');
  if (strippedHtml === html) throw new Error('The lesson page has no script to remove.');
  await writeFile(file, strippedHtml);
  return outDir;
}

/** Reads the page's performance entries. Runs in the page. */
function readVisit(): Visit {
  // Only an observer can read these two types.
  const readEntries = (type: string) => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type, buffered: true });
    return observer.takeRecords() as (PerformanceEntry & { value: number })[];
  };
  const firstScript = performance
    .getEntriesByType('resource')
    .find(({ name }) => /\/assets\/(?!boot-).*\.js$/.test(name));
  const [firstPaint] = performance.getEntriesByName('first-contentful-paint');
  return {
    lcpMs: readEntries('largest-contentful-paint').at(-1)?.startTime ?? Number.NaN,
    scriptDelayMs: (firstScript?.startTime ?? Number.NaN) - (firstPaint?.startTime ?? Number.NaN),
    layoutShift: readEntries('layout-shift').reduce((sum, { value }) => sum + value, 0),
  };
}

/** Opens `url` with an empty cache, and waits until the page is complete. */
async function measureVisit(browser: Browser, url: string, hasScripts = true): Promise<Visit> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 664 },
    isMobile: true,
    serviceWorkers: 'block',
  });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', SLOW_NETWORK);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  await page.goto(url);
  if (hasScripts) await page.waitForSelector('html[data-hydrated]', { state: 'attached', timeout: 120_000 });
  await page.waitForLoadState('networkidle');
  // On a slow CPU, the paint can be reported after the network has gone quiet.
  await page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        new PerformanceObserver(() => resolve()).observe({
          type: 'largest-contentful-paint',
          buffered: true,
        });
      }),
  );
  const visit = await page.evaluate(readVisit);
  await context.close();
  return visit;
}

function createShiftRow(page: string, visits: readonly Visit[]): ReportRow {
  const shift = median(visits.map(({ layoutShift }) => layoutShift));
  return {
    label: `layout shift, ${page}`,
    measured: shift.toFixed(3),
    goal: `at most ${MAX_LAYOUT_SHIFT}`,
    isMet: shift <= MAX_LAYOUT_SHIFT,
  };
}

export async function run(): Promise<ReportRow[]> {
  const dist = fileURLToPath(new URL('../../../dist/', import.meta.url));
  const scriptlessDir = await copyWithoutScripts(dist);
  const site = await serve({ root: dist });
  const scriptlessSite = await serve({ root: scriptlessDir });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const home: Visit[] = [];
    const lesson: Visit[] = [];
    const scriptless: Visit[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      home.push(await measureVisit(browser, site.url));
      lesson.push(await measureVisit(browser, site.url + LESSON));
      scriptless.push(await measureVisit(browser, scriptlessSite.url + LESSON, false));
    }
    const delayMs = median(lesson.map(({ scriptDelayMs }) => scriptDelayMs));
    const lessonLcpMs = median(lesson.map(({ lcpMs }) => lcpMs));
    const scriptlessLcpMs = median(scriptless.map(({ lcpMs }) => lcpMs));
    const lcpRatio = lessonLcpMs / scriptlessLcpMs;
    return [
      {
        label: 'first script request, apart from the boot script',
        measured: `${delayMs.toFixed(0)} ms after the first text was painted`,
        goal: 'after',
        isMet: delayMs >= 0,
      },
      {
        label: 'LCP on a slow phone',
        measured: `${lessonLcpMs.toFixed(0)} ms, ${lcpRatio.toFixed(2)} times the ${scriptlessLcpMs.toFixed(0)} ms without scripts`,
        goal: `at most ${MAX_LCP_RATIO} times`,
        isMet: lcpRatio <= MAX_LCP_RATIO,
      },
      createShiftRow('home', home),
      createShiftRow('lesson', lesson),
    ];
  } finally {
    await Promise.all([browser.close(), site.close(), scriptlessSite.close()]);
    await rm(scriptlessDir, { recursive: true });
  }
}
