// Measures the built lessons: late frames, layouts and the delay of a fault on each stage beside an idle page, and
// how fast each stage redraws while a slider, the playhead or a fault is dragged. Run `npm run build` first.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium, type Locator, type Page } from '@playwright/test';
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
      watchDrag(timeline: Element): void;
      getRedraws(): number[];
      moveSlider(slider: Element, share: number): Promise<SliderMove>;
    };
  }
}

interface SliderMove {
  /** From the input to the end of the first frame that shows a changed run. Null if the run didn't change. */
  readonly redrawMs: number | null;
  /** Zero if no task took over 50 ms, the browser's reporting threshold. */
  readonly longestTaskMs: number;
}

const SAMPLE_MS = 6_000;
/** Enough for the median frame. */
const IDLE_SAMPLE_MS = 1_000;
/** Frames are sampled at about the speed of a mid-range phone. */
const CPU_SLOWDOWN = 4;
/** A frame is late if it takes this many times the idle page's median frame. */
const LATE_FACTOR = 1.5;
/** Where each slider is moved to, as shares of its range. */
const SLIDER_POSITIONS = [0.75, 0.25, 1, 0, 0.5];
/** A drag crosses this share of the timeline, in this many moves. */
const DRAG = { share: 0.5, moves: 30 };
const DRAG_SAMPLE_MS = 4_000;
const goals = { lateFraction: 0.05, redrawFrames: 2, longestTaskMs: 100 };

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

const getSlider = (panel: Locator) => panel.locator('[data-part=controls]').getByRole('slider').first();

/** Measures one page at rest, and then playing until the run or the sample ends. */
async function sampleIdleAndPlaying(page: Page, panel: Locator) {
  const devTools = await page.context().newCDPSession(page);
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
  return {
    idleMs,
    playingMs,
    layouts,
    updates,
    faultFrames,
    hasSlider: (await getSlider(panel).count()) > 0,
  };
}

/** Moves the first slider to several stops, at the CPU's full speed. */
async function moveFirstSlider(_page: Page, panel: Locator): Promise<SliderMove[]> {
  const slider = getSlider(panel);
  const moves: SliderMove[] = [];
  for (const position of SLIDER_POSITIONS) {
    moves.push(
      await slider.evaluate((input, share) => window.lessonProbes.moveSlider(input, share), position),
    );
  }
  return moves;
}

type Box = NonNullable<Awaited<ReturnType<Locator['boundingBox']>>>;

interface Drag {
  /** The median, at the CPU's full speed. */
  readonly redrawMs: number;
  /** With the CPU slowed down. */
  readonly framesMs: readonly number[];
}

/** Drags with the real mouse, once at full speed and once slowed down. A span needs a fault, so a node crashes first. */
async function dragOnTimeline(page: Page, panel: Locator, isSpan: boolean): Promise<Drag> {
  const timeline = panel.locator('[data-part=timeline]');
  await panel.locator('[data-target]').nth(1).press('Enter');
  await panel.getByRole('button', { name: 'Skip to the result' }).dispatchEvent('click');
  const grip = isSpan
    ? timeline.locator('[data-handle=from], [data-part=fault-bar] svg').first()
    : timeline.getByLabel('Playhead');
  const [box, { width }] = (await Promise.all([grip.boundingBox(), timeline.boundingBox()])) as [Box, Box];
  // The playhead starts where the axis does, because a crash can end a run almost at once.
  const gutter = await timeline.evaluate(({ style }) =>
    Number.parseFloat(style.getPropertyValue('--gutter')),
  );
  const [x, y] = [box.x + (isSpan ? box.width / 2 : gutter), box.y + box.height / 2];
  const moveTo = (step: number) => page.mouse.move(x + (step * DRAG.share * width) / DRAG.moves, y);
  await moveTo(0);
  await timeline.evaluate((element) => window.lessonProbes.watchDrag(element));
  await page.mouse.down();
  for (let step = 1; step <= DRAG.moves; step++) await moveTo(step).then(() => page.waitForTimeout(30));
  const redrawMs = median(await page.evaluate(() => window.lessonProbes.getRedraws()));
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  let isSampling = true;
  const frames = page
    .evaluate((ms) => window.lessonProbes.sampleFrames(ms), DRAG_SAMPLE_MS)
    .finally(() => {
      isSampling = false;
    });
  for (let step = 0; isSampling; step++) await moveTo(Math.abs(DRAG.moves - (step % (2 * DRAG.moves))));
  return { redrawMs, framesMs: await frames };
}

/** Measures both drags on each lesson's opening. */
async function* measureDrags(
  browser: Browser,
  subjects: readonly Subject[],
  idleMs: number,
): AsyncIterable<ReportRow> {
  for (const [what, isSpan] of [
    ['the playhead', false],
    ['a fault', true],
  ] as const) {
    const drags: { name: string; frames: number; late: number }[] = [];
    for (const subject of subjects.filter(({ puzzleIndex }) => puzzleIndex === 0)) {
      const { redrawMs, framesMs } = await withSubject(browser, subject, (page, panel) =>
        dragOnTimeline(page, panel, isSpan),
      );
      const late = framesMs.filter((ms) => ms > LATE_FACTOR * idleMs).length / framesMs.length;
      drags.push({ name: subject.name, frames: redrawMs / idleMs, late });
    }
    const listWorst = (key: 'frames' | 'late', format: (value: number) => string) =>
      `median ${format(median(drags.map((drag) => drag[key])))} (worst: ${drags
        .toSorted((a, b) => b[key] - a[key])
        .slice(0, 6)
        .map((drag) => `${drag.name} ${format(drag[key])}`)
        .join(', ')})`;
    yield {
      label: `dragging ${what}, idle frames from input to redraw`,
      measured: listWorst('frames', (frames) => frames.toFixed(1)),
      goal: `at most ${goals.redrawFrames} on every stage`,
      isMet: drags.every(({ frames }) => frames <= goals.redrawFrames),
    };
    yield {
      label: `dragging ${what}, late frames, CPU ${CPU_SLOWDOWN} times slower`,
      measured: listWorst('late', formatPercent),
      goal: `under ${100 * goals.lateFraction} %`,
      isMet: drags.every(({ late }) => late < goals.lateFraction),
    };
  }
}

export async function* run(): AsyncIterable<ReportRow> {
  const server = await serve({ root: dist, port: 0 });
  const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
  try {
    const idleFramesMs: number[] = [];
    const slugs = process.env.FAULTLINE_BENCH_LESSONS?.split(',') ?? readdirSync(`${dist}learn`);
    const subjects = (await Promise.all(slugs.map((lesson) => listSubjects(server.url, lesson)))).flat();
    const sliderSubjects: Subject[] = [];
    const stages: { name: string; layouts: number; updates: number; faultFrames: number }[] = [];
    for (const subject of subjects) {
      const { name } = subject;
      const { idleMs, playingMs, faultFrames, hasSlider, ...counts } = await withSubject(
        browser,
        subject,
        sampleIdleAndPlaying,
      );
      if (faultFrames !== null) stages.push({ name, faultFrames, ...counts });
      if (hasSlider) sliderSubjects.push(subject);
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

    const lessons: { name: string; frames: number; longestTaskMs: number }[] = [];
    for (const subject of sliderSubjects) {
      const { name } = subject;
      const moves = await withSubject(browser, subject, moveFirstSlider);
      const redrawsMs = moves.flatMap(({ redrawMs }) => redrawMs ?? []);
      lessons.push({
        name,
        frames: redrawsMs.length > 0 ? median(redrawsMs) / median(idleFramesMs) : Number.POSITIVE_INFINITY,
        longestTaskMs: Math.max(...moves.map((move) => move.longestTaskMs)),
      });
    }
    const listWorst = (key: 'frames' | 'longestTaskMs', digits: number) =>
      lessons
        .toSorted((a, b) => b[key] - a[key])
        .slice(0, 5)
        .map((lesson) => `${lesson.name} ${lesson[key].toFixed(digits)}`)
        .join(', ');
    const medianFrames = median(lessons.map(({ frames }) => frames));
    yield* [
      {
        label: 'layouts while playing, against updates of the panel',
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
      {
        label: 'slider input to redraw, median stage',
        measured: `${medianFrames.toFixed(1)} idle frames (slowest: ${listWorst('frames', 1)})`,
        goal: `at most ${goals.redrawFrames}`,
        isMet: medianFrames <= goals.redrawFrames,
      },
      {
        label: 'longest task after slider input, in ms',
        measured: listWorst('longestTaskMs', 0),
        goal: `at most ${goals.longestTaskMs}`,
        isMet: lessons.every(({ longestTaskMs }) => longestTaskMs <= goals.longestTaskMs),
      },
    ];
    yield* measureDrags(browser, subjects, median(idleFramesMs));
  } finally {
    await browser.close();
    await server.close();
  }
}
