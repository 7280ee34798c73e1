// Measures every playground: its cost beside the bare simulator, its memory after an hour, and on the built page, how
// it follows a learner. Run `npm run build` first.
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium } from '@playwright/test';
import { maxIndex } from 'd3-array';
import type { Playground } from '#/course/playground/playground';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { createChangeSource, resetSession } from '#/engine/running/random-play.fixture';
import { Session } from '#/engine/running/session';
import type { EntryOf } from '#/engine/sim';
import { second } from '#/engine/units';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { collectGarbage, median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const goals = { frames: 1, lateFraction: 0.05, overhead: 1.3, growth: 1.2 };
const CPU_SLOWDOWN = 4;
/** A frame is late if it takes this many times the paused page's median frame. */
const LATE_FACTOR = 1.5;
const SAMPLE_MS = 8_000;
const MINUTE_US = 60 * second;
/** One session is too small to stand out from the noise of the heap. */
const SESSION_COUNT = 6;

const lessons = new URL('../../../lessons/', import.meta.url);
const dist = fileURLToPath(new URL('../../../dist/', import.meta.url));
const probes = fileURLToPath(new URL('./lesson-probes.js', import.meta.url));

function playUntil(session: Session, toUs: number, seed: number): Session {
  const { drawChange, drawWaitUs } = createChangeSource(session.system, seed);
  while (session.nowUs < toUs) {
    session.apply(drawChange());
    session.advance(session.nowUs + 4 * drawWaitUs());
  }
  return session;
}

function measureOverhead(slug: string, { system, rows }: Playground): ReportRow {
  const commands = rows.map((): EntryOf<'command'>[] => []);
  const { nowUs } = playUntil(
    new Session(system, rows, (row, entry) => entry.type === 'command' && commands[row]?.push(entry)),
    5 * MINUTE_US,
    1,
  );
  const runBare = () =>
    rows.map(({ params }, row) => {
      const simulation = createEndlessSimulation(system, params, { trace: null });
      for (const { command, at } of commands[row] ?? []) {
        simulation.run(at);
        simulation.apply(command, at);
      }
      return simulation.run(nowUs).index;
    });
  const times = timeInterleaved(
    { session: () => playUntil(new Session(system, rows), 5 * MINUTE_US, 1), bare: runBare },
    7,
  );
  const ratio = medianRatio(times.session, times.bare);
  return {
    label: `${slug}: all rows beside the bare simulator`,
    measured: `${ratio.toFixed(2)} times (${(median(times.session) / (nowUs / second)).toFixed(2)} ms per second)`,
    goal: `at most ${goals.overhead}`,
    isMet: ratio <= goals.overhead,
  };
}

function measureGrowth(slug: string, { system, rows }: Playground): ReportRow {
  const [earlyKb = 0, lateKb = 0] = [6, 60].map((minutes) => {
    const sessions = Array.from({ length: SESSION_COUNT }, (_, seed) => {
      const session = playUntil(new Session(system, rows), minutes * MINUTE_US, seed);
      // Both are measured in the same state, because a session keeps more messages of healthy requests.
      resetSession(session);
      session.advance(session.nowUs + 20 * second);
      return session;
    });
    collectGarbage();
    const { heapUsed } = process.memoryUsage();
    sessions.length = 0;
    collectGarbage();
    return (heapUsed - process.memoryUsage().heapUsed) / SESSION_COUNT / 1000;
  });
  return {
    label: `${slug}: memory after 60 minutes beside that after 6`,
    measured: `${(lateKb / earlyKb).toFixed(2)} times (${Math.round(lateKb)} kB)`,
    goal: `at most ${goals.growth}`,
    isMet: lateKb / earlyKb <= goals.growth,
  };
}

function findBusiestRow({ system, rows }: Playground): string | undefined {
  const { runs } = playUntil(new Session(system, rows), MINUTE_US, 1);
  return rows[maxIndex(runs, ({ index }) => index)]?.id;
}

async function measurePage(
  browser: Browser,
  siteUrl: string,
  slug: string,
  playground: Playground,
): Promise<ReportRow[]> {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 }, serviceWorkers: 'block' });
  await page.addInitScript({ path: probes });
  // A link's settings leave out the goals, which would pause.
  await page.goto(`${siteUrl}learn/${slug}/?playground=row:${findBusiestRow(playground)}#sandbox`);
  const panel = page.locator('[data-part=playground]');
  await panel.getByRole('button', { name: 'Run faster' }).click();
  await panel.getByRole('button', { name: 'Pause' }).click();
  const sampleFrames = (ms: number) => page.evaluate((time) => window.lessonProbes.sampleFrames(time), ms);
  const lateMs = LATE_FACTOR * median(await sampleFrames(1_000));
  await panel.getByRole('button', { name: 'Run', exact: true }).click();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const box = await panel.getByRole('slider').first().boundingBox();
  if (!box) throw new Error('The playground shows no slider.');
  const moveTo = (share: number) => page.mouse.move(box.x + share * box.width, box.y + box.height / 2);
  await moveTo(0.1);
  await page.mouse.down();
  const sampling = sampleFrames(SAMPLE_MS);
  for (const startMs = performance.now(); performance.now() - startMs < SAMPLE_MS; )
    await moveTo(0.3 - 0.25 * Math.cos((performance.now() - startMs) / 400));
  const framesMs = await sampling;
  await page.mouse.up();
  const frames = await panel
    .getByRole('button', { name: /^Crash / })
    .first()
    .evaluate((button: HTMLElement) => window.lessonProbes.crashNode(button));
  await page.close();
  const lateFraction = framesMs.filter((ms) => ms > lateMs).length / framesMs.length;
  return [
    {
      label: `${slug}: from a crash to the stage`,
      measured: `${frames} frames`,
      goal: `${goals.frames}`,
      isMet: frames <= goals.frames,
    },
    {
      label: `${slug}: late frames while dragging, CPU ${CPU_SLOWDOWN} times slower`,
      measured: `${(100 * lateFraction).toFixed(1)} % of ${framesMs.length}`,
      goal: `under ${100 * goals.lateFraction} %`,
      isMet: lateFraction < goals.lateFraction,
    },
  ];
}

export async function* run(): AsyncIterable<ReportRow> {
  const getUrl = (slug: string) => new URL(`${slug}/playground.ts`, lessons);
  const chosen = process.env.FAULTLINE_BENCH_LESSONS?.split(',') ?? readdirSync(lessons);
  const slugs = chosen.filter((slug) => !slug.includes('.') && existsSync(getUrl(slug)));
  const playgrounds = new Map<string, Playground>();
  for (const slug of slugs) playgrounds.set(slug, (await import(getUrl(slug).href)).default);
  for (const [slug, playground] of playgrounds) {
    yield measureOverhead(slug, playground);
    yield measureGrowth(slug, playground);
  }
  const server = await serve({ root: dist, port: 0 });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    for (const [slug, playground] of playgrounds)
      yield* await measurePage(browser, server.url, slug, playground);
  } finally {
    await browser.close();
    await server.close();
  }
}
