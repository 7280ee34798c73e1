// Measures the built lessons: late frames, layouts and the delay of a fault on each stage beside an idle page, and
// how fast each stage redraws while a slider, the playhead, a fault or an arrow is dragged.
// Run `npm run build` first.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Browser, type CDPSession, chromium, type Locator, type Page } from '@playwright/test';
import { ascending, descending } from 'd3-array';
import { readPuzzles } from '#/course/node/read-puzzles';
import { listPlacedIds } from '#/course/puzzles/placed-puzzles';
import { ensureBrowser } from '../scripts/browsers.mjs';
import { serve } from '../scripts/serve.mjs';
import { median, type ReportRow } from './measure';

declare global {
  interface Window {
    /** See lesson-probes.js. */
    lessonProbes: {
      sampleFrames(ms: number, pauseButton?: Element): Promise<number[]>;
      countUpdates(panel: Element): Promise<void>;
      getUpdateCount(): number;
      crashNode(button: Element): Promise<number>;
      watchDrag(panel: Element, eventType: string): void;
      /** Since the last call. The browser reports only tasks of over 50 ms. */
      takeRedraws(): Promise<{ redrawsMs: number[]; tasksMs: number[] }>;
    };
  }
}

const SAMPLE_MS = 6_000;
/** Enough for the median frame. */
const IDLE_SAMPLE_MS = 1_000;
/** Frames are sampled at about the speed of a mid-range phone. */
const CPU_SLOWDOWN = 4;
/** A frame is late if it takes this many times the idle page's median frame. */
const LATE_FACTOR = 1.5;
/** A drag crosses this share of the timeline, or a whole slider, in at most this many moves. */
const DRAG = { share: 0.5, moves: 30 };
const DRAG_SAMPLE_MS = 2_000;
const goals = {
  lateFraction: 0.05,
  medianRedrawFrames: 2,
  maxRedrawFrames: 4,
  slowRedrawsPerSecond: 5,
  longestTaskMs: 100,
};

const root = fileURLToPath(new URL('../../../', import.meta.url));
const dist = `${root}dist/`;
const probes = fileURLToPath(new URL('./lesson-probes.js', import.meta.url));
const formatPercent = (fraction: number) => `${(100 * fraction).toFixed(1)} %`;

/** A puzzle in a lesson's article. */
interface Subject {
  readonly name: string;
  readonly url: string;
  readonly puzzleIndex: number;
}

/** Leaves out briefs, which have no simulator's stage. */
async function listSubjects(siteUrl: string, slug: string): Promise<Subject[]> {
  const puzzles = await readPuzzles(root, slug);
  const ids = listPlacedIds(readFileSync(`${root}lessons/${slug}/lesson.mdx`, 'utf8'));
  return ids.flatMap((id, puzzleIndex) =>
    puzzles.some(({ puzzle }) => puzzle.id === id && puzzle.kind === 'brief')
      ? []
      : { name: `${slug} #${puzzleIndex + 1}`, url: `${siteUrl}learn/${slug}/`, puzzleIndex },
  );
}

/** Scrolls past all puzzles first, so that the other stages are on the page too. */
async function openPuzzle(page: Page, index: number): Promise<Locator> {
  const boxes = page.locator('[data-part=article-puzzle]');
  for (const box of [...(await boxes.all()), boxes.nth(index)]) {
    await box.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
    await box.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
    await box.locator('[data-part=toolbar]').waitFor();
  }
  await page.waitForTimeout(1_000);
  const frame = boxes.nth(index).locator('[data-part=panel]');
  await frame.evaluate((element) => element.querySelector<HTMLElement>('[aria-label=Pause]')?.click());
  return frame;
}

/** Plays a puzzle's solution. A dilemma has none: two worlds play their last option, and others their start. */
async function startPlaying(panel: Locator): Promise<void> {
  const isDilemma = (await panel.getByText('It can’t be done').count()) > 0;
  const defences = panel.locator('[data-defence]');
  const hasTwoWorlds = (await panel.locator('[data-part=trial]').count()) > 1;
  if (hasTwoWorlds && (await defences.count()) > 0) return defences.last().click();
  return panel.getByRole('button', { name: isDilemma ? /^Play/ : 'Show me' }).click();
}

async function withSubject<T>(
  browser: Browser,
  { url, puzzleIndex }: Subject,
  measure: (page: Page, panel: Locator) => Promise<T>,
): Promise<T> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
  try {
    await page.addInitScript({ path: probes });
    await page.goto(url);
    await page.waitForSelector('html[data-hydrated]', { state: 'attached' });
    return await measure(page, await openPuzzle(page, puzzleIndex));
  } finally {
    await page.close();
  }
}

/** Measures one page at rest, and then playing until the run or the sample ends. */
async function sampleIdleAndPlaying(page: Page, devTools: CDPSession, panel: Locator) {
  await devTools.send('Performance.enable');
  const countLayouts = async () =>
    (await devTools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'LayoutCount')
      ?.value ?? 0;
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const idleMs = await page.evaluate((ms) => window.lessonProbes.sampleFrames(ms), IDLE_SAMPLE_MS);
  // Resolving a locator during the sample would make a frame late.
  const handle = await panel.elementHandle();
  await startPlaying(panel);
  const pause = await panel.locator('button[aria-label=Pause]').elementHandle();
  const [playingMs, layoutsBefore] = await Promise.all([
    pause.evaluate((button, ms) => window.lessonProbes.sampleFrames(ms, button), SAMPLE_MS),
    handle.evaluate((element) => window.lessonProbes.countUpdates(element)).then(countLayouts),
  ]);
  const layouts = (await countLayouts()) - layoutsBefore;
  const updates = await page.evaluate(() => window.lessonProbes.getUpdateCount());
  await panel.getByRole('button', { name: 'Reset' }).click();
  const node = panel.locator('[data-target]').first();
  const faultFrames = (await node.count())
    ? await node.evaluate((button) => window.lessonProbes.crashNode(button))
    : null;
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  return { idleMs, playingMs, layouts, updates, faultFrames };
}

async function getBox(locator: Locator) {
  const box = await locator.boundingBox();
  if (!box) throw new Error(`${locator} is not visible.`);
  return box;
}

/** A drag to the right, in pixels. */
interface DragPath {
  readonly x: number;
  readonly y: number;
  readonly length: number;
  readonly moves: number;
  /** The event that asks for a redraw. */
  readonly eventType: 'input' | 'pointermove';
}

/** Returns null if the puzzle has no slider. */
async function findSliderPath(panel: Locator): Promise<DragPath | null> {
  const slider = panel.locator('[data-part=controls]').getByRole('slider').first();
  if ((await slider.count()) === 0) return null;
  await slider.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await getBox(slider);
  const steps = await slider.evaluate(({ min, max, step }: HTMLInputElement) =>
    Math.round((Number(max) - Number(min)) / Number(step)),
  );
  return {
    x: x + 1,
    y: y + height / 2,
    length: width - 2,
    moves: Math.min(DRAG.moves, steps),
    eventType: 'input',
  };
}

async function findPlayheadPath(panel: Locator): Promise<DragPath> {
  const timeline = panel.locator('[data-part=timeline]');
  await timeline.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await getBox(timeline.getByLabel('Playhead'));
  const gutter = await timeline.evaluate(({ style }) =>
    Number.parseFloat(style.getPropertyValue('--gutter')),
  );
  return {
    x: x + gutter,
    y: y + height / 2,
    length: DRAG.share * width,
    moves: DRAG.moves,
    eventType: 'pointermove',
  };
}

/** Crashes a node at the start, so that its fault has room to move. */
async function findFaultPath(panel: Locator): Promise<DragPath> {
  await panel.getByLabel('Playhead').press('Home');
  await panel.locator('[data-target]').nth(1).press('Enter');
  const alongAxis = await findPlayheadPath(panel);
  const { x, y, width, height } = await getBox(
    panel.locator('[data-handle=from], [data-part=fault-bar] svg').first(),
  );
  return { ...alongAxis, x: x + width / 2, y: y + height / 2 };
}

/** Takes the first arrow's head. Returns null if the puzzle has no lanes. */
async function findArrowPath(panel: Locator): Promise<DragPath | null> {
  const head = panel.locator('[data-head]').first();
  if ((await head.count()) === 0) return null;
  await panel.getByRole('button', { name: 'Delay', exact: true }).click();
  const alongAxis = await findPlayheadPath(panel);
  const { x, y, width, height } = await getBox(head);
  const lanes = await getBox(panel.locator('[data-part=lane-targets]'));
  const length = Math.min(alongAxis.length, lanes.x + lanes.width - x - 2 * width);
  return { ...alongAxis, x: x + width / 2, y: y + height / 2, length };
}

/** Drags back and forth with the real mouse, first at full speed and then slowed down. */
async function measureDrag(
  page: Page,
  devTools: CDPSession,
  panel: Locator,
  { x, y, length, moves, eventType }: DragPath,
) {
  const moveTo = (step: number) => page.mouse.move(x + length * (1 - Math.abs(1 - ((step / moves) % 2))), y);
  const takeRedraws = () => page.evaluate(() => window.lessonProbes.takeRedraws());
  await moveTo(0);
  await panel.evaluate((element, type) => window.lessonProbes.watchDrag(element, type), eventType);
  await page.mouse.down();
  let step = 0;
  while (step < DRAG.moves) await moveTo(++step).then(() => page.waitForTimeout(30));
  const { redrawsMs, tasksMs } = await takeRedraws();

  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const startMs = performance.now();
  while (performance.now() < startMs + DRAG_SAMPLE_MS) await moveTo(++step);
  const slow = await takeRedraws();
  const slowMs = performance.now() - startMs;
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await page.mouse.up();
  return {
    redrawMs: redrawsMs.length > 0 ? median(redrawsMs) : Number.POSITIVE_INFINITY,
    longestTaskMs: Math.max(0, ...tasksMs),
    slowRedrawsPerSecond: (1000 * slow.redrawsMs.length) / slowMs,
  };
}

const DRAG_PATHS = {
  'a slider': findSliderPath,
  'the playhead': findPlayheadPath,
  'a fault': findFaultPath,
  'an arrow': findArrowPath,
};

type Drag = Awaited<ReturnType<typeof measureDrag>> & { readonly name: string; readonly what: string };

/** Drags a puzzle's slider. All puzzles share the timeline, so only an opening also has that dragged. */
async function measureDrags(
  page: Page,
  devTools: CDPSession,
  panel: Locator,
  { name, puzzleIndex }: Subject,
): Promise<Drag[]> {
  const drags: Drag[] = [];
  for (const [what, findPath] of Object.entries(DRAG_PATHS).slice(0, puzzleIndex === 0 ? undefined : 1)) {
    // It is unavailable if there is nothing to reset.
    await panel.getByRole('button', { name: 'Reset' }).dispatchEvent('click');
    await panel.evaluate((element) => element.querySelector<HTMLElement>('[aria-label=Pause]')?.click());
    const path = await findPath(panel);
    if (path) drags.push({ name, what, ...(await measureDrag(page, devTools, panel, path)) });
  }
  return drags;
}

function* reportDrags(what: string, allDrags: readonly Drag[], idleMs: number): Iterable<ReportRow> {
  const drags = allDrags.filter((drag) => drag.what === what);
  if (drags.length === 0) return;
  function summarize(values: number[], worstFirst = descending): string {
    const worst = [...values.entries()]
      .sort(([, a], [, b]) => worstFirst(a, b))
      .slice(0, 6)
      .map(([i, value]) => `${drags[i]?.name} ${value.toFixed(1)}`);
    return `median ${median(values).toFixed(1)} (worst: ${worst.join(', ')})`;
  }
  const frames = drags.map(({ redrawMs }) => redrawMs / idleMs);
  yield {
    label: `dragging ${what}, idle frames from input to redraw`,
    measured: summarize(frames),
    goal: `at most ${goals.medianRedrawFrames} on the median stage, and ${goals.maxRedrawFrames} on each`,
    isMet: median(frames) <= goals.medianRedrawFrames && Math.max(...frames) <= goals.maxRedrawFrames,
  };
  const rates = drags.map(({ slowRedrawsPerSecond }) => slowRedrawsPerSecond);
  yield {
    label: `dragging ${what}, redraws per second, CPU ${CPU_SLOWDOWN} times slower`,
    measured: summarize(rates, ascending),
    goal: `at least ${goals.slowRedrawsPerSecond} on each stage`,
    isMet: Math.min(...rates) >= goals.slowRedrawsPerSecond,
  };
  if (what !== 'a slider') return;
  const tasksMs = drags.map(({ longestTaskMs }) => longestTaskMs);
  yield {
    label: 'longest task after slider input, in ms',
    measured: summarize(tasksMs),
    goal: `at most ${goals.longestTaskMs}`,
    isMet: Math.max(...tasksMs) <= goals.longestTaskMs,
  };
}

export async function* run(): AsyncIterable<ReportRow> {
  const server = await serve({ root: dist, port: 0 });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const idleFramesMs: number[] = [];
    const slugs = process.env.FAULTLINE_BENCH_LESSONS?.split(',') ?? readdirSync(`${dist}learn`);
    const subjects = (await Promise.all(slugs.map((lesson) => listSubjects(server.url, lesson)))).flat();
    const drags: Drag[] = [];
    const stages: { name: string; layouts: number; updates: number; faultFrames: number }[] = [];
    for (const subject of subjects) {
      const { name } = subject;
      const { idleMs, playingMs, faultFrames, ...counts } = await withSubject(
        browser,
        subject,
        async (page, panel) => {
          const devTools = await page.context().newCDPSession(page);
          const sample = await sampleIdleAndPlaying(page, devTools, panel);
          drags.push(...(await measureDrags(page, devTools, panel, subject)));
          return sample;
        },
      );
      if (faultFrames !== null) stages.push({ name, faultFrames, ...counts });
      idleFramesMs.push(...idleMs);
      const lateMs = LATE_FACTOR * median(idleMs);
      const getLateFraction = (intervalsMs: number[]) =>
        intervalsMs.filter((ms) => ms > lateMs).length / intervalsMs.length;
      yield {
        label: `late frames, ${name}, CPU ${CPU_SLOWDOWN} times slower`,
        measured: `${formatPercent(getLateFraction(playingMs))} of ${playingMs.length}, idle page ${formatPercent(getLateFraction(idleMs))}`,
        goal: `under ${100 * goals.lateFraction} %`,
        isMet: getLateFraction(playingMs) < goals.lateFraction,
      };
    }

    yield* [
      {
        label: 'layouts while playing, against updates of the panel and its announcements',
        measured: stages.map(({ name, layouts, updates }) => `${name} ${layouts}/${updates}`).join(', '),
        goal: 'none without an update',
        isMet: stages.every(({ layouts, updates }) => layouts <= updates),
      },
      {
        label: 'frames until a crash is on the stage',
        measured: stages.map(({ name, faultFrames }) => `${name} ${faultFrames}`).join(', '),
        goal: '1',
        isMet: stages.every(({ faultFrames }) => faultFrames === 1),
      },
    ];
    for (const what of Object.keys(DRAG_PATHS)) yield* reportDrags(what, drags, median(idleFramesMs));
  } finally {
    await browser.close();
    await server.close();
  }
}
