// Measures real-time playback of 2,000 calls per second over four tiers, with charts: late frames, memory and
// long seeks.
import { rm } from 'node:fs/promises';
import { type Browser, chromium, type Page } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { buildPage } from './build-page';
import { type FrameTimings, sampleFrames, watchFrames } from './frame-timings';
import { median, quantile, type ReportRow } from './measure';

const SAMPLE_MS = 10_000;
const LATE_MS = 25;
const goals = { p95Ms: 20, maxLateFraction: 0.05, megabytes: 128 };
/** Start times in seconds: before the database slows down, and at the peak of the overload. */
const START_SECONDS = [0, 8] as const;

interface Sample {
  readonly frames: FrameTimings;
  /** The simulated seconds that passed. */
  readonly seconds: number;
  readonly events: number;
  /** The peak heap. `retainedMb` is the heap after garbage collection. */
  readonly peakMb: number;
  readonly retainedMb: number;
}

const formatMs = (time: number): string => `${time.toFixed(1)} ms`;
const p95IntervalMs = ({ intervalsMs }: FrameTimings): number => quantile(intervalsMs, 0.95);
const lateFraction = ({ intervalsMs }: FrameTimings): number =>
  intervalsMs.filter((gap) => gap > LATE_MS).length / intervalsMs.length;
const formatTiming = (frames: FrameTimings): string =>
  `p95 ${formatMs(p95IntervalMs(frames))}, ${(100 * lateFraction(frames)).toFixed(1)} % over ${LATE_MS} ms`;

async function openPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
  await watchFrames(page);
  await page.goto(url);
  await page.waitForFunction(() => 'playbackBench' in window && !window.playbackBench.isSeeking(), null, {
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
    await page.evaluate(() => window.playbackBench.play());
    await sampleFrames(page, 1_000);
    const readPosition = () =>
      page.evaluate(
        () => [window.playbackBench.getTimeSeconds(), window.playbackBench.getEventCount()] as const,
      );
    const [startSeconds, startEvents] = await readPosition();
    let [peakMb, isSampling] = [0, true];
    const sampling = (async () => {
      while (isSampling) {
        peakMb = Math.max(peakMb, await getHeapMb(page, false));
        await page.waitForTimeout(1_000);
      }
    })();
    const frames = await sampleFrames(page, SAMPLE_MS);
    isSampling = false;
    const [endSeconds, endEvents] = await readPosition();
    await sampling;
    await page.evaluate(() => window.playbackBench.pause());
    return {
      frames,
      seconds: endSeconds - startSeconds,
      events: endEvents - startEvents,
      peakMb,
      retainedMb: await getHeapMb(page, true),
    };
  } finally {
    await page.close();
  }
}

/** Seeks to the end, then back and forth, and measures the duration and the longest frame. */
async function measureSeeks(browser: Browser, url: string): Promise<ReportRow[]> {
  const page = await openPage(browser, url);
  try {
    const measureSeek = async (seconds: number) => {
      const startMs = performance.now();
      await page.evaluate((target) => window.playbackBench.seek(target), seconds);
      const intervalsMs: number[] = [];
      do intervalsMs.push(...(await sampleFrames(page, 300)).intervalsMs);
      while (await page.evaluate(() => window.playbackBench.isSeeking()));
      return {
        elapsedMs: performance.now() - startMs,
        longestFrameMs: Math.max(...intervalsMs),
        p95: quantile(intervalsMs, 0.95),
      };
    };
    await page.evaluate(() => window.playbackBench.requestAllFrames());
    const seekToEnd = await measureSeek(60);
    const worstFrames: number[] = [];
    for (const targetSeconds of [5, 33, 12, 48, 21, 59, 2, 40])
      worstFrames.push((await measureSeek(targetSeconds)).longestFrameMs);
    const retainedMb = await getHeapMb(page, true);
    return [
      {
        label: 'from the start to 60 s',
        measured: `${(seekToEnd.elapsedMs / 1000).toFixed(1)} s, frames p95 ${formatMs(seekToEnd.p95)}, the longest ${formatMs(seekToEnd.longestFrameMs)}`,
      },
      {
        label: 'longest frame during a seek within the computed run',
        measured: `median ${formatMs(median(worstFrames))}, at most ${formatMs(Math.max(...worstFrames))}`,
      },
      {
        label: 'page memory after computing all 60 s',
        measured: `${retainedMb.toFixed(0)} MB`,
        goal: `under ${goals.megabytes} MB`,
        isMet: retainedMb < goals.megabytes,
      },
    ];
  } finally {
    await page.close();
  }
}

export async function run(): Promise<ReportRow[]> {
  const root = await buildPage('playback-page.html');
  const server = await serve({ root, port: 0 });
  const { path } = await ensureBrowser('chromium');
  const browser = await chromium.launch({ executablePath: path, args: ['--disable-gpu'] });
  const pageUrl = `${server.url}playback-page.html`;
  try {
    const idle = await samplePage(browser, `${pageUrl}?idle`);
    const rows: ReportRow[] = [{ label: 'an idle page', measured: formatTiming(idle.frames) }];
    for (const startSeconds of START_SECONDS) {
      const { frames, seconds, events, peakMb, retainedMb } = await samplePage(
        browser,
        `${pageUrl}?from=${startSeconds}`,
      );
      const rate = seconds / (SAMPLE_MS / 1000);
      const idleRatio = p95IntervalMs(frames) / p95IntervalMs(idle.frames);
      rows.push(
        {
          label: `cascading from ${startSeconds} s, ${Math.round(events / seconds)} events per second`,
          measured: `${formatTiming(frames)}, p95 ${idleRatio.toFixed(2)} of the idle page's`,
          goal: `p95 at most ${goals.p95Ms} ms, under ${100 * goals.maxLateFraction} % late`,
          isMet: p95IntervalMs(frames) <= goals.p95Ms && lateFraction(frames) < goals.maxLateFraction,
        },
        {
          label: 'playback speed',
          measured: `${rate.toFixed(2)} of real time`,
          goal: 'over 0.95',
          isMet: rate > 0.95,
        },
        {
          label: 'script time per frame',
          measured: `median ${formatMs(median(frames.scriptTimesMs))}, p95 ${formatMs(quantile(frames.scriptTimesMs, 0.95))}`,
        },
        {
          label: 'page memory',
          measured: `at most ${peakMb.toFixed(0)} MB, retained ${retainedMb.toFixed(0)} MB`,
          goal: `under ${goals.megabytes} MB`,
          isMet: peakMb < goals.megabytes,
        },
      );
    }
    rows.push(...(await measureSeeks(browser, `${pageUrl}?from=0`)));
    return rows;
  } finally {
    await browser.close();
    await server.close();
    await rm(root, { recursive: true });
  }
}
