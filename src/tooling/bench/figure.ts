// Measures a playing figure: script time per frame, late frames, and frames requested while idle. The
// baselines are a page of plain moving tokens and an idle page.
import { rm } from 'node:fs/promises';
import { type Browser, chromium, type Page } from '@playwright/test';
import { DISABLE_ADDRESS_BAR_FLAG, ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { buildPage } from './build-page';
import { type Frames, sampleFrames, watchFrames } from './frames';
import { median, quantile, type Row } from './measure';

const ROUNDS = 3;
const SAMPLE_MS = 2_000;
const LATE_MS = 25;
const goals = { timesPlain: 2, p95Ms: 20, late: 0.05 };

const cases = {
  idle: 'idle',
  plain40: 'plain&tokens=8',
  figure40: 'tokens=8',
  plain300: 'plain&tokens=60',
  figure300: 'tokens=60',
} as const;
type Case = keyof typeof cases;

interface Sample {
  playing: Frames;
  /** Frames requested in one second while paused. */
  paused: number;
  offScreen: number;
  inFlight: number;
}

/** Counts the frames in one second, after animations have settled. */
async function framesAtRest(page: Page): Promise<number> {
  await sampleFrames(page, 300);
  return (await sampleFrames(page, 1_000)).scripts.length;
}

async function samplePage(browser: Browser, url: string): Promise<Sample> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  try {
    await watchFrames(page);
    await page.goto(url);
    await page.waitForFunction(() => 'busy' in window);
    await page.evaluate(() => window.busy.play());
    await sampleFrames(page, 1_000);
    const playing = await sampleFrames(page, SAMPLE_MS);
    const inFlight = await page.evaluate(() => window.busy.inFlight());
    await page.evaluate(() => window.busy.pause());
    const paused = await framesAtRest(page);
    await page.evaluate(() => {
      document.body.style.paddingTop = '300vh';
    });
    await page.evaluate(() => window.busy.play());
    const offScreen = await framesAtRest(page);
    return { playing, paused, offScreen, inFlight };
  } finally {
    await page.close();
  }
}

async function sampleAll(): Promise<Record<Case, Sample[]>> {
  const root = await buildPage('busy-page.html');
  const server = await serve({ root, port: 0 });
  const { path } = await ensureBrowser('chromium');
  const browser = await chromium.launch({
    executablePath: path,
    args: ['--disable-gpu', DISABLE_ADDRESS_BAR_FLAG],
  });
  const names = Object.keys(cases) as Case[];
  const samples = Object.fromEntries(names.map((name) => [name, [] as Sample[]])) as Record<Case, Sample[]>;
  try {
    for (let round = 0; round < ROUNDS; round++)
      for (const name of names)
        samples[name].push(await samplePage(browser, `${server.url}busy-page.html?${cases[name]}`));
  } finally {
    await browser.close();
    await server.close();
    await rm(root, { recursive: true });
  }
  return samples;
}

const formatMs = (time: number): string => `${time.toFixed(2)} ms`;
/** Returns the median of a statistic over the rounds. */
const medianOf = (rounds: readonly Sample[], pick: (frames: Frames) => number): number =>
  median(rounds.map(({ playing }) => pick(playing)));
const medianScriptMs = ({ scripts }: Frames): number => median(scripts);
/** Unlike the median, the mean includes the frames in which React renders. */
const mean = ({ scripts }: Frames): number =>
  scripts.reduce((sum, formatMs) => sum + formatMs, 0) / scripts.length;
const p95 = ({ gaps }: Frames): number => quantile(gaps, 0.95);
const lateFraction = ({ gaps }: Frames): number => gaps.filter((gap) => gap > LATE_MS).length / gaps.length;
const formatTiming = (rounds: readonly Sample[]): string =>
  `p95 ${formatMs(medianOf(rounds, p95))}, ${(100 * medianOf(rounds, lateFraction)).toFixed(1)} % over ${LATE_MS} ms`;

export async function run(): Promise<Row[]> {
  const samples = await sampleAll();
  const [figureMs, baselineMs] = [
    medianOf(samples.figure40, medianScriptMs),
    medianOf(samples.plain40, medianScriptMs),
  ];
  const heavy = { p95: medianOf(samples.figure300, p95), late: medianOf(samples.figure300, lateFraction) };
  const idleFrames = [...samples.figure40, ...samples.figure300].reduce(
    (n, sample) => n + sample.paused + sample.offScreen,
    0,
  );
  const [lightLoad, heavyLoad] = [samples.figure40[0]?.inFlight, samples.figure300[0]?.inFlight];
  return [
    { label: 'an idle page', measured: formatTiming(samples.idle) },
    {
      label: '40 plain tokens, script a frame',
      measured: `${formatMs(baselineMs)}; mean ${formatMs(medianOf(samples.plain40, mean))}`,
    },
    {
      label: `figure, ${lightLoad} in flight, script a frame`,
      measured: `${formatMs(figureMs)}, ${(figureMs / baselineMs).toFixed(1)} times that; mean ${formatMs(medianOf(samples.figure40, mean))}`,
      goal: `at most ${goals.timesPlain} times`,
      isMet: figureMs <= goals.timesPlain * baselineMs,
    },
    {
      label: '300 plain tokens',
      measured: `${formatTiming(samples.plain300)}, ${formatMs(medianOf(samples.plain300, medianScriptMs))}`,
    },
    {
      label: `figure, ${heavyLoad} in flight`,
      measured: `${formatTiming(samples.figure300)}, ${formatMs(medianOf(samples.figure300, medianScriptMs))} of script`,
      goal: `p95 at most ${goals.p95Ms} ms, under ${100 * goals.late} % late`,
      isMet: heavy.p95 <= goals.p95Ms && heavy.late < goals.late,
    },
    {
      label: 'frames used paused or out of sight',
      measured: String(idleFrames),
      goal: 'none',
      isMet: idleFrames === 0,
    },
  ];
}
