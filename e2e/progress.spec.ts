// Progress that a browser keeps: what an older lab put aside comes back, and a bad part spoils nothing beside it.
import { expect, test } from './support/fixtures';
import { ready } from './support/steps';

const set = (i: number) => ({ index: 5 + i, at: 10, command: { verb: 'set', param: 'room', value: i } });
const dragged = { steps: Array.from({ length: 700 }, (_, i) => set(i)) };

test('one run that was too long costs nobody their progress', { tag: '@smoke' }, async ({ page }) => {
  const lessons = {
    neither: { done: true, answers: {}, runs: [dragged] },
    cap: { done: true, bet: { option: 4 } },
  };
  await page.addInitScript(
    (text) => localStorage.setItem('faultline.progress', text),
    JSON.stringify({ version: 1, lessons }),
  );
  await page.goto('');
  await ready(page);
  const trouble = page.getByText('Part of your progress could not be read.').first();
  await expect(trouble).toBeVisible();
  const kept = () => page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress.2') ?? '{}'));
  await expect.poll(async () => (await kept()).lessons?.neither?.done).toBe(true);
  expect((await kept()).lessons.cap).toMatchObject({ done: true, bet: null });
  expect((await kept()).runs.neither[0].steps).toHaveLength(1);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the unreadable part' }).first().click();
  expect((await download).suggestedFilename()).toBe('faultline-unreadable.json');
});
