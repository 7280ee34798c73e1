// What a puzzle offers besides playing it: Present, embedding, the Lab and print.

import {
  button,
  getByPart,
  labFrame,
  resultLine,
  seekToEnd,
  selectInMenu,
  waitForPage,
  watchClipboard,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider } from './support/frame';

// A run then shows its result at once.
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

async function open(page: Page, path: string) {
  await page.goto(path);
  await waitForPage(page);
  const panel = getByPart(page, 'panel').first();
  await expect(button(panel, 'Show me')).toBeEnabled();
  return panel;
}

const readStorage = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));
const currentStep = (page: Page) => getByPart(page, 'presentation').locator('li[aria-current=step]');

test('presents a puzzle with a clicker, there and back', async ({ page, axe }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const panel = await open(page, 'learn/cap/');
  await selectInMenu(panel, 'Present');
  const screen = getByPart(page, 'presentation');
  await expect(page.locator(':fullscreen')).toHaveCount(1);
  await expect(currentStep(page)).toHaveText('Goal');
  const slider = puzzleSlider(screen);
  await slider.press('ArrowRight');
  await expect(currentStep(page)).toHaveText('Goal');
  const value = await slider.inputValue();
  await slider.press('PageDown');
  await expect(currentStep(page)).toHaveText('Vote');
  await expect(slider).toHaveValue(value);
  await page.keyboard.press('ArrowRight');
  await expect(getByPart(screen, 'headline')).toContainText('A solution: $120');
  for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
  await expect(screen.getByRole('heading')).toHaveText('Network partition');
  await axe('the explanation', 'dialog[open]');
  for (const key of ['PageUp', 'ArrowLeft']) await page.keyboard.press(key);
  await expect(currentStep(page)).toHaveText('Vote');
  await expect(screen).not.toContainText('A solution');
  await button(screen, 'Stop presenting').click();
  await expect(page.locator(':fullscreen')).toHaveCount(0);
  await expect(button(panel, 'More')).toBeFocused();

  await selectInMenu(panel, 'Present');
  await expect(page.locator(':fullscreen')).toHaveCount(1);
  await page.evaluate(() => document.exitFullscreen());
  await expect(screen).toHaveCount(0);
});

const PUZZLES = { live: 'rob-the-bank', break: 'majority', defend: 'count-approvals', brief: 'last-pizza' };

for (const [kind, id] of Object.entries(PUZZLES)) {
  test(`presents a ${kind} puzzle without the Fullscreen API, and saves nothing`, async ({ page }) => {
    await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'));
    const panel = await open(page, `play/${id}/`);
    const stored = await readStorage(page);
    await selectInMenu(panel, 'Present');
    const screen = getByPart(page, 'presentation');
    await button(screen, 'Show me').click();
    for (const name of ['Vote', 'Solution', 'Explanation']) {
      await button(screen, 'Next').click();
      await expect(currentStep(page)).toHaveText(name);
    }
    await expect(getByPart(screen, 'step-caption').locator('p')).not.toBeEmpty();
    await page.keyboard.press('Escape');
    await expect(screen).toHaveCount(0);
    await page.reload();
    expect(await readStorage(page)).toBe(stored);
  });

  test(`embeds a ${kind} puzzle`, async ({ page }) => {
    const readClipboard = await watchClipboard(page);
    const panel = await open(page, `play/${id}/`);
    const title = await panel.getByRole('heading', { level: 1 }).innerText();
    await selectInMenu(panel, 'Copy embed code');
    await expect.poll(readClipboard).toContain('<iframe');
    const body = await readClipboard();
    await page.route('**/host.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
    await page.goto('host.html');
    const embed = page.frameLocator('iframe').locator('main');
    await expect(embed.getByRole('heading', { level: 1 })).toHaveText(title);
    await button(embed, 'Hint').click();
    await expect(getByPart(embed, 'feedback')).toContainText('Hint');
    await expect(embed.getByRole('link', { name: /^From the lesson/ })).toBeInViewport();
  });
}

test('says so if an embedded puzzle doesn’t exist', async ({ page }) => {
  await page.goto('embed/puzzle/#unknown');
  await expect(page.getByText('This puzzle is not in the course.')).toBeVisible();
});

test('opens the run on the stage in the Lab, also after a reload', async ({ page }) => {
  const panel = await open(page, 'play/rob-the-bank/');
  await button(panel, 'Show me').click();
  await expect(getByPart(panel, 'headline')).toContainText('$120');
  await selectInMenu(panel, 'Open in the Lab');
  await expect(page).toHaveURL(/lab\/#s=/);
  await seekToEnd(labFrame(page));
  await expect(resultLine(labFrame(page))).toContainText('$120');
  await expect(page.locator('main')).not.toContainText(/as it is now|came out differently|cannot be shown/);
  await page.reload();
  await seekToEnd(labFrame(page));
  await expect(resultLine(labFrame(page))).toContainText('$120');
});

test('prints an article’s puzzles unsolved, with their options', async ({ page }) => {
  const panel = await open(page, 'learn/cap/');
  await button(panel, 'Show me').click();
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(panel).toBeHidden();
  const printed = getByPart(page, 'puzzle-placeholder');
  await expect(printed).toHaveCount(await getByPart(page, 'article-puzzle').count());
  await expect(printed.first().getByText('Crash a node')).toBeVisible();
  await expect(printed.first().getByRole('img')).toBeVisible();
});
