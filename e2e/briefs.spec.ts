// The cards of a brief. play.spec.ts wins every brief by taps.
import { button, getByPart, waitForPage } from './support/actions';
import { card, openTray, readOrder, solveBrief } from './support/cards';
import { expect, type Page, test } from './support/fixtures';
import { keyboardDriver } from './support/input-driver';

async function open(page: Page, id: string): Promise<void> {
  await page.goto(`play/${id}/`);
  await waitForPage(page);
}

async function getGrip(page: Page, id: string, dy = 0) {
  const box = await card(page, id).locator('[data-part=grip]').boundingBox();
  if (!box) throw new Error(`The card ${id} isn't visible.`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 + dy };
}

test('wins a brief by keyboard', { tag: '@slow' }, async ({ page }) => {
  await open(page, 'last-seat');
  await solveBrief(page, 'begin lock take ticket commit thank', keyboardDriver(page));
  await page.reload();
  await expect(getByPart(page, 'headline')).toContainText('It holds for 2 users and up to 2 failures');
});

test('drags cards in and out, undoes that, and keeps a draft', { tag: '@firefox' }, async ({ page }) => {
  const drag = async (id: string, target: string) => {
    const [from, to] = [await getGrip(page, id), await getGrip(page, target, -20)];
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 15 });
    await page.mouse.up();
  };
  await open(page, 'last-seat');
  await openTray(page);
  await drag('lock', 'take');
  await expect.poll(() => readOrder(page)).toEqual(['check', 'lock', 'take', 'ticket', 'thank']);
  await drag('check', 'set');
  await expect.poll(() => readOrder(page)).toEqual(['lock', 'take', 'ticket', 'thank']);
  // The library swallows clicks for a moment after a drag.
  await expect(async () => {
    await button(page, 'Undo').click();
    expect(await readOrder(page)).toContain('check');
  }).toPass();
  await page.reload();
  await expect.poll(() => readOrder(page)).toEqual(['check', 'lock', 'take', 'ticket', 'thank']);
});

test('shows one failure first, plays any mark of the map, and clears the marks on an edit', async ({
  page,
  axe,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'charge-once');
  await button(page, 'Attack').click();
  await expect(getByPart(page, 'mark')).toHaveCount(1);
  await button(page, 'All failures').click();
  await axe('the failure map');
  await button(page, 'Too slow: Nora pays twice').click();
  await expect(getByPart(page, 'mark')).toHaveText(['Too slow: Nora pays twice']);
  await button(page, 'Remove: Save the key').click();
  await expect(getByPart(page, 'mark')).toHaveCount(0);
  await axe('the tray');
});

test('shows a solution, and then returns to the learner’s cards', async ({ page }) => {
  await open(page, 'last-seat');
  await button(page, 'Show me').click();
  await expect(getByPart(page, 'headline')).toContainText('A solution: It holds');
  await button(page, 'Back to your cards').click();
  await expect.poll(() => readOrder(page)).toEqual(['check', 'take', 'ticket', 'thank']);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('drags a card with a finger, and shows the whole replay with its verdict', async ({ page }) => {
    await open(page, 'last-seat');
    const [from, to] = [await getGrip(page, 'ticket'), await getGrip(page, 'take', -20)];
    const session = await page.context().newCDPSession(page);
    for (let i = 0; i <= 10; i++) {
      const touchPoints = [{ x: from.x, y: from.y + ((to.y - from.y) * i) / 10 }];
      await session.send('Input.dispatchTouchEvent', {
        type: i === 0 ? 'touchStart' : 'touchMove',
        touchPoints,
      });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(() => readOrder(page)).toEqual(['check', 'ticket', 'take', 'thank']);
    await page.reload();
    await button(page, 'Attack').tap();
    for (const part of ['headline', 'board'])
      await expect(getByPart(page, part)).toBeInViewport({ ratio: 0.99 });
  });
});

test('says at a card that it has no slot, until one is free', async ({ page }) => {
  await open(page, 'last-seat');
  await openTray(page);
  for (const id of ['lock', 'set']) await card(page, id).getByRole('button').press('Enter');
  const notice = getByPart(page, 'tray').getByRole('alert');
  await expect(notice).toContainText('All slots are full');
  await button(card(page, 'check'), /^Remove/).click();
  await expect(notice).toHaveCount(0);
});
