// Measures every playground: its cost beside the bare simulator, its memory after an hour, and on the built page, how
// it follows a learner. Run `npm run build` first.
import { existsSync, readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium } from '@playwright/test';
import { maxIndex } from 'd3-array';
import type { Playground } from '#/course/playground/playground';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { createChangeSource, resetSession } from '#/engine/running/random-play.fixture';
import { type Change, Session } from '#/engine/running/session';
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
/** A quiet system's session is small and varies with its seed, but is quick to play, so more of them are measured. */
const MIN_SESSIONS = 2;
const MAX_SESSIONS = 6;
const SESSIONS_BUDGET_MS = 7_000;

const lessons = new URL('../../../lessons/', import.meta.url);
const dist = fileURLToPath(new URL('../../../dist/', import.meta.url));
const probes = fileURLToPath(new URL('./lesson-probes.js', import.meta.url));

/** A change, and the time up to which the session then runs. */
interface Step {
  readonly change: Change;
  readonly toUs: number;
}

/** @param steps Receives what was played. */
function playUntil(session: Session, endUs: number, seed: number, steps?: Step[]): Session {
  const { drawChange, drawWaitUs } = createChangeSource(session.system, seed);
  while (session.nowUs < endUs) {
    const step = { change: drawChange(), toUs: session.nowUs + 4 * drawWaitUs() };
    session.apply(step.change);
    session.advance(step.toUs);
    steps?.push(step);
  }
  return session;
}

/** Every case replays a recording, so that none pays for drawing the changes. */
function measureOverhead(slug: string, { system, rows }: Playground): ReportRow[] {
  const commands = rows.map((): EntryOf<'command'>[] => []);
  const recorded = new Session(
    system,
    rows,
    (row, entry) => entry.type === 'command' && commands[row]?.push(entry),
  );
  const steps: Step[] = [];
  playUntil(recorded, 5 * MINUTE_US, 1, steps);
  const runSession = () => {
    const session = new Session(system, rows);
    for (const { change, toUs } of steps) {
      session.apply(change);
      session.advance(toUs);
    }
    return session;
  };
  const runSimulator = (options: Parameters<typeof createEndlessSimulation>[2]) =>
    rows.map(({ params }, row) => {
      const simulation = createEndlessSimulation(system, params, options);
      for (const { command, at } of commands[row] ?? []) {
        simulation.run(at);
        simulation.apply(command, at);
      }
      return simulation.run(recorded.nowUs).index;
    });
  const times = timeInterleaved(
    {
      session: runSession,
      bare: () => runSimulator({ trace: null }),
      traced: () => runSimulator({ trace: null, sink: () => {} }),
    },
    5,
  );
  const ratio = medianRatio(times.session, times.bare);
  const msPerSecond = median(times.session) / (recorded.nowUs / second);
  return [
    {
      label: `${slug}: all rows beside the bare simulator`,
      measured: `${ratio.toFixed(2)} times (${msPerSecond.toFixed(2)} ms per second)`,
      goal: `at most ${goals.overhead}`,
      isMet: ratio <= goals.overhead,
    },
    {
      label: `${slug}: all rows beside the simulator with its trace`,
      measured: `${medianRatio(times.session, times.traced).toFixed(2)} times`,
    },
  ];
}

/** Waits first, because the compiler's background jobs can hold on to a run. */
async function measureHeap(): Promise<number> {
  for (let round = 0; round < 3; round++) {
    await setTimeout(30);
    collectGarbage();
  }
  return process.memoryUsage().heapUsed;
}

/** Returns the mean size of some sessions. It plays `maxCount` of them, or fewer if they take too long. */
async function measureSessions({ system, rows }: Playground, durationUs: number, maxCount: number) {
  const sessions: Session[] = [];
  // In a function of its own, so that no variable of this one still holds a session.
  const addSession = () => {
    const session = playUntil(new Session(system, rows), durationUs, sessions.length);
    // All are measured in the same state, because a session keeps more messages of healthy requests.
    resetSession(session);
    session.advance(session.nowUs + 20 * second);
    sessions.push(session);
  };
  const endMs = performance.now() + SESSIONS_BUDGET_MS;
  while (sessions.length < (performance.now() < endMs ? maxCount : MIN_SESSIONS)) addSession();
  const count = sessions.length;
  const runs = sessions.flatMap((session) => session.runs.map((run) => new WeakRef(run)));
  const heapBytes = await measureHeap();
  sessions.length = 0;
  const sizeKb = (heapBytes - (await measureHeap())) / count / 1000;
  if (runs.some((run) => run.deref())) throw new Error('A run was not freed, so its size is unknown.');
  return { count, sizeKb };
}

async function measureGrowth(slug: string, playground: Playground): Promise<ReportRow> {
  const { count, sizeKb: lateKb } = await measureSessions(playground, 60 * MINUTE_US, MAX_SESSIONS);
  const { sizeKb: earlyKb } = await measureSessions(playground, 6 * MINUTE_US, count);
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
    yield* measureOverhead(slug, playground);
    yield await measureGrowth(slug, playground);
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
