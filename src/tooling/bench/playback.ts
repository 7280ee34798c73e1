// Measures real-time playback of 2,000 calls per second over four tiers, with charts: late frames, memory and
// long seeks.
import { rm } from 'node:fs/promises';
import { type Browser, chromium, type Page } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { buildPage } from './build-page';
import { type Frames, sampleFrames, watchFrames } from './frames';
import { median, quantile, type Row } from './measure';

const SAMPLE_MS = 10_000;
const LATE_MS = 25;
const goals = { p95Ms: 20, late: 0.05, megabytes: 128 };
/** Start times in seconds: before the database slows down, and at the peak of the overload. */
const STARTS = [0, 8] as const;

interface Sample {
  readonly frames: Frames;
  /** The simulated seconds that passed. */
  readonly seconds: number;
  readonly events: number;
  /** The peak heap. `retainedMb` is the heap after garbage collection. */
  readonly peakMb: number;
  readonly retainedMb: number;
}

const formatMs = (time: number): string => `${time.toFixed(1)} ms`;
const p95 = ({ gaps }: Frames): number => quantile(gaps, 0.95);
const lateFraction = ({ gaps }: Frames): number => gaps.filter((gap) => gap > LATE_MS).length / gaps.length;
const formatTiming = (frames: Frames): string =>
  `p95 ${formatMs(p95(frames))}, ${(100 * lateFraction(frames)).toFixed(1)} % over ${LATE_MS} ms`;

async function openPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
  await watchFrames(page);
  await page.goto(url);
  await page.waitForFunction(() => 'playing' in window && !window.playing.isSeeking(), null, {
    timeout: 60_000,
  });
  await page.waitForTimeout(500);
  return page;
}

async function getHeapMb(page: Page, shouldCollect: boolean): Promise<number> {
  const session = await page.context().newCDPSession(page);
  if (shouldCollect) await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize / 1_000_000;
}

async function samplePage(browser: Browser, url: string): Promise<Sample> {
  const page = await openPage(browser, url);
  try {
    await page.evaluate(() => window.playing.play());
    await sampleFrames(page, 1_000);
    const at = () => page.evaluate(() => [window.playing.at(), window.playing.events()] as const);
    const [from, first] = await at();
    let [peakMb, isSampling] = [0, true];
    const sampling = (async () => {
      while (isSampling) {
        peakMb = Math.max(peakMb, await getHeapMb(page, false));
        await page.waitForTimeout(1_000);
      }
    })();
    const frames = await sampleFrames(page, SAMPLE_MS);
    isSampling = false;
    const [to, last] = await at();
    await sampling;
    await page.evaluate(() => window.playing.pause());
    return {
      frames,
      seconds: to - from,
      events: last - first,
      peakMb,
      retainedMb: await getHeapMb(page, true),
    };
  } finally {
    await page.close();
  }
}

/** Seeks to the end, then back and forth, and measures the duration and the longest frame. */
async function measureSeeks(browser: Browser, url: string): Promise<Row[]> {
  const page = await openPage(browser, url);
  try {
    const jump = async (seconds: number) => {
      const startMs = performance.now();
      await page.evaluate((to) => window.playing.seek(to), seconds);
      const gaps: number[] = [];
      do gaps.push(...(await sampleFrames(page, 300)).gaps);
      while (await page.evaluate(() => window.playing.isSeeking()));
      return { elapsedMs: performance.now() - startMs, worst: Math.max(...gaps), p95: quantile(gaps, 0.95) };
    };
    await page.evaluate(() => window.playing.requestAllFrames());
    const seekToEnd = await jump(60);
    const worstFrames: number[] = [];
    for (const to of [5, 33, 12, 48, 21, 59, 2, 40]) worstFrames.push((await jump(to)).worst);
    const retainedMb = await getHeapMb(page, true);
    return [
      {
        label: 'from the start to 60 s',
        measured: `${(seekToEnd.elapsedMs / 1000).toFixed(1)} s, frames p95 ${formatMs(seekToEnd.p95)}, the longest ${formatMs(seekToEnd.worst)}`,
      },
      {
        label: 'a jump into the past of it: the longest frame',
        measured: `median ${formatMs(median(worstFrames))}, at most ${formatMs(Math.max(...worstFrames))}`,
      },
      {
        label: 'memory of the page with all 60 s run',
        measured: `${retainedMb.toFixed(0)} MB`,
        goal: `under ${goals.megabytes} MB`,
        isMet: retainedMb < goals.megabytes,
      },
    ];
  } finally {
    await page.close();
  }
}

export async function run(): Promise<Row[]> {
  const root = await buildPage('playback-page.html');
  const server = await serve({ root, port: 0 });
  const { path } = await ensureBrowser('chromium');
  const browser = await chromium.launch({ executablePath: path, args: ['--disable-gpu'] });
  const page = `${server.url}playback-page.html`;
  try {
    const idle = await samplePage(browser, `${page}?idle`);
    const rows: Row[] = [{ label: 'an idle page', measured: formatTiming(idle.frames) }];
    for (const from of STARTS) {
      const { frames, seconds, events, peakMb, retainedMb } = await samplePage(
        browser,
        `${page}?from=${from}`,
      );
      const rate = seconds / (SAMPLE_MS / 1000);
      const times = p95(frames) / p95(idle.frames);
      rows.push(
        {
          label: `cascading from ${from} s, ${Math.round(events / seconds)} events per second`,
          measured: `${formatTiming(frames)}, p95 ${times.toFixed(2)} of the idle page's`,
          goal: `p95 at most ${goals.p95Ms} ms, under ${100 * goals.late} % late`,
          isMet: p95(frames) <= goals.p95Ms && lateFraction(frames) < goals.late,
        },
        {
          label: 'its pace',
          measured: `${rate.toFixed(2)} of real time`,
          goal: 'over 0.95',
          isMet: rate > 0.95,
        },
        {
          label: 'script a frame',
          measured: `median ${formatMs(median(frames.scripts))}, p95 ${formatMs(quantile(frames.scripts, 0.95))}`,
        },
        {
          label: 'memory of the page',
          measured: `at most ${peakMb.toFixed(0)} MB, kept ${retainedMb.toFixed(0)} MB`,
          goal: `under ${goals.megabytes} MB`,
          isMet: peakMb < goals.megabytes,
        },
      );
    }
    rows.push(...(await measureSeeks(browser, `${page}?from=0`)));
    return rows;
  } finally {
    await browser.close();
    await server.close();
    await rm(root, { recursive: true });
  }
}
