// The Lab's start page, exports and saved runs.

import { readFileSync } from 'node:fs';
import {
  button,
  faultBars,
  labFrame,
  openLabScenario,
  resultLine,
  seekToEnd,
  selectInMenu,
  waitForPage,
} from './support/actions';
import { expect, test } from './support/fixtures';
import { nodeTarget, stageText } from './support/stage';

test('opens a system from the start page, resizes it and keeps its requests on Back', {
  tag: '@slow',
}, async ({ page, axe }) => {
  await page.goto('lab/');
  await waitForPage(page);
  await axe('the start page');
  await page.getByRole('link', { name: 'Quorum register' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Quorum register' })).toBeFocused();
  await page.getByRole('link', { name: '7 servers' }).click();
  const lab = labFrame(page);
  await expect(nodeTarget(lab, 'S7')).toBeVisible();
  const form = page.getByRole('form', { name: 'Send a request' });
  await seekToEnd(lab);
  await form.getByLabel('Value').fill('green');
  await button(form, 'Write').click();
  await seekToEnd(lab);
  await expect(stageText(lab)).toContainText('wrote green');
  await form.getByLabel('Client').selectOption({ label: 'Alice' });
  await button(form, 'Read').click();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toHaveText(/^Alice read green\./);
  await axe('the request form', 'form');

  await page.getByRole('main').getByRole('link', { name: 'Lab', exact: true }).click();
  await page.getByText(/^All scenarios/).click();
  await expect(page.getByRole('link', { name: 'Raft with 7 servers', exact: true })).toBeVisible();
  await page.goBack();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toHaveText(/^Alice read green\./);
});

test('exports the history and a diagram', async ({ page }) => {
  const lab = await openLabScenario(page, 'register');
  for (const [item, name, content] of [
    ['Export the history as JSON', 'register-history.json', '"write"'],
    ['Export a Mermaid diagram', 'register.mmd', 'sequenceDiagram'],
  ] as const) {
    const [file] = await Promise.all([page.waitForEvent('download'), selectInMenu(lab, item)]);
    await expect(page.getByText(`Look for ${name} in your downloads.`)).toBeVisible();
    expect(file.suggestedFilename()).toBe(name);
    expect(readFileSync(await file.path(), 'utf8')).toContain(content);
  }
});

test('opens a run that an earlier version has saved', async ({ page }) => {
  const steps = [{ index: 0, at: 0, command: { verb: 'crash', node: 'payment', disk: 'kept' } }];
  await page.addInitScript(
    (text) => localStorage.setItem('faultline.progress.11', text),
    JSON.stringify({ version: 5, runs: { neither: [{ savedAtMs: 1, steps }] } }),
  );
  const lab = await openLabScenario(page, 'neither');
  await page.getByRole('region', { name: 'Your saved runs' }).getByRole('button').click();
  await expect(faultBars(lab)).toHaveText(['Payment down']);
  await seekToEnd(lab);
  await expect(resultLine(lab)).toContainText('Nothing was charged.');
  await expect(page.getByText('can’t be repeated exactly')).toHaveCount(0);
});
