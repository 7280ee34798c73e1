// axe gives no verdict on text under a link that covers its whole card, so this measures the contrast itself.
import { waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

/** Lists the page's HTML texts with less than 4.5:1 against the backgrounds of their ancestors. */
const listLowContrast = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
    if (!canvas) throw new Error('There is no canvas.');
    /** Paints over what is there, and returns the relative luminance of the result. */
    const paint = (colour: string): number => {
      canvas.fillStyle = colour;
      canvas.fillRect(0, 0, 1, 1);
      const [r = 0, g = 0, b = 0] = Array.from(canvas.getImageData(0, 0, 1, 1).data, (byte) =>
        byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
      );
      return 0.2126 * r + 0.7152 * g + 0.0722 * b;
    };
    const paintBackground = (element: Element): number => {
      if (element.parentElement) paintBackground(element.parentElement);
      return paint(getComputedStyle(element).backgroundColor);
    };
    const hasText = ({ childNodes }: Element) =>
      [...childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
    return [...document.querySelectorAll('main :not(svg *, [aria-disabled=true], [aria-disabled=true] *)')]
      .filter((element) => hasText(element) && element.checkVisibility({ visibilityProperty: true }))
      .flatMap((element) => {
        const pair = [paintBackground(element) + 0.05, paint(getComputedStyle(element).color) + 0.05];
        const ratio = Math.max(...pair) / Math.min(...pair);
        return ratio < 4.5 ? `${element.textContent}: ${ratio.toFixed(1)}` : [];
      });
  });

for (const colorScheme of ['light', 'dark'] as const)
  test.describe(`in the ${colorScheme} theme`, () => {
    test.use({ colorScheme, reducedMotion: 'reduce' });

    test('the course’s cards are readable, whichever is suggested, and for a returning learner', async ({
      page,
    }) => {
      await page.goto('course/');
      await waitForPage(page);
      await page.locator('#essentials > li').evaluateAll((cards) => {
        for (const card of cards) card.setAttribute('data-suggested', 'true');
      });
      expect(await listLowContrast(page)).toEqual([]);
      await page.locator('html').evaluate((html) => html.setAttribute('data-visitor', 'returning'));
      expect(await listLowContrast(page)).toEqual([]);
    });

    test('the other pages with cards are readable', async ({ page }) => {
      for (const path of [
        '',
        'tour/',
        'lab/',
        'tools/',
        'practice/?topic=clocks',
        'course/summary/',
        'learn/cap/',
      ]) {
        await page.goto(path);
        await waitForPage(page);
        expect.soft(await listLowContrast(page), `/${path}`).toEqual([]);
      }
    });
  });

test('finds a link in its usual colour on the suggested card', async ({ page }) => {
  await page.goto('course/');
  await waitForPage(page);
  await page.getByRole('link', { name: 'final test', exact: true }).evaluate((link) => {
    link.closest('li')?.setAttribute('data-suggested', 'true');
    link.style.color = 'var(--link)';
  });
  expect(await listLowContrast(page)).toEqual(['final test: 2.6']);
});
