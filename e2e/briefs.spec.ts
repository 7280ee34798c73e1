// The cards of a brief. play.spec.ts wins every brief by taps.
import lastPizza from '../lessons/isolation/brief';
import { button, getByPart, waitForPage } from './support/actions';
import { attack, buildDesign, card, openTray, readOrder, solveBrief } from './support/cards';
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
  await open(page, 'last-pizza');
  await solveBrief(page, lastPizza, 'begin lock take ticket commit thank', keyboardDriver(page));
  await page.reload();
  await expect(getByPart(page, 'headline')).toContainText(`You win ${lastPizza.rematch.headline}`);
});

test('leads the keyboard’s focus to the cards, and to the answers', async ({ page }) => {
  await open(page, 'last-pizza');
  await openTray(page, keyboardDriver(page));
  await expect(card(page, 'check').getByRole('button').first()).toBeFocused();
  await button(page, 'Reset').click();
  await buildDesign(page, 'begin lock take ticket commit thank');
  await attack(page);
  await button(page, 'Go to part 2').press('Enter');
  await page.keyboard.press('Tab');
  await expect(getByPart(page, 'reason-question').getByRole('button').first()).toBeFocused();
});

test('drags cards in and out, undoes that, and keeps a draft', { tag: '@firefox' }, async ({ page }) => {
  const drag = async (id: string, target: string) => {
    const [from, to] = [await getGrip(page, id), await getGrip(page, target, -20)];
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 15 });
    await page.mouse.up();
  };
  await open(page, 'charge-once');
  await openTray(page);
  await drag('lock', 'charge');
  await expect.poll(() => readOrder(page)).toEqual(['look-up', 'lock', 'charge', 'save', 'receipt']);
  await drag('look-up', 'insert');
  await expect.poll(() => readOrder(page)).toEqual(['lock', 'charge', 'save', 'receipt']);
  // The library swallows clicks for a moment after a drag.
  await expect(async () => {
    await button(page, 'Undo').click();
    expect(await readOrder(page)).toContain('look-up');
  }).toPass();
  await page.reload();
  await expect.poll(() => readOrder(page)).toEqual(['look-up', 'lock', 'charge', 'save', 'receipt']);
});

test('shows one failure first, plays any mark of the map, and clears the marks on an edit', async ({
  page,
  axe,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'charge-once');
  await button(page, 'Attack').click();
  await expect(getByPart(page, 'caption')).toContainText(/^Fatal step.* crashes/);
  await axe('the end of a replay');
  await button(page, 'All failures').click();
  await axe('the failure map');
  await button(page, 'Too slow: Nora pays twice').click();
  await expect(page.locator('[data-key-step]')).toContainText('too slow');
  await button(page, 'Change the cards').click();
  await expect(getByPart(page, 'mark')).toHaveText(['Too slow: Nora pays twice']);
  await button(page, 'Remove: Save the key').click();
  await expect(getByPart(page, 'mark')).toHaveCount(0);
  await axe('the tray');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('drags a card with a finger, holds on the fatal step, and then shows the harm', async ({ page }) => {
    await open(page, 'last-pizza');
    const [from, to] = [await getGrip(page, 'ticket'), await getGrip(page, 'set', -20)];
    const session = await page.context().newCDPSession(page);
    for (let i = 0; i <= 10; i++) {
      const touchPoints = [{ x: from.x, y: from.y + ((to.y - from.y) * i) / 10 }];
      await session.send('Input.dispatchTouchEvent', {
        type: i === 0 ? 'touchStart' : 'touchMove',
        touchPoints,
      });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(() => readOrder(page)).toEqual(['check', 'begin', 'ticket', 'set', 'commit', 'thank']);
    await page.reload();
    await button(page, 'Attack').tap();
    await getByPart(page, 'caption').filter({ hasText: 'Fatal step' }).waitFor();
    await button(page, 'Pause').tap();
    await expect(button(page, 'Play')).toBeInViewport();
    await expect(page.locator('[data-key-step=fatal]')).toContainText('Save the stock that you read');
    await expect(getByPart(page, 'design-stage')).toBeInViewport({ ratio: 0.99 });
    await expect(getByPart(page, 'step-number').filter({ visible: true })).toHaveCount(9);
    await expect(getByPart(page, 'headline')).toHaveCount(0);
    // A second tap so soon would count as half of a double tap.
    await button(page, 'Play').press('Enter');
    await expect(page.getByText('Hey, that’s my pizza')).toBeInViewport();
    for (const part of ['headline', 'design-stage'])
      await expect(getByPart(page, part)).toBeInViewport({ ratio: 0.99 });
  });

  test('asks which card to replace, and keeps the move buttons under the finger', async ({ page }) => {
    await open(page, 'last-pizza');
    await openTray(page);
    await card(page, 'lock').tap();
    await expect(page.getByText('Which card should it replace?')).toBeInViewport();
    await card(page, 'check').tap();
    const box = await button(page, 'Move down').boundingBox();
    for (const index of [1, 2, 3, 4]) {
      await button(page, 'Move down').tap();
      await expect.poll(async () => (await readOrder(page)).indexOf('lock')).toBe(index);
      expect(await button(page, 'Move down').boundingBox()).toEqual(box);
    }
  });
});

test('hides an article’s explanation until the right reason, and then offers an attack by hand', async ({
  page,
  axe,
}) => {
  await page.goto('learn/isolation/');
  await waitForPage(page);
  await page
    .getByRole('heading', { name: lastPizza.title })
    .first()
    .evaluate((heading) => heading.scrollIntoView());
  const frame = page.locator('[data-kind=brief]');
  const conclusion = getByPart(page, 'conclusion');
  await buildDesign(frame, 'begin lock set ticket commit thank');
  await attack(frame);
  await button(frame, 'Go to part 2').click();
  await button(frame, /one after another/).click();
  await expect(frame).toContainText('They run at the same time');
  await expect(conclusion).toHaveCount(0);
  await axe('the question');
  await button(frame, /sees the change/).click();
  await expect(conclusion).toHaveCount(1);
  await button(frame, 'Attack by hand').click();
  await button(page, 'Back').click();
  await expect(getByPart(frame, 'headline')).toContainText('You win');
});
