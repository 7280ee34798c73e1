// Measures how soon Practice shows a long history of answers, beside a short one. Run `npm run build` first.
import { fileURLToPath } from 'node:url';
import { type Browser, chromium } from '@playwright/test';
import { readCourse } from '#/course/node/read-course';
import { emptyProgress, PROGRESS_KEY, type PracticeAnswer } from '#/web/progress/progress';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { median, medianRatio, type ReportRow } from './measure';

const MANY_ANSWERS = 5_000;
const MAX_RATIO = 1.5;
const ROUNDS = 5;
const HOUR_MS = 3_600_000;
const MOMENTS = { scores: 'Your weakest topic', review: 'Start review' };

const root = new URL('../../../', import.meta.url);

async function listCardKeys(): Promise<string[]> {
  const keys: string[] = [];
  for (const slug of readCourse(fileURLToPath(root)).slugs) {
    const { quiz } = await import(new URL(`lessons/${slug}/lesson.ts`, root).href);
    keys.push(...quiz.map(({ id }: { id: string }) => `${slug}/${id}`));
  }
  return keys;
}

/** Returns a progress as it is stored, with one answer per hour until two days ago. Every third answer is wrong. */
function createProgress(keys: readonly string[], count: number): string {
  const practice: Record<string, PracticeAnswer[]> = {};
  for (let i = 0; i < count; i++) {
    const key = keys[i % keys.length] as string;
    const answeredAtMs = Date.now() - (48 + count - i) * HOUR_MS;
    practice[key] = [...(practice[key] ?? []), { answeredAtMs, mode: 'review', isCorrect: i % 3 > 0 }];
  }
  return JSON.stringify({ ...emptyProgress, practice });
}

/** Returns the milliseconds from the start of a visit to each of `MOMENTS`. */
async function measureVisit(browser: Browser, siteUrl: string, progress: string): Promise<number[]> {
  const page = await browser.newPage({
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ origin: new URL(siteUrl).origin, localStorage: [{ name: PROGRESS_KEY, value: progress }] }],
    },
  });
  await page.goto(`${siteUrl}practice/`, { waitUntil: 'commit' });
  const times = await Promise.all(
    Object.values(MOMENTS).map(async (text) => {
      const time = await page.waitForFunction(
        (words) => document.body?.textContent.includes(words) && performance.now(),
        text,
      );
      return Number(await time.jsonValue());
    }),
  );
  await page.close();
  return times;
}

export async function run(): Promise<ReportRow[]> {
  const keys = await listCardKeys();
  const server = await serve({ root: fileURLToPath(new URL('dist/', root)), port: 0 });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const few: number[][] = [];
    const many: number[][] = [];
    for (let round = 0; round < ROUNDS; round++) {
      few.push(await measureVisit(browser, server.url, createProgress(keys, keys.length)));
      many.push(await measureVisit(browser, server.url, createProgress(keys, MANY_ANSWERS)));
    }
    return Object.keys(MOMENTS).map((name, index) => {
      const select = (visits: number[][]) => visits.map((times) => times[index] ?? Number.NaN);
      const ratio = medianRatio(select(many), select(few));
      return {
        label: `until the ${name}, ${MANY_ANSWERS} answers beside ${keys.length}`,
        measured: `${ratio.toFixed(2)} times (${Math.round(median(select(many)))} ms)`,
        goal: `at most ${MAX_RATIO}`,
        isMet: ratio <= MAX_RATIO,
      };
    });
  } finally {
    await browser.close();
    await server.close();
  }
}
