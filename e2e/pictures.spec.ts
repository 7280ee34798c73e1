// The lessons' pictures: prerendered, readable at each position, and usable by keyboard and pointer.

import type { Locator } from '@playwright/test';
import { labFrame, resultLine, seekToEnd, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { openFolds } from './support/lesson-puzzles';
import { pictureSlugs } from './support/lesson-slugs';
import { findLayoutProblems } from './support/picture-layout';

const VIEWPORTS = [
  { width: 1440, height: 900, colorScheme: 'light' },
  { width: 390, height: 844, colorScheme: 'dark' },
] as const;
const PICTURE_DATA = /\.pictures\.[^/]+\.js$/;
const CONTROLS = '[role=slider], input:is(:checked, :not([type=radio])), button';
/** The key presses in each direction, for each control. */
const MAX_PRESSES = 12;

const getVerdict = (picture: Locator) => picture.locator('[data-part=verdict]');
const getHeight = (picture: Locator) => picture.evaluate((element) => element.getBoundingClientRect().height);

/** Opens a lesson, and holds its pictures' data back until the returned function is called. */
async function openAsleep(page: Page, slug: string): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(PICTURE_DATA, (route) => released.then(() => route.continue()));
  await page.goto(`learn/${slug}/`);
  await waitForPage(page);
  await openFolds(page);
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  return release;
}

async function wake(picture: Locator): Promise<void> {
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveAttribute('data-awake');
}

/** Returns the drawing and the verdict, without the controls. Some pictures teach that the verdict never changes. */
const readOutcome = (picture: Locator) =>
  picture.locator('[data-part=panel]').evaluate((panel) => {
    const copy = panel.cloneNode(true) as Element;
    for (const control of copy.querySelectorAll('[data-control]')) control.remove();
    return copy.innerHTML;
  });

/** Moves each control through its positions by keyboard, and returns the outcomes and layout problems on the way. */
async function tryControls(picture: Locator) {
  const outcomes = new Set([await readOutcome(picture)]);
  const problems = new Set(await picture.evaluate(findLayoutProblems));
  const controls = picture.locator('[data-part=panel]').locator(CONTROLS).filter({ visible: true });
  for (let i = 0; i < (await controls.count()); i++) {
    const isPressed = await controls.nth(i).evaluate((element) => element.matches('button, [type=checkbox]'));
    for (const key of isPressed ? ['Space'] : ['ArrowLeft', 'ArrowRight']) {
      const seen = new Set([await picture.innerHTML()]);
      for (let presses = 0; presses < MAX_PRESSES && i < (await controls.count()); presses++) {
        await controls.nth(i).press(key);
        if (seen.size === seen.add(await picture.innerHTML()).size) break;
        outcomes.add(await readOutcome(picture));
        // Parts that change places cross each other on the way.
        await picture.evaluate((element) =>
          Promise.allSettled(element.getAnimations({ subtree: true }).map(({ finished }) => finished)).then(
            () => {},
          ),
        );
        for (const problem of await picture.evaluate(findLayoutProblems)) problems.add(problem);
      }
    }
  }
  return { hasControls: (await controls.count()) > 0, outcomes, problems: [...problems] };
}

for (const slug of pictureSlugs)
  for (const { colorScheme, ...viewport } of VIEWPORTS) {
    const tag = slug === 'outbox' && viewport.width === 390 ? ['@slow'] : [];
    test(`lesson ${slug}: its pictures work at ${viewport.width} px`, { tag }, async ({ page, axe }) => {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      const release = await openAsleep(page, slug);
      const pictures = await page.locator('[data-picture]').all();
      expect(pictures.length).toBeGreaterThan(0);
      const readState = async (picture: Locator) => [
        await getHeight(picture),
        // A picture with steps rewinds when it wakes.
        (await picture.locator('[data-type=steps]').count()) > 0
          ? null
          : await getVerdict(picture).textContent(),
      ];
      const prerendered = await Promise.all(pictures.map(readState));
      release();
      for (const picture of pictures) await wake(picture);
      expect(await Promise.all(pictures.map(readState))).toEqual(prerendered);
      await axe(`pictures of ${slug}`, '[data-picture]');
      for (const picture of pictures) {
        const name = `picture ${await picture.getAttribute('data-picture')}`;
        const { hasControls, outcomes, problems } = await tryControls(picture);
        expect.soft(problems, name).toEqual([]);
        if (hasControls) expect.soft(outcomes.size, `${name}: outcomes`).toBeGreaterThan(1);
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
        viewport.width,
      );
    });
  }

test('a picture sleeps until it is near, and keeps the focus and an early choice when it wakes', async ({
  page,
}) => {
  const release = await openAsleep(page, 'outbox');
  const [first, relay] = [page.locator('[data-picture=saveFirst]'), page.locator('[data-picture=relay]')];
  await expect(getVerdict(relay)).toHaveAttribute('data-status', 'violated');
  await relay.getByRole('switch').press('Space');
  release();
  await expect(getVerdict(relay)).toHaveAttribute('data-status', 'ok');
  await expect(relay.getByRole('switch')).toBeFocused();
  await page.goto('course/');
  await page.goto('learn/outbox/');
  await waitForPage(page);
  await wake(first);
  await expect(relay).not.toHaveAttribute('data-awake');
});

test('after client-side navigation, a crash can be dragged and its run opened in the Lab', async ({
  page,
}) => {
  await page.goto('course/');
  await waitForPage(page);
  await page.locator('main a[href$="learn/outbox/"]').filter({ visible: true }).first().click();
  const picture = page.locator('[data-picture=saveFirst]');
  await expect(getVerdict(picture)).toHaveAttribute('data-status', 'violated');
  await picture.getByText('Crash here').dragTo(picture.locator('[data-gap]').last());
  await expect(getVerdict(picture)).toContainText('One order, one lamp.');
  await picture.getByRole('link', { name: 'Open in the Lab' }).click();
  await expect(page).toHaveURL(/\/lab\/#s=/);
  await expect(picture).toHaveCount(0);
  await seekToEnd(labFrame(page));
  await expect(resultLine(labFrame(page))).toContainText('2 orders saved, 2 parcels sent');
});

test('a picture opens on its first step, but is prerendered and printed on its last', async ({ page }) => {
  const release = await openAsleep(page, 'raft-log');
  const picture = page.locator('[data-picture=repair]');
  await expect(getVerdict(picture)).toContainText('Entry 1 matches.');
  release();
  await wake(picture);
  await expect(getVerdict(picture)).toContainText('S3 sends entry 3.');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(getVerdict(picture)).toContainText('Entry 1 matches.');
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(getVerdict(picture)).toContainText('S3 sends entry 3.');
});

test('a timeline shows a partition between the lanes that it separates', async ({ page }) => {
  await page.goto('learn/split-brain/');
  await expect(
    page.locator('[data-picture=majority]').getByRole('img', { name: /^Timeline/ }),
  ).toHaveAccessibleName(/Partition between A and C\./);
});
