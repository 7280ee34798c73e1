// The figure in a frame on somebody else's page: parts hidden, faults locked, and storage that is forbidden.
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/hands';
import { button, lessonFigure, ready, result, time, watchClipboard } from './support/steps';

/** A page of the same server that holds nothing but a frame: what a blog would write. */
async function framed(page: Page, address: string) {
  await page.route('**/blog.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><html lang="en"><title>A blog</title><h1>A blog</h1>
        <iframe title="A figure" width="900" height="900" sandbox="allow-scripts allow-same-origin" src="${address}"></iframe></html>`,
    }),
  );
  await page.goto('blog.html');
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('html')).toHaveAttribute('data-ready', '');
  return frame;
}

test('a framed figure plays, hides what it is told to, and keeps hands off when locked', {
  tag: '@firefox',
}, async ({ page }) => {
  const frame = await framed(page, 'embed/neither/?hide=log&lock');
  const figure = frame.getByRole('figure');
  await expect(button(figure, 'Log')).toHaveCount(0);
  await expect(button(figure, 'Table')).toHaveCount(1);
  await expect(figure.getByRole('group', { name: 'Make it fail' })).toHaveCount(0);
  await expect(figure.locator('[data-spot]')).toHaveCount(0);
  await time(figure).press('End');
  await expect(result(figure)).toHaveText('Charged once, and the browser has the receipt.');
});

test('without flags it is whole, and a word that means nothing is passed over', async ({ page }) => {
  const frame = await framed(page, 'embed/neither/?hide=nonsense');
  const figure = frame.getByRole('figure');
  await expect(button(figure, 'Log')).toHaveCount(1);
  await figure.getByRole('slider', { name: 'Requests lost' }).press('End');
  await time(figure).press('End');
  await expect(result(figure)).toHaveText('Nothing was charged. The browser doesn’t know.');
});

test('the code of a figure puts that very run into a frame', { tag: '@smoke' }, async ({ page }) => {
  const copied = await watchClipboard(page);
  await page.goto('learn/neither/');
  await ready(page);
  const figure = lessonFigure(page);
  await figure.getByRole('slider', { name: 'Replies lost' }).press('End');
  await time(figure).press('End');
  await pointer(page).choose(button(figure, 'Share'), 'Copy embed code');
  await expect.poll(copied).toContain('<iframe');
  const address = /src="([^"]+)"/.exec(await copied())?.[1] ?? '';
  const frame = await framed(page, address);
  await expect(result(frame.getByRole('figure'))).toHaveText(
    'The card was charged. The browser doesn’t know.',
  );
  const damaged = await framed(page, `${address.slice(0, -6)}`);
  await expect(damaged.getByText('The run in this link cannot be shown')).toBeVisible();
  await expect(damaged.getByRole('figure')).toBeVisible();
});

test.describe('with storage that throws', () => {
  test.beforeEach(async ({ page }) => {
    await page.addInitScript(() => {
      const forbidden = () => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      };
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, { configurable: true, get: forbidden });
      }
    });
  });

  test('a framed figure works', async ({ page }) => {
    const frame = await framed(page, 'embed/neither/');
    await time(frame.getByRole('figure')).press('End');
    await expect(result(frame.getByRole('figure'))).toHaveText(
      'Charged once, and the browser has the receipt.',
    );
  });

  test('a lesson works, and says that progress is not kept', async ({ page }) => {
    await page.goto('learn/neither/');
    await expect(page.locator('html')).toHaveAttribute('data-ready', '');
    const says = page.locator('article').getByText('This browser does not let the lab keep anything.');
    await expect(says).toBeVisible();
    const bet = page.locator('[data-part=bet]');
    await bet.getByRole('radio', { name: 'Once' }).check({ force: true });
    await button(bet, 'Guessing').click();
    await expect(bet.getByText(/^Your prediction is locked/)).toBeVisible();
  });
});
