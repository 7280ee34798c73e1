// Measures 60 simulated seconds of a cascading failure at 2,000 calls per second, with metrics, in Node and
// Chromium workers.
import { spawnSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { buildPage } from './build-page';
import type { LoadResult } from './load-in-browser';
import type { LoadRun } from './load-in-node';
import { median, type ReportRow } from './measure';

const GOAL_SECONDS = 5;
const GOAL_MB = 128;
const ROUNDS = 3;

function runInNode(): LoadRun {
  const program = fileURLToPath(new URL('./load-in-node.ts', import.meta.url));
  const { stdout, stderr } = spawnSync(process.execPath, ['--expose-gc', '--import', 'tsx', program], {
    encoding: 'utf8',
  });
  if (stdout === '') throw new Error(`The run printed no result: ${stderr}`);
  return JSON.parse(stdout) as LoadRun;
}

async function runInChromium(): Promise<{
  results: readonly LoadResult[];
  baselineSeconds: readonly number[];
}> {
  const root = await buildPage('load-in-browser.html');
  const server = await serve({ root, port: 0 });
  const { path } = await ensureBrowser('chromium');
  const browser = await chromium.launch({ executablePath: path, args: ['--disable-gpu'] });
  const [results, baselineSeconds]: [LoadResult[], number[]] = [[], []];
  try {
    const page = await browser.newPage();
    await page.goto(`${server.url}load-in-browser.html`);
    await page.waitForFunction(() => 'load' in window);
    for (let round = 0; round < ROUNDS; round++) {
      const run = await page.evaluate(() => window.load.compute());
      results.push(run);
      baselineSeconds.push(await page.evaluate((events) => window.load.timeBaseline(events), run.events));
    }
  } finally {
    await browser.close();
    await server.close();
    await rm(root, { recursive: true });
  }
  return { results, baselineSeconds };
}

/** Uses CPU time where it is available, since wall time includes other processes. */
function createSpeedRows(
  label: string,
  seconds: readonly number[],
  baselineSeconds: readonly number[],
  cpuSeconds = seconds,
): ReportRow[] {
  const medianSeconds = median(cpuSeconds);
  const slowdown = median(seconds.map((value, round) => value / (baselineSeconds[round] as number)));
  const formatList = (values: readonly number[]): string =>
    values.map((value) => value.toFixed(2)).join(', ');
  const wallTimeText = cpuSeconds === seconds ? '' : `; wall time ${formatList(seconds)}`;
  return [
    {
      label: `${label}: baseline loop with the same event count`,
      measured: `${median(baselineSeconds).toFixed(2)} s`,
    },
    {
      label: `${label}: the run and its metrics`,
      measured: `${medianSeconds.toFixed(2)} s (${formatList(cpuSeconds)}${wallTimeText}), ${slowdown.toFixed(1)} times the baseline`,
      goal: `under ${GOAL_SECONDS} s`,
      isMet: medianSeconds < GOAL_SECONDS,
    },
  ];
}

export async function run(): Promise<ReportRow[]> {
  const nodeRun = runInNode();
  const { results, baselineSeconds } = await runInChromium();
  return [
    { label: 'events, calls', measured: `${nodeRun.events}, ${nodeRun.calls}` },
    ...createSpeedRows('Node worker thread', nodeRun.seconds, nodeRun.baselineSeconds, nodeRun.cpuSeconds),
    {
      label: 'peak live heap',
      measured: `${nodeRun.heapMb.toFixed(0)} MB`,
      goal: `under ${GOAL_MB} MB`,
      isMet: nodeRun.heapMb < GOAL_MB,
    },
    {
      label: 'process growth, including garbage',
      measured: `${nodeRun.rssGrowthMb.toFixed(0)} MB`,
      goal: `under ${GOAL_MB} MB`,
      isMet: nodeRun.rssGrowthMb < GOAL_MB,
    },
    ...createSpeedRows(
      'Chromium worker',
      results.map(({ seconds }) => seconds),
      baselineSeconds,
    ),
    {
      label: 'progress reports',
      measured: `${results[0]?.progressReports}`,
      goal: 'more than 10',
      isMet: (results[0]?.progressReports ?? 0) > 10,
    },
  ];
}
