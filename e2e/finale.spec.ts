// The endings of the game's chapters. play.spec.ts reaches them from their levels, also offline.

import chargeOnce from '../lessons/idempotency-keys/brief';
import { getDarePath } from '../src/web/cards/dare/dare-link';
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { solveBrief } from './support/cards';
import { expect, type Page, test } from './support/fixtures';

const slider = (page: Page) => page.getByRole('slider', { name: 'Messages lost' });
const heading = (page: Page) => page.getByRole('heading', { level: 1 });

/** Returns the places of the customers with this highlight. */
const listCustomers = (page: Page, highlight: string) =>
  getByPart(page, 'customer').evaluateAll(
    (faces, wanted) => faces.flatMap((face, i) => (face.dataset.highlight === wanted ? i : [])),
    highlight,
  );

async function open(page: Page, name: string): Promise<void> {
  await page.goto(`play/${name}/`);
  await waitForPage(page);
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
]) {
  test(`the learner’s design serves the crowd and can be sent, at ${viewport.width} × ${viewport.height}`, async ({
    page,
  }) => {
    const design = 'begin insert charge commit receipt';
    const readClipboard = await watchClipboard(page);
    await page.setViewportSize(viewport);
    await open(page, 'charge-once');
    await solveBrief(page, chargeOnce, design);
    await getByPart(page, 'next').click();
    await expect(getByPart(page, 'customer')).toHaveCount(100);
    await button(page, 'Open the shop').press('Enter');
    await button(page, 'Now run your design').waitFor();
    const victims = await listCustomers(page, 'harm');
    await expect(getByPart(page, 'headline')).toContainText(`${victims.length} of 100 overcharged`);

    await button(page, 'Now run your design').press('Enter');
    await getByPart(page, 'next').waitFor();
    await expect(heading(page)).toHaveText('Your design works');
    expect(await listCustomers(page, 'ok')).toEqual(victims);
    const sliderBox = await slider(page).boundingBox();
    await slider(page).press('End');
    await expect(getByPart(page, 'feedback')).toContainText('had paid, but got no receipt');
    await expect(getByPart(page, 'headline')).toContainText('Nobody overcharged');
    expect(await slider(page).boundingBox()).toEqual(sliderBox);
    await button(page, 'The first design').click();
    await expect(getByPart(page, 'headline')).toContainText('of 100 overcharged');

    await button(page, 'Send your design').click();
    await expect.poll(readClipboard).toContain(getDarePath('charge-once', design));
    await expect(getByPart(page, 'next')).toBeInViewport({ ratio: 1 });
    await getByPart(page, 'next').press('Enter');
    await expect(page).toHaveURL(/play\/overdraw\/$/);
  });
}

for (const colorScheme of ['light', 'dark'] as const) {
  test(`every ending works without its level, and has no axe violations (${colorScheme})`, async ({
    page,
    axe,
  }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await open(page, 'finale');
    await button(page, 'Open the shop').click();
    await axe('the shop, broken');
    await button(page, 'Now run the sample design').click();
    await expect(heading(page)).toHaveText('The sample design works');
    await expect(button(page, 'Send your design')).toHaveCount(0);
    await axe('the shop, fixed');

    await open(page, 'bank-finale');
    await button(page, 'Pay them all').click();
    await expect(getByPart(page, 'headline')).toHaveText('The bank is $100 short');
    await button(page, 'Refuse them all').click();
    await expect(getByPart(page, 'headline')).toHaveText('95 can’t get their own money');
    await axe('the bank');

    await open(page, 'raft-finale');
    await button(page, 'Replay the robbery').click();
    await button(page, 'Show the result').click();
    await expect(getByPart(page, 'headline')).toHaveText('Only Alice got $60');
    await axe('the rematch');
  });
}
