// Locators and actions for the stage.
import type { Locator, Page } from '@playwright/test';
import { button, timeSlider } from './actions';
import type { InputDriver } from './input-driver';

/** Finds the description of the nodes and faults that a screen reader gets. */
export const stageText = (figure: Locator): Locator => figure.locator('[data-part=stage-text]');
export const markers = (figure: Locator): Locator => figure.locator('[data-part=marker]');
export const previousTry = (figure: Locator): Locator => figure.locator('[data-part=previous-try]');

export const nodeTarget = (figure: Locator, id: string): Locator => figure.locator(`[data-target="${id}"]`);
/** Only a picked tool gives links a button. */
export const linkTarget = (figure: Locator, a: string, b: string): Locator =>
  figure.locator(`[data-target="link ${a} ${b}"], [data-target="link ${b} ${a}"]`);

/** Returns the time that the scrubber announces, in microseconds. */
export async function readTimeUs(figure: Locator): Promise<number> {
  const text = (await timeSlider(figure).getAttribute('aria-valuetext')) ?? '';
  return Number(text.replace(/[^\d.]/g, '')) * (text.endsWith('milliseconds') ? 1e3 : 1e6);
}

/** Moves the scrubber to its first position at or after a time. Only for a run with an end. */
export async function scrubTo(figure: Locator, us: number): Promise<void> {
  // It skips idle time, so this has to search. That is much faster in the page.
  await timeSlider(figure).evaluate(async (slider: HTMLInputElement, us) => {
    const moveTo = async (position: number) => {
      Reflect.set(HTMLInputElement.prototype, 'value', String(position), slider);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      do await new Promise((resolve) => setTimeout(resolve));
      while (slider.closest('figure')?.textContent.includes('Running…'));
      const text = slider.ariaValueText ?? '';
      return Number(text.replace(/[^\d.]/g, '')) * (text.endsWith('milliseconds') ? 1e3 : 1e6);
    };
    let [low, high] = [0, Number(slider.max)];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((await moveTo(middle)) < us) low = middle + 1;
      else high = middle;
    }
    await moveTo(low);
  }, us);
}

/** Picks the first lesson's link with the picked tool, and then one of its faults. */
const selectLinkFault = (figure: Locator, label: string, input: InputDriver) =>
  input.selectMenuItem(linkTarget(figure, 'browser', 'payment'), label);

export async function dropRequest(figure: Locator, input: InputDriver): Promise<void> {
  await input.press(button(figure, 'Drop'));
  await selectLinkFault(figure, 'Drop “charge.*', input);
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

export const getLinkCentre = (figure: Locator, a = 'browser', b = 'payment') =>
  getCentre(nodeTarget(figure, a), nodeTarget(figure, b));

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
