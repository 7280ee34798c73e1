import type { Page } from './fixtures';

/** Returns the heights, in pixels, of the visible elements that stay in place when the page scrolls vertically. */
export const getPinnedHeights = (page: Page) =>
  page.locator('body *').evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { position, top, bottom } = getComputedStyle(element);
        return position === 'fixed' || (position === 'sticky' && (top !== 'auto' || bottom !== 'auto'));
      })
      .map((element) => element.clientHeight)
      .filter((height) => height > 0),
  );
