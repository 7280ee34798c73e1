// Measures every playground on the built page, and its memory and curves without one. Run `npm run build` first.
// `FAULTLINE_BENCH_BASELINE` names the `dist` folder of 5.0, whose single stage is the measure of a frame.
import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { range } from 'd3-array';
import { measureFreeCurve } from '#/course/playground/free-curve';
import { type Playground, startSession } from '#/course/playground/playground';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import type { ReportRow } from './measure';

declare global {
  interface Window {
    playgroundProbes: {
      drag(firstFrame: number, count: number): Promise<void>;
      release(): Promise<void>;
      countFramesToCrash(): Promise<number>;
      countFramesToMarker(): Promise<number>;
    };
  }
}

const DEVICES = [
  { name: 'laptop', viewport: { width: 1280, height: 800 }, goal: 1 },
  { name: 'phone', viewport: { width: 390, height: 664 }, goal: 0.8 },
];
/** A busy machine inflates even CPU time, so the pages take turns after this many frames. */
const BLOCK_FRAMES = 10;
/** The first block only warms up. */
const BLOCK_COUNT = 5;
const MAX_ROUGH_MS = 300;
/** A rough curve has at least this many points. */
const ROUGH_POINTS = 4;

const lessons = new URL('../../../lessons/', import.meta.url);
const getPath = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));

interface Site {
  readonly url: string;
  readonly page: Page;
  readonly devTools: CDPSession;
}

async function openSite(browser: Browser, url: string): Promise<Site> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.addInitScript({ path: getPath('./playground-probes.js') });
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { url, page, devTools };
}

async function openPlayground({ url, page }: Site, slug: string, settings: string): Promise<void> {
  await page.goto(`${url}playground/?playground=${settings}#${slug}`);
  await page.waitForSelector('[data-part=stage] canvas', { state: 'attached' });
}

async function readCpuMs({ devTools }: Site): Promise<number> {
  const { metrics } = await devTools.send('Performance.getMetrics');
  return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
}

/** Returns each site's main-thread CPU time per dragged frame. */
async function measureDrag(sites: readonly Site[]): Promise<number[]> {
  const totals = sites.map(() => 0);
  for (const block of range(BLOCK_COUNT))
    for (const [index, site] of sites.entries()) {
      const startMs = await readCpuMs(site);
      await site.page.evaluate(([first, count]) => window.playgroundProbes.drag(first, count), [
        block * BLOCK_FRAMES,
        BLOCK_FRAMES,
      ] as const);
      if (block > 0) totals[index] = (totals[index] as number) + (await readCpuMs(site)) - startMs;
    }
  return totals.map((ms) => ms / ((BLOCK_COUNT - 1) * BLOCK_FRAMES));
}

const reportFrames = (label: string, frames: number): ReportRow => ({
  label,
  measured: `${frames} frames`,
  goal: '1',
  isMet: frames <= 1,
});

async function* measurePages(sites: readonly [Site, ...Site[]], slug: string, { rows, steps }: Playground) {
  const [own] = sites;
  await Promise.all(sites.map((site) => openPlayground(site, slug, `row:${rows[0]?.id}`)));
  for (const { name, viewport, goal } of DEVICES) {
    await Promise.all(sites.map(({ page }) => page.setViewportSize(viewport)));
    const [ms = 0, baselineMs] = await measureDrag(sites);
    const label = `${slug}: CPU per dragged frame on a ${name}`;
    if (baselineMs === undefined) yield { label, measured: `${ms.toFixed(1)} ms` };
    else {
      const measured = `${(ms / baselineMs).toFixed(2)} times 5.0 (${ms.toFixed(1)} ms)`;
      yield { label, measured, goal: `at most ${goal}`, isMet: ms / baselineMs <= goal };
    }
  }
  await own.page.evaluate(() => window.playgroundProbes.release());
  yield reportFrames(
    `${slug}: from a crash to the stage`,
    await own.page.evaluate(() => window.playgroundProbes.countFramesToCrash()),
  );
  const index = steps.findIndex(({ curve }) => curve);
  if (index < 0) return;
  await openPlayground(own, slug, `step:${index + 1}`);
  yield reportFrames(
    `${slug}: from a slider to the number and the marker`,
    await own.page.evaluate(() => window.playgroundProbes.countFramesToMarker()),
  );
}

function measureRoughCurve(slug: string, playground: Playground): ReportRow {
  const request = { slider: playground.sliders[0] as string, settings: startSession(playground).settings };
  const start = process.cpuUsage();
  for (const { points } of measureFreeCurve(playground, request)) if (points.length >= ROUGH_POINTS) break;
  const ms = Math.round(process.cpuUsage(start).user / 1000);
  return {
    label: `${slug}: CPU for a rough curve`,
    measured: `${ms} ms`,
    goal: `at most ${MAX_ROUGH_MS} ms`,
    isMet: ms <= MAX_ROUGH_MS,
  };
}

export async function* run(): AsyncIterable<ReportRow> {
  const getUrl = (slug: string) => new URL(`${slug}/playground.ts`, lessons);
  const chosen = process.env.FAULTLINE_BENCH_LESSONS?.split(',') ?? readdirSync(lessons);
  const slugs = chosen.filter((slug) => !slug.includes('.') && existsSync(getUrl(slug)));
  const memory = promisify(execFile)(process.execPath, [
    ...process.execArgv,
    getPath('./playground-memory.ts'),
    ...slugs,
  ]);
  const roots = [getPath('../../../dist/'), process.env.FAULTLINE_BENCH_BASELINE ?? []].flat();
  const servers = await Promise.all(roots.map((root) => serve({ root, port: 0 })));
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const sites = (await Promise.all(servers.map(({ url }) => openSite(browser, url)))) as [Site, ...Site[]];
    for (const slug of slugs) {
      const playground: Playground = (await import(getUrl(slug).href)).default;
      yield* measurePages(sites, slug, playground);
      yield measureRoughCurve(slug, playground);
    }
  } finally {
    await browser.close();
    await Promise.all(servers.map((server) => server.close()));
  }
  for (const line of (await memory).stdout.trim().split('\n')) yield JSON.parse(line);
}
