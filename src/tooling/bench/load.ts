// Measures 60 simulated seconds of a cascading failure at 2,000 calls per second, with metrics, in Node and
// Chromium workers.
import { spawnSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { buildPage } from './build-page';
import type { LoadRun } from './load-in-node';
import type { LoadResult } from './load-page';
import { median, type Row } from './measure';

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

async function runInChromium(): Promise<{ results: readonly LoadResult[]; bare: readonly number[] }> {
  const root = await buildPage('load-page.html');
  const server = await serve({ root, port: 0 });
  const { path } = await ensureBrowser('chromium');
  const browser = await chromium.launch({ executablePath: path, args: ['--disable-gpu'] });
  const [results, bare]: [LoadResult[], number[]] = [[], []];
  try {
    const page = await browser.newPage();
    await page.goto(`${server.url}load-page.html`);
    await page.waitForFunction(() => 'load' in window);
    for (let round = 0; round < ROUNDS; round++) {
      const run = await page.evaluate(() => window.load.compute());
      results.push(run);
      bare.push(await page.evaluate((events) => window.load.bare(events), run.events));
    }
  } finally {
    await browser.close();
    await server.close();
    await rm(root, { recursive: true });
  }
  return { results, bare };
}

/** Uses CPU time where it is available, since wall time includes other processes. */
function createSpeedRows(
  label: string,
  seconds: readonly number[],
  bare: readonly number[],
  cpuSeconds = seconds,
): Row[] {
  const medianSeconds = median(cpuSeconds);
  const times = median(seconds.map((value, round) => value / (bare[round] as number)));
  const list = (values: readonly number[]): string => values.map((value) => value.toFixed(2)).join(', ');
  const wall = cpuSeconds === seconds ? '' : `; on the wall ${list(seconds)}`;
  return [
    { label: `${label}: the bare loop, as many events`, measured: `${median(bare).toFixed(2)} s` },
    {
      label: `${label}: the run and its metrics`,
      measured: `${medianSeconds.toFixed(2)} s (${list(cpuSeconds)}${wall}), ${times.toFixed(1)} times the bare loop`,
      goal: `under ${GOAL_SECONDS} s`,
      isMet: medianSeconds < GOAL_SECONDS,
    },
  ];
}

export async function run(): Promise<Row[]> {
  const node = runInNode();
  const { results, bare } = await runInChromium();
  return [
    { label: 'events, calls', measured: `${node.events}, ${node.calls}` },
    ...createSpeedRows('a worker thread of Node', node.seconds, node.bare, node.cpuSeconds),
    {
      label: 'peak live heap',
      measured: `${node.heapMb.toFixed(0)} MB`,
      goal: `under ${GOAL_MB} MB`,
      isMet: node.heapMb < GOAL_MB,
    },
    {
      label: 'process growth, including garbage',
      measured: `${node.grownMb.toFixed(0)} MB`,
      goal: `under ${GOAL_MB} MB`,
      isMet: node.grownMb < GOAL_MB,
    },
    ...createSpeedRows(
      'a worker of Chromium',
      results.map(({ seconds }) => seconds),
      bare,
    ),
    {
      label: 'progress reports',
      measured: `${results[0]?.progress}`,
      goal: 'more than 10',
      isMet: (results[0]?.progress ?? 0) > 10,
    },
  ];
}
