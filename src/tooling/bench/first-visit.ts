// Measures a first visit to the built site: when scripts start, LCP with and without scripts, and Lighthouse
// scores. Run `npm run build` first.
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { audit, categories } from './lighthouse';
import { median, type ReportRow } from './measure';

const LESSON = 'learn/neither/';
const ROUNDS = 3;
const MAX_LCP_RATIO = 1.3;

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

/**
 * Measures the delay between the first paint and the first request for the app's scripts. The boot script, which sets
 * the theme and requests them, must run before that paint. Its cost is part of the LCP.
 */
async function measureFirstVisit(url: string): Promise<ReportRow[]> {
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const context = await browser.newContext({ serviceWorkers: 'block' });
    const page = await context.newPage();
    await page.goto(url);
    await page.waitForSelector('html[data-hydrated]', { state: 'attached' });
    await page.waitForLoadState('networkidle');
    const delayMs = await page.evaluate(() => {
      const firstScript = performance
        .getEntriesByType('resource')
        .find(({ name }) => /\/assets\/(?!boot-).*\.js$/.test(name));
      const [firstPaint] = performance.getEntriesByName('first-contentful-paint');
      return (firstScript?.startTime ?? Number.NaN) - (firstPaint?.startTime ?? Number.NaN);
    });
    return [
      {
        label: 'first script request, apart from the boot script',
        measured: `${delayMs.toFixed(0)} ms after the first text was painted`,
        goal: 'after',
        isMet: delayMs >= 0,
      },
    ];
  } finally {
    await browser.close();
  }
}

function createScoreRow(
  page: string,
  { scores, failedAudits }: Awaited<ReturnType<typeof audit>>,
): ReportRow {
  const summary = categories.map((name) => `${name} ${scores[name]}`).join(', ');
  return {
    label: `Lighthouse, ${page}`,
    measured: failedAudits.length > 0 ? `${summary} (${failedAudits.join(', ')})` : summary,
    goal: '100',
    isMet: categories.every((name) => scores[name] === 100),
  };
}

export async function run(): Promise<ReportRow[]> {
  const dist = fileURLToPath(new URL('../../../dist/', import.meta.url));
  const scriptlessDir = await copyWithoutScripts(dist);
  const [fullSite, scriptlessSite] = [
    await serve({ root: dist, port: 0 }),
    await serve({ root: scriptlessDir, port: 0 }),
  ];
  try {
    const firstVisitRows = await measureFirstVisit(fullSite.url + LESSON);
    const home = await audit(fullSite.url);
    const lesson = await audit(fullSite.url + LESSON);
    const [lcpWithScripts, lcpWithoutScripts]: [number[], number[]] = [[lesson.lcpMs], []];
    for (let round = 0; round < ROUNDS; round++) {
      lcpWithoutScripts.push((await audit(scriptlessSite.url + LESSON)).lcpMs);
      if (lcpWithScripts.length < ROUNDS) lcpWithScripts.push((await audit(fullSite.url + LESSON)).lcpMs);
    }
    const lcpRatio = median(lcpWithScripts) / median(lcpWithoutScripts);
    return [
      ...firstVisitRows,
      {
        label: 'LCP, mobile preset',
        measured: `${median(lcpWithScripts).toFixed(0)} ms, ${lcpRatio.toFixed(2)} times the ${median(lcpWithoutScripts).toFixed(0)} ms without scripts`,
        goal: `at most ${MAX_LCP_RATIO} times`,
        isMet: lcpRatio <= MAX_LCP_RATIO,
      },
      createScoreRow('home', home),
      createScoreRow('lesson', lesson),
    ];
  } finally {
    await Promise.all([fullSite.close(), scriptlessSite.close()]);
    await rm(scriptlessDir, { recursive: true });
  }
}
