// Logical timestamps on the timeline, in the log, and a node's clock.
import type { Locator } from '@playwright/test';
import { openLabScenario, openPanel, selectInMenu } from './support/actions';
import { expect, test } from './support/fixtures';
import { keyboardDriver } from './support/input-driver';
import { markers, nodeTarget, scrubTo } from './support/stage';
import { selectTheme, themes } from './support/themes';

const getTimestampBadges = (figure: Locator): Locator => figure.locator('[data-timestamp]');

async function showTimestamps(figure: Locator, kind: string): Promise<void> {
  await openPanel(figure, 'Timeline');
  await figure.getByLabel('Timestamps', { exact: true }).selectOption(kind);
}

async function inspectNode(figure: Locator, id: string): Promise<void> {
  const panel = await openPanel(figure, 'State');
  await panel.getByLabel('State of').selectOption(id);
}

test('shows logical timestamps on the timeline and in the log', async ({ page }) => {
  const figure = await openLabScenario(page, 'clock-store');
  await scrubTo(figure, 1_700_000);
  await showTimestamps(figure, 'Lamport clock');
  // Clicking a timestamp selects its event.
  await getTimestampBadges(figure).last().locator('text').click();
  const log = await openPanel(figure, 'Events');
  await expect(log.getByRole('button', { pressed: true })).toContainText(/Lamport clock: \d+\./);

  await showTimestamps(figure, 'Vector clock');
  await expect(getTimestampBadges(figure).first()).toHaveAttribute('data-timestamp', /^\d+( \d+){4}$/);
  await showTimestamps(figure, 'Uncertainty interval');
  await expect(getTimestampBadges(figure).first()).toHaveAttribute('data-timestamp', /^(±|wrong by) /);
  await showTimestamps(figure, 'None');
  await expect(getTimestampBadges(figure)).toHaveCount(0);
});

test('sets a clock by keyboard, undoes it, and shows its readings', async ({ page }) => {
  const figure = await openLabScenario(page, 'ntp');
  const input = keyboardDriver(page);
  await selectInMenu(figure, 'Other faults', input);
  await input.selectMenuItem(nodeTarget(figure, 'B'), 'Set its clock .* back');
  await expect(markers(figure)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(markers(figure)).toHaveCount(0);
  await inspectNode(figure, 'B');
  await expect(figure.getByRole('group', { name: /^Inspector: .*B/ })).toContainText('monotonic clock');
});

for (const theme of themes) {
  test(`clock views have no axe violations and fit a phone (${theme.toLowerCase()})`, async ({
    page,
    axe,
  }) => {
    const figure = await openLabScenario(page, 'leap');
    await selectTheme(page, theme);
    await scrubTo(figure, 3_030_000);
    for (const kind of ['Vector clock', 'Hybrid logical clock', 'Uncertainty interval']) {
      await showTimestamps(figure, kind);
      await axe(`${kind}, ${theme}`, '[data-part=figure]');
    }
    await inspectNode(figure, 'B');
    await axe(`the readings of a clock, ${theme}`, '[data-part=figure]');
    await page.setViewportSize({ width: 360, height: 740 });
    await expect
      .poll(() => page.evaluate(() => document.documentElement.scrollWidth))
      .toBeLessThanOrEqual(360);
  });
}
