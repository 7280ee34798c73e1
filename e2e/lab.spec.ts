// The Lab's start page and its playgrounds.
import {
  button,
  getByPart,
  openLabScenario,
  resultLine,
  seekToEnd,
  timeSlider,
  waitForPage,
} from './support/actions';
import { expect, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { stageText } from './support/stage';

test('opens a system from the start page, resizes it and keeps its requests on Back', {
  tag: '@slow',
}, async ({ page, axe }) => {
  await page.goto('lab/');
  await waitForPage(page);
  await axe('the start page');
  await page.getByRole('link', { name: 'Quorum register' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Quorum register' })).toBeFocused();
  await page.getByRole('radio', { name: '7', exact: true }).press('Space');
  const figure = page.getByRole('figure', { name: 'A quorum register with 7 replicas' });
  const form = page.getByRole('form', { name: 'Send a request' });
  await timeSlider(figure).press('End');
  await form.getByLabel('Value').fill('green');
  await button(form, 'Write').click();
  await expect(stageText(figure)).toContainText('wrote green');
  await form.getByText('Alice').click();
  await button(form, 'Read').click();
  await expect(resultLine(figure)).toHaveText(/^Alice read green\./);
  await axe('the request form', 'form');

  await page.getByRole('link', { name: 'All systems' }).click();
  await page.getByText(/^All scenarios/).click();
  await expect(page.getByRole('link', { name: 'Three servers in a row', exact: true })).toBeVisible();
  await page.goBack();
  await expect(resultLine(figure)).toHaveText(/^Alice read green\./);
});

test("exports the run's history up to the current time", async ({ page, browserName, axe }) => {
  const figure = await openLabScenario(page, 'register');
  await seekToEnd(figure, pointerDriver(page));
  // Debian's Firefox emits no download event.
  const download = browserName === 'chromium' ? page.waitForEvent('download') : null;
  const saveButton = button(page, 'Save this run');
  await saveButton.scrollIntoViewIfNeeded();
  await pointerDriver(page).selectMenuItem(saveButton, 'History, as JSON');
  await expect(getByPart(page, 'export').getByRole('status')).toHaveText(
    'The file has the run as far as it is shown. Look for register-history.json in your downloads.',
  );
  expect((await download)?.suggestedFilename() ?? 'register-history.json').toBe('register-history.json');
  await axe('a run saved', '[data-part=export]');
});
