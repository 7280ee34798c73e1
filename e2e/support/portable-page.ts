// Actions and assertions that work in all three engines, with real mouse and keyboard input. WebKitGTK is driven over
// WebDriver, so they can't use Playwright's locators.
import { expect } from '@playwright/test';

/** The part of Playwright's `Page` that `webkit-page.ts` provides too. */
export interface PortablePage {
  goto(url: string): Promise<unknown>;
  goBack(): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  mouse: { move(x: number, y: number): Promise<void>; down(): Promise<void>; up(): Promise<void> };
  keyboard: { press(key: string): Promise<void> };
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Only catches hangs. */
const TIMEOUT = { timeout: 60_000, intervals: [100] };

/** Returns the first rendered match whose accessible label or text contains `text`. Runs in the page. */
function findElement(selector: string, text: string): Element | undefined {
  return [...document.querySelectorAll(selector)].find(
    (element) =>
      element.getClientRects().length > 0 &&
      !element.closest('[inert]') &&
      `${element.ariaLabel ?? ''} ${element.textContent}`.replace(/\s+/g, ' ').includes(text),
  );
}

/** Calls `read` in the page with the element, or returns null if there is none. `read` can't use outer variables. */
async function readElement<T>(
  page: PortablePage,
  selector: string,
  text: string,
  read: (element: Element) => T,
) {
  const found = `(${findElement})(${JSON.stringify(selector)}, ${JSON.stringify(text)})`;
  return (await page.evaluate(`((element) => (element ? (${read})(element) : null))(${found})`)) as T | null;
}

/** Waits until a rendered element matches `selector` and contains `text`. */
export const expectText = (page: PortablePage, selector: string, text = ''): Promise<void> =>
  expect
    .poll(() => readElement(page, selector, text, () => true), {
      ...TIMEOUT,
      message: `${selector} “${text}”`,
    })
    .toBe(true);

/** Waits until the top of such an element is in the window. Doesn't scroll. */
export const expectInView = (page: PortablePage, selector: string, text = ''): Promise<void> =>
  expect
    .poll(
      () =>
        readElement(page, selector, text, (element) => {
          const { top } = element.getBoundingClientRect();
          return top > -2 && top < innerHeight;
        }),
      { ...TIMEOUT, message: `${selector} “${text}” is in view` },
    )
    .toBe(true);

/** Scrolls to an element if need be, and returns its centre once it holds still and nothing covers it. */
export async function reveal(page: PortablePage, selector: string, text = ''): Promise<Point> {
  let previous: Point | null = null;
  const isSteady = async () => {
    const centre = await readElement(page, selector, text, (element) => {
      const { left, top, width, height } = element.getClientRects()[0] as DOMRect;
      const point = { x: left + width / 2, y: top + height / 2 };
      if (element.contains(document.elementFromPoint(point.x, point.y))) return point;
      element.scrollIntoView({ block: 'center', behavior: 'instant' });
      return null;
    });
    const isSame = centre !== null && centre.x === previous?.x && centre.y === previous.y;
    previous = centre;
    return isSame;
  };
  await expect.poll(isSteady, { ...TIMEOUT, message: `${selector} “${text}” can be reached` }).toBe(true);
  return previous as unknown as Point;
}

/** Presses the mouse on an element, moves it by `dx` pixels to the right, and releases it. */
export async function drag(page: PortablePage, selector: string, dx: number): Promise<void> {
  const { x, y } = await reveal(page, selector);
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (const share of [0.25, 0.5, 0.75, 1]) await page.mouse.move(x + dx * share, y);
  await page.mouse.up();
}

export async function click(page: PortablePage, selector: string, text = ''): Promise<void> {
  const { x, y } = await reveal(page, selector, text);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.up();
}
