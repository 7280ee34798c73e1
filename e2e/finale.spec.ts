// The game's finale at /play/finale/. play.spec.ts reaches it from the last level, also offline.
import { button, getByPart, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

const slider = (page: Page) => page.getByRole('slider', { name: 'Messages lost' });
const fix = (page: Page) => page.getByRole('switch', { name: /^Your fix/ });

/** Returns the places of the customers with this highlight. */
const listCustomers = (page: Page, highlight: string) =>
  getByPart(page, 'customer').evaluateAll(
    (faces, wanted) => faces.flatMap((face, i) => (face.dataset.highlight === wanted ? i : [])),
    highlight,
  );

async function openShop(page: Page): Promise<void> {
  await page.goto('play/finale/');
  await waitForPage(page);
  await expect(getByPart(page, 'customer')).toHaveCount(100);
  await expect(getByPart(page, 'headline')).toHaveCount(0);
  await button(page, 'Open the shop').press('Enter');
  await expect(getByPart(page, 'feedback')).toContainText('Drag the loss further up.');
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
]) {
  test(`the fix spares those who paid twice, at ${viewport.width} × ${viewport.height}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openShop(page);
    const sliderBox = await slider(page).boundingBox();
    const firstVictims = await listCustomers(page, 'harm');

    await slider(page).press('End');
    await expect(getByPart(page, 'feedback')).toContainText('Switch your fix on.');
    const [victims, uncharged] = [await listCustomers(page, 'harm'), await listCustomers(page, 'waiting')];
    expect(victims.length).toBeGreaterThan(firstVictims.length);
    await expect(getByPart(page, 'headline')).toHaveText(`${victims.length} of 100 charged twice`);

    await fix(page).press('Space');
    await expect(getByPart(page, 'headline')).toHaveText('Nobody charged twice');
    expect(await listCustomers(page, 'ok')).toEqual(victims);
    await expect(page.getByRole('list', { name: 'Customers' })).toContainText(
      `${uncharged.length} not charged`,
    );
    expect(await slider(page).boundingBox()).toEqual(sliderBox);
    await expect(getByPart(page, 'next')).toBeInViewport({ ratio: 1 });
    await getByPart(page, 'next').press('Enter');
    await expect(page).toHaveURL(/play\/end\/$/);
  });
}

for (const colorScheme of ['light', 'dark'] as const) {
  test(`takes the fix first and no loss, without axe violations (${colorScheme})`, async ({ page, axe }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await openShop(page);
    await axe('the finale, broken');
    await fix(page).check();
    await expect(getByPart(page, 'feedback')).toContainText('your fix saved');
    await axe('the finale, fixed');
    await slider(page).press('Home');
    await expect(getByPart(page, 'feedback')).toContainText('your fix had nothing to do');
  });
}
