// Real touch input, sent through CDP.
import type { Locator, Page } from '@playwright/test';
import type { Point } from './stage';

const MOVE_COUNT = 12;
/** Drifts sideways, as a real thumb does. */
export const SWIPE_UP = { x: 14, y: -180 };

/** Touches `target` at a fraction of its width, moves by `distance` in pixels, and returns how far the page scrolled. */
export async function touch(
  target: Locator,
  fraction: number,
  distance?: Point,
  block: ScrollLogicalPosition = 'center',
): Promise<number> {
  const start = await target.evaluate(
    (element, { fraction, block }) => {
      element.scrollIntoView({ block, behavior: 'instant' });
      const { left, top, width, height } = element.getBoundingClientRect();
      return { x: left + 8 + fraction * (width - 16), y: top + height / 2 };
    },
    { fraction, block },
  );
  return touchAt(target.page(), start, distance);
}

/** Like `touch`, from a point of the window. */
export async function touchAt(page: Page, start: Point, distance?: Point): Promise<number> {
  const startScrollY = await page.evaluate(() => scrollY);
  const cdp = await page.context().newCDPSession(page);
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Point[]) =>
    cdp.send('Input.dispatchTouchEvent', { type, touchPoints });
  await send('touchStart', [{ x: start.x, y: start.y }]);
  for (let i = 1; distance && i <= MOVE_COUNT; i++) {
    // Slows down, because a fling would swallow the next touch.
    const progress = 1 - (1 - i / MOVE_COUNT) ** 4;
    await send('touchMove', [{ x: start.x + progress * distance.x, y: start.y + progress * distance.y }]);
  }
  await send('touchEnd', []);
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  );
  return (await page.evaluate(() => scrollY)) - startScrollY;
}
