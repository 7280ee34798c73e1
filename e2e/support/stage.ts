// Locators and actions for the stage.
import type { Locator, Page } from '@playwright/test';
import { button, playhead, readTimeMs } from './actions';
import type { InputDriver } from './input-driver';

/** Finds the description of the nodes and faults that a screen reader gets. */
export const stageText = (frame: Locator): Locator => frame.locator('[data-part=stage-text]');

export const nodeTarget = (frame: Locator, id: string): Locator => frame.locator(`[data-target="${id}"]`);
/** Only a picked tool gives links a button. */
export const linkTarget = (frame: Locator, a: string, b: string): Locator =>
  frame.locator(`[data-target="link ${a} ${b}"], [data-target="link ${b} ${a}"]`);

/** @param kind Of the first such message in the lanes. */
export const arrowHead = (frame: Locator, kind: string): Locator =>
  frame.locator(`[data-head^="${kind} 1 "]`);

/** Clicks the timeline's axis at a time. Two earlier clicks measure its scale. */
export async function scrubTo(frame: Locator, timeMs: number): Promise<void> {
  // In Firefox, `scrollIntoViewIfNeeded` also scrolls to an element that is in view.
  await playhead(frame).evaluate((input) => input.scrollIntoView({ block: 'nearest', behavior: 'instant' }));
  async function clickAt(share: number): Promise<number> {
    const { x, y, width, height } = await getBox(playhead(frame));
    await frame.page().mouse.click(x + share * width, y + height / 2);
    return readTimeMs(frame);
  }
  const [earlyMs, lateMs] = [await clickAt(0.3), await clickAt(0.6)];
  await clickAt(0.3 + (0.3 * (timeMs - earlyMs)) / (lateMs - earlyMs));
}

/** Picks the first lesson's link with the picked tool, and then one of its faults. */
const selectLinkFault = (frame: Locator, label: string, input: InputDriver) =>
  input.selectMenuItem(linkTarget(frame, 'browser', 'payment'), label);

export async function dropRequest(frame: Locator, input: InputDriver): Promise<void> {
  await input.press(button(frame, 'Drop'));
  await selectLinkFault(frame, 'Drop “charge.*', input);
}

export async function getBox(element: Locator) {
  const box = await element.boundingBox();
  if (!box) throw new Error(`${element} has no bounding box.`);
  return box;
}

export type Point = { readonly x: number; readonly y: number };

export const move = ({ x, y }: Point, dx: number, dy: number): Point => ({ x: x + dx, y: y + dy });

/** Returns the point in the middle of these elements. */
export async function getCentre(...elements: Locator[]): Promise<Point> {
  const boxes = await Promise.all(elements.map(getBox));
  return boxes.reduce(
    (sum, { x, y, width, height }) =>
      move(sum, (x + width / 2) / boxes.length, (y + height / 2) / boxes.length),
    { x: 0, y: 0 },
  );
}

export const getLinkCentre = (frame: Locator, a = 'browser', b = 'payment') =>
  getCentre(nodeTarget(frame, a), nodeTarget(frame, b));

export async function dragAndHold({ mouse }: Page, from: Point, to: Point): Promise<void> {
  await mouse.move(from.x, from.y);
  await mouse.down();
  await mouse.move(to.x, to.y, { steps: 4 });
}

export async function drag(page: Page, from: Point, to: Point): Promise<void> {
  await dragAndHold(page, from, to);
  await page.mouse.up();
}

/** Samples an element's place in the window on every frame. The returned function gives its largest move, in pixels. */
export async function watchPosition(element: Locator): Promise<() => Promise<number>> {
  const watcher = await element.evaluateHandle((node) => {
    const start = node.getBoundingClientRect();
    const state = { maxMove: 0 };
    const sample = () => {
      const box = node.getBoundingClientRect();
      const moves = (['left', 'top', 'right'] as const).map((edge) => Math.abs(box[edge] - start[edge]));
      state.maxMove = Math.max(state.maxMove, ...moves);
      requestAnimationFrame(sample);
    };
    sample();
    return state;
  });
  return () => watcher.evaluate(({ maxMove }) => maxMove);
}
