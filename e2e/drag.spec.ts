// How a drag ends, with real input. All drags share this, so a fault's bar and a slider stand for them.
import { button, getByPart } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { openArticle } from './support/lesson-puzzles';
import { dragAndHold, getCentre, move, nodeTarget } from './support/stage';

async function cutOffB(page: Page) {
  const frame = await openArticle(page, 'cap');
  await button(frame, 'Partition').click();
  await nodeTarget(frame, 'B').press('Enter');
  const start = frame.getByRole('slider', { name: 'B cut off: start' });
  await start.scrollIntoViewIfNeeded();
  return {
    frame,
    start,
    // It shows its times only during a drag.
    bar: getByPart(frame, 'fault-bar'),
    getStart: () => start.getAttribute('aria-valuetext'),
    findHandle: (end: 'from' | 'to') => getCentre(frame.locator(`[data-handle=${end}]`)),
  };
}

test('Escape cancels a drag, a missed release ends it, and Undo takes back a held key', async ({ page }) => {
  const { frame, start, bar, getStart, findHandle } = await cutOffB(page);
  const initial = await getStart();
  const grip = await findHandle('from');

  await dragAndHold(page, grip, move(grip, 100, 0));
  await expect.poll(getStart).not.toBe(initial);
  await page.keyboard.press('Escape');
  await page.mouse.move(grip.x + 150, grip.y);
  await page.mouse.up();
  await expect.poll(getStart).toBe(initial);

  await dragAndHold(page, grip, move(grip, 100, 0));
  await expect(bar).toContainText('to the end');
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Input.dispatchMouseEvent', { type: 'mouseMoved', ...move(grip, 300, 0), buttons: 0 });
  await expect(bar).toHaveText('B cut off');
  await page.mouse.up();
  const dragged = await getStart();
  expect(dragged).not.toBe(initial);

  await start.focus();
  for (let i = 0; i < 3; i++) await page.keyboard.down('ArrowRight');
  await page.keyboard.up('ArrowRight');
  await expect(bar).toHaveText('B cut off');
  expect(await getStart()).not.toBe(dragged);
  await button(frame, 'Undo').click();
  await expect.poll(getStart).toBe(dragged);
});

test('Escape puts a held slider back', async ({ page }) => {
  const frame = await openArticle(page, 'linearizability');
  const slider = getByPart(frame, 'controls').getByRole('slider');
  await slider.scrollIntoViewIfNeeded();
  const initial = await slider.inputValue();
  const grip = await getCentre(slider);
  await dragAndHold(page, grip, move(grip, 30, 0));
  await expect(slider).not.toHaveValue(initial);
  await page.keyboard.press('Escape');
  await page.mouse.move(grip.x + 60, grip.y);
  await page.mouse.up();
  await expect(slider).toHaveValue(initial);
  await slider.click();
  await expect(slider).not.toHaveValue(initial);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a drag ignores a second finger', async ({ page }) => {
    const { bar, getStart, findHandle } = await cutOffB(page);
    const cdp = await page.context().newCDPSession(page);
    const grip = await findHandle('from');
    const first = (dx: number) => ({ ...move(grip, dx, 0), id: 0 });
    const send = (
      type: 'touchStart' | 'touchMove' | 'touchEnd',
      ...touchPoints: ReturnType<typeof first>[]
    ) => cdp.send('Input.dispatchTouchEvent', { type, touchPoints });
    await send('touchStart', first(0));
    for (const dx of [20, 40, 60]) await send('touchMove', first(dx));
    await expect(bar).toContainText('to the end');

    const second = { ...(await findHandle('to')), id: 1 };
    await send('touchStart', first(60), second);
    for (const dx of [20, 40, 60]) await send('touchMove', first(60), { ...second, x: second.x - dx });
    await send('touchEnd', second);
    await expect(bar).toContainText('to the end');

    const halfway = Number.parseFloat((await getStart()) ?? '');
    await send('touchMove', first(120));
    await send('touchEnd');
    await expect(bar).toHaveText('B cut off');
    expect(Number.parseFloat((await getStart()) ?? '')).toBeGreaterThan(halfway);
  });
});
