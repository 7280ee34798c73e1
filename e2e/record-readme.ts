/**
 * Records the README's animation and the home page's link preview:
 * `npm run build`, then `node --import @oxc-node/core/register e2e/record-readme.ts`.
 * It needs ffmpeg on the PATH. The page's clock moves only between frames, so a slow machine drops none.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium, type Locator, type Page } from '@playwright/test';
import { ensureBrowser } from '../src/tooling/scripts/browsers.mjs';
import { serve } from '../src/tooling/scripts/serve.mjs';
import { button, getByPart, waitForPage } from './support/actions';
import { getBox, getCentre, move, type Point } from './support/stage';

const DIST = fileURLToPath(new URL('../dist/', import.meta.url));
const GIF_FILE = fileURLToPath(new URL('../.github/playground.gif', import.meta.url));
const PREVIEW_FILE = fileURLToPath(new URL('../public/preview.png', import.meta.url));
const FRAME_MS = 80;
const MAX_FRAMES = 500;

/** Runs in the page. Screenshots don't show the real pointer. */
function drawPointer(): void {
  const pointer = document.body.appendChild(document.createElement('div'));
  pointer.style.cssText = `position: fixed; z-index: 9999; width: 28px; height: 28px; margin: -14px;
    border: 3px solid #111; border-radius: 50%; box-shadow: 0 0 0 2px #fff; pointer-events: none`;
  for (const type of ['pointermove', 'pointerdown', 'pointerup'] as const)
    addEventListener(
      type,
      ({ x, y, buttons }) => {
        Object.assign(pointer.style, {
          left: `${x}px`,
          top: `${y}px`,
          background: buttons ? '#1119' : '#fff5',
        });
      },
      { capture: true },
    );
}

/** Runs in the page. CSS animations ignore Playwright's clock. */
function advanceAnimations(elapsedMs: number): void {
  for (const animation of document.getAnimations()) {
    // One that follows the scroll position has no time.
    if (animation.playState === 'finished' || animation.timeline !== document.timeline) continue;
    const timeMs = (animation.playState === 'paused' ? Number(animation.currentTime) : 0) + elapsedMs;
    animation.pause();
    animation.currentTime = timeMs;
    if (timeMs >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish();
  }
}

/** Moves the mouse and the clock, and collects a PNG image of `panel` for each frame. */
async function createRecorder(panel: Locator) {
  const page = panel.page();
  const clip = await getBox(panel);
  const frames: Buffer[] = [];
  let position = move(clip, clip.width / 2, 30);

  async function captureFrame(): Promise<void> {
    if (frames.length >= MAX_FRAMES)
      throw new Error(`The recording hasn't ended after ${MAX_FRAMES} frames.`);
    await page.clock.runFor(FRAME_MS);
    await page.evaluate(advanceAnimations, FRAME_MS);
    frames.push(await page.screenshot({ clip }));
  }

  async function moveTo(target: Point, durationMs: number): Promise<void> {
    const count = Math.round(durationMs / FRAME_MS);
    for (let i = 1; i <= count; i++) {
      const share = (1 - Math.cos((Math.PI * i) / count)) / 2;
      const { x, y } = move(position, (target.x - position.x) * share, (target.y - position.y) * share);
      await page.mouse.move(x, y);
      await captureFrame();
    }
    position = target;
  }

  return { frames, captureFrame, moveTo, wait: (durationMs: number) => moveTo(position, durationMs) };
}

/** Plays the playground of the CAP lesson: a guess, a partition, and the wrong answer that it explains. */
async function recordPlayground(page: Page): Promise<Buffer[]> {
  await page.setViewportSize({ width: 1090, height: 760 });
  await page.clock.install({ time: 0 });
  await page.goto('learn/cap/#sandbox');
  await waitForPage(page);
  const panel = getByPart(page, 'playground');
  await panel.scrollIntoViewIfNeeded();
  await page.clock.pauseAt(3_600_000);
  await page.evaluate(drawPointer);
  const { frames, captureFrame, moveTo, wait } = await createRecorder(panel);

  async function drag(from: Point, to = from): Promise<void> {
    await moveTo(from, 560);
    await page.mouse.down();
    await moveTo(to, to === from ? FRAME_MS : 960);
    await page.mouse.up();
  }

  await wait(2400);
  for (const name of ['Only Bob', 'Cut B off', 'Run faster'])
    await drag(await getCentre(button(panel, name)));
  while ((await button(panel, 'See why').count()) === 0) await captureFrame();
  await wait(3200);
  await drag(await getCentre(button(panel, 'See why')));
  await wait(4000);
  return frames;
}

async function writePreview(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1200, height: 630 });
  await page.goto('');
  await waitForPage(page);
  await page.screenshot({ path: PREVIEW_FILE, animations: 'disabled' });
}

function writeGif(frames: readonly Buffer[]): void {
  const palette = 'split[a][b];[a]palettegen=max_colors=128[p];[b][p]paletteuse=dither=none';
  const input = ['-f', 'image2pipe', '-framerate', String(1000 / FRAME_MS), '-i', '-'];
  execFileSync('ffmpeg', ['-v', 'error', '-y', ...input, '-vf', palette, GIF_FILE], {
    input: Buffer.concat(frames),
  });
}

if (spawnSync('ffmpeg', ['-version']).status !== 0)
  throw new Error('The recording needs ffmpeg. Install it, and put it on your PATH.');
if (!existsSync(DIST)) throw new Error('There is no site to record. Run `npm run build` first.');

const browser = await chromium.launch({ executablePath: (await ensureBrowser('chromium')).path });
const server = await serve({ root: DIST });
try {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block' });
  await writePreview(page);
  const frames = await recordPlayground(page);
  writeGif(frames);
  console.log(`Wrote ${frames.length} frames to ${GIF_FILE}. Look at them before you commit.`);
} finally {
  await browser.close();
  await server.close();
}
