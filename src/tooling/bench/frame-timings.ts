// Reads the frame timings that watch-frames.js records in a page.
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';

export interface FrameTimings {
  /** Milliseconds from one frame to the next. */
  readonly intervalsMs: readonly number[];
  /** Milliseconds of script in each frame. */
  readonly scriptTimesMs: readonly number[];
}

declare global {
  interface Window {
    watchedFrames: { timestamps: number[]; scripts: number[] };
  }
}

/** Cross-origin isolation gives `performance.now()` a resolution finer than 0.1 ms. */
const ISOLATION_HEADERS = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};

/** Records the frames of the next page that is opened. */
export async function watchFrames(page: Page): Promise<void> {
  await page.route(/\.html/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), ...ISOLATION_HEADERS } });
  });
  await page.addInitScript({ path: fileURLToPath(new URL('./watch-frames.js', import.meta.url)) });
}

/** Returns the frames of the next `ms` milliseconds. */
export async function sampleFrames(page: Page, ms: number): Promise<FrameTimings> {
  const startMs = await page.evaluate(() => {
    window.watchedFrames.timestamps.length = 0;
    window.watchedFrames.scripts.length = 0;
    return performance.now();
  });
  // Poll on a timer, so that polling doesn't request frames itself.
  await page.waitForFunction((end) => performance.now() >= end, startMs + ms, { polling: 100 });
  const { timestamps, scripts } = await page.evaluate(() => ({
    timestamps: [...window.watchedFrames.timestamps],
    scripts: [...window.watchedFrames.scripts],
  }));
  return {
    intervalsMs: timestamps.slice(1).map((timestamp, i) => timestamp - (timestamps[i] as number)),
    scriptTimesMs: scripts,
  };
}
