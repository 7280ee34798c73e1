// The fuzz lab: finding, shrinking, replaying and sharing a counterexample.
import type { Page } from '@playwright/test';
import { button, getByPart, waitForPage, watchClipboard } from '#e2e/support/actions';
import { expect, test } from '#e2e/support/fixtures';
import { keyboardDriver } from '#e2e/support/input-driver';
import { selectTheme, themes } from '#e2e/support/themes';

test("finds a mutant's bug, marks the violation and shares the run by link", { tag: '@slow' }, async ({
  page,
}) => {
  const readClipboard = await watchClipboard(page);
  await page.goto('chaos/');
  await waitForPage(page);
  await page.getByLabel('Protocol', { exact: true }).selectOption('two-phase-commit-tla');
  await page.locator('summary').getByText('More settings').click();
  await page.getByLabel('Scenario', { exact: true }).selectOption('two-phase-commit-tla');
  await page.getByLabel('Bug', { exact: true }).selectOption('forgets');
  await button(page, 'Search for a run that breaks it').click();
  const counterexample = page.locator('[data-part=counterexample]');
  await expect(
    counterexample.getByRole('heading', { name: 'The smallest run that was found' }),
  ).toBeVisible();
  await expect(page.locator('[data-part=fuzz-status]')).toContainText(
    '“consistent” is broken in fault schedule',
  );
  await expect(page.getByText(/^This browser runs no worker/)).toHaveCount(0);
  await expect(counterexample).toContainText('No resource manager commits while another aborts.');
  await expect(counterexample.locator('[data-part=figure]')).toBeVisible();
  await expect(counterexample.locator('[data-violation]')).toBeVisible();
  await button(page, 'Copy link to this run').click();
  await expect(page.getByText(/^Link copied/)).toBeVisible();
  const link = await readClipboard();
  expect(link).toMatch(/\/lab\/#s=v2\./);
  await page.goto(link);
  await waitForPage(page);
  await expect(page.getByRole('figure', { name: 'All of them, or none' })).toBeVisible();
  await expect(page.getByText('That run cannot be shown')).toHaveCount(0);
});

const SEARCH_BUTTON = 'Search for a run that breaks it';

async function openFuzzLab(page: Page): Promise<void> {
  await page.goto('chaos/');
  await waitForPage(page);
  await expect(getByPart(page, 'counterexample')).toBeVisible();
  await page.locator('summary').getByText('More settings').click();
}

test('opens on a counterexample, without moving the focus', async ({ page }) => {
  await page.goto('chaos/');
  await expect(getByPart(page, 'verdict')).toContainText(/Term \d+ had two leaders/);
  await expect(page.getByRole('heading', { name: 'The smallest run that was found' })).not.toBeFocused();
});

test('reports no violation for a correct protocol, claims no proof, and can be stopped', async ({ page }) => {
  await openFuzzLab(page);
  await page.getByLabel('Bug', { exact: true }).selectOption('none');
  await expect(getByPart(page, 'mutant')).toContainText('it should find nothing');
  await page.getByLabel('Schedules at most').selectOption('100');
  await button(page, SEARCH_BUTTON).click();
  const status = getByPart(page, 'fuzz-status');
  await expect(status).toContainText('in 100 schedules. That is no proof.');
  await expect(status.locator('[data-schedules=survived]')).toHaveCount(100);
  await expect(status).not.toContainText(/proved/i);
  await expect(page.getByText('The bug is still there')).toHaveCount(0);
  await page.getByLabel('Schedules at most').selectOption('20000');
  await button(page, SEARCH_BUTTON).click();
  await button(page, 'Stop').click();
  await expect(status).toContainText(
    /^Stopped after [\d,]+ schedules? without a violation\. That is no proof\./,
  );
  await expect(button(page, SEARCH_BUTTON)).toBeFocused();
});

test('falls back to the main thread without workers, and says so', async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(window, 'Worker');
  });
  await openFuzzLab(page);
  await button(page, SEARCH_BUTTON).click();
  await expect(getByPart(page, 'counterexample')).toBeVisible();
  await expect(page.getByText(/^This browser runs no worker/)).toBeVisible();
});

test('finds and steps through a Raft bug by keyboard on a phone', async ({ page, axe }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openFuzzLab(page);
  // Selecting a mutant also selects the scenario that exposes it fastest.
  const system = page.getByLabel('Scenario', { exact: true });
  await page.getByLabel('Bug', { exact: true }).selectOption('counts-votes-twice');
  await expect(system).toHaveValue('raft-halves');
  await page.getByLabel('Bug', { exact: true }).selectOption('forgets-vote');
  await expect(system).toHaveValue('raft-row');
  await expect(getByPart(page, 'mutant')).toContainText('A server doesn’t need to save its vote');
  const input = keyboardDriver(page);
  await input.press(button(page, SEARCH_BUTTON));
  const counterexample = getByPart(page, 'counterexample');
  // Focus moves to the result.
  await expect(
    counterexample.getByRole('heading', { name: 'The smallest run that was found' }),
  ).toBeFocused();
  await expect(getByPart(page, 'fuzz-status').locator('[data-schedules=broken]')).toHaveCount(1);
  await expect(getByPart(page, 'verdict')).toContainText(/Term \d+ had two leaders: S\d and S\d\./);
  await expect(getByPart(page, 'verdict')).toContainText('The misconception behind this bug');
  for (const theme of themes) {
    await selectTheme(page, theme);
    await axe(`fuzz, found, ${theme}`, 'main');
  }
  // Each step seeks to its event. The last one is the violation, which the scrubber marks.
  const steps = counterexample.locator('[data-steps=past]').getByRole('button');
  const violationMark = counterexample.locator('[data-violation]');
  await expect(steps.last()).toContainText('here');
  await expect(violationMark).toHaveCount(1);
  const timeSlider = counterexample.getByRole('slider', { name: 'Time', exact: true });
  const violationTime = await timeSlider.inputValue();
  await input.press(steps.first());
  await expect(steps.first()).toContainText('here');
  expect(Number(await timeSlider.inputValue())).toBeLessThan(Number(violationTime));
  await input.press(button(page, 'See the moment it breaks'));
  await expect(timeSlider).toHaveValue(violationTime);
  // This mutant has a scenario small enough to model-check, which gives the shortest counterexample.
  const modelCheckPanel = getByPart(page, 'model-check');
  await input.press(button(modelCheckPanel, 'Try every schedule'));
  await expect(modelCheckPanel).toContainText(/“election safety” is broken after \d+ steps/);
  await expect(
    modelCheckPanel.locator('[data-steps=counterexample]').getByRole('listitem').last(),
  ).toContainText(/gets/);
  const pageWidth = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(pageWidth).toBeLessThanOrEqual(360);
});
