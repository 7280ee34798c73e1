// The exercise pages: testing and debugging code, breaking it by hand, drafts, links and offline use.
import { readFileSync } from 'node:fs';
import {
  button,
  getByPart,
  openLesson,
  resultLine,
  selectInMenu,
  timeSlider,
  watchClipboard,
} from '#e2e/support/actions';
import { expect, type Page, test } from '#e2e/support/fixtures';
import { startIsolatedSite } from '#e2e/support/isolated-site';
import { selectTheme, themes } from '#e2e/support/themes';
import { encodeSharedCode } from '../model/link';

const PATH = 'exercises/neither/';
const TEST_TIMEOUT = { timeout: 90_000 };
const readSource = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const solution = readSource('content/neither/solution.js');

const editor = (page: Page) => page.getByRole('textbox', { name: /^(Your|Shared) code/ });
const figure = (page: Page) => page.getByRole('figure');
const report = (page: Page) => getByPart(page, 'test-report');
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const panel = (page: Page, name: string) => page.getByRole('tabpanel', { name, exact: true });
const step = (page: Page) => getByPart(page, 'step');

async function openExercise(page: Page, path = PATH): Promise<void> {
  await page.goto(path);
  await expect(editor(page)).toBeVisible(TEST_TIMEOUT);
}

async function openFigure(page: Page): Promise<void> {
  await button(page, 'Add faults').click(TEST_TIMEOUT);
  await expect(figure(page)).toBeVisible(TEST_TIMEOUT);
}

/** Pastes over all of the code. `fill`, and in Firefox `insertText`, change the DOM behind the editor's back. */
async function setCode(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  if (!source) return page.keyboard.press('Delete');
  await editor(page).evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    element.dispatchEvent(Object.assign(new Event('paste', { bubbles: true }), { clipboardData }));
  }, source);
}

async function testCode(page: Page, source: string, expected: string): Promise<void> {
  await setCode(page, source);
  await button(page, 'Test').click();
  await expect(report(page)).toContainText(expected, TEST_TIMEOUT);
}

async function expectEnding(page: Page, sentence: string): Promise<void> {
  await expect(async () => {
    await timeSlider(figure(page)).press('End');
    await expect(resultLine(figure(page))).toContainText(sentence, { timeout: 1_000 });
  }).toPass(TEST_TIMEOUT);
}

test('a learner watches the starter fail, fixes it, and sees it solved', { tag: '@slow' }, async ({
  page,
}) => {
  await openLesson(page, 'neither');
  await page.getByRole('link', { name: /^Exercise: / }).click();
  await button(page, 'Test').click();
  await expect(report(page)).toContainText(
    'The shop said “failed”, but the pizza was charged.',
    TEST_TIMEOUT,
  );
  await expect(panel(page, 'Summary')).toContainText('pizza', TEST_TIMEOUT);
  await button(page, 'Run without faults').click();
  await expect(page.getByRole('heading', { name: 'A run without faults' })).toBeVisible(TEST_TIMEOUT);
  await button(page, 'Debug').click();
  await expect(panel(page, 'Summary')).toContainText('The shop said “failed”', TEST_TIMEOUT);
  await openFigure(page);
  await expectEnding(page, 'The shop said “failed”');
  await testCode(page, solution, 'not a proof');
  await expect(report(page)).toContainText('per call');
  await page.getByRole('link', { name: /^Next: / }).click();
  await expect(page.getByRole('heading', { level: 1 })).not.toHaveText('Paid, failed or unknown');
  await page.getByRole('link', { name: 'All exercises' }).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'Paid, failed or unknown' })).toContainText(
    'Solved',
  );
});

const SAVES_KEY_LAST =
  `let charges = 0;\n${readSource('model/attempts/idempotency-keys/wrong-key-saved-last.js')}`.replace(
    'ledger.charge(',
    'charges++; ledger.charge(',
  );

test('the debugger steps back from a failure to a crash between two lines', { tag: '@firefox' }, async ({
  page,
  axe,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openExercise(page, 'exercises/idempotency-keys/');
  await setCode(page, SAVES_KEY_LAST);
  // Not a click, for which Playwright would scroll the button to the centre in Firefox.
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(report(page)).toContainText('charged twice', TEST_TIMEOUT);
  await expect(page.locator('.cm-current-line')).toContainText('ledger.charge', TEST_TIMEOUT);
  for (const part of [
    page.getByRole('heading', { level: 1 }),
    button(page, 'Test'),
    report(page),
    button(page, 'Step'),
    panel(page, 'Summary'),
  ])
    await expect(part).toBeInViewport({ ratio: 1 });
  for (const name of ['Messages', 'Variables', 'Disks']) {
    await tab(page, name).click();
    await expect(panel(page, name)).toContainText(
      { Messages: 'amount: ', Variables: /charges\s*0\s*0\s*1/, Disks: 'ledger' }[name] as string,
    );
    for (const theme of themes) {
      await selectTheme(page, theme);
      await axe(`the debugger, ${name}, ${theme}`);
    }
  }
  await expect(async () => {
    await button(page, 'Back').click();
    await expect(step(page)).toContainText('Bank crashes between lines 16 and 17', { timeout: 100 });
  }).toPass({ intervals: [0] });
  await expect(page.locator('.cm-line:has(+ .cm-crash)')).toContainText('ledger.charge');
  await expect(page.locator('.cm-crash + .cm-line')).toContainText('node.disk.set');
  await button(page, 'Play').click();
  await expect(step(page)).toContainText('charged twice', TEST_TIMEOUT);

  await editor(page).press('Enter');
  await expect(page.locator('.cm-crash')).toHaveCount(0);
  await expect(page.getByText('of your earlier code')).toBeVisible();
});

test('on a phone, the code and the run are tabs, and each step quotes its line', async ({ page, axe }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('exercises/idempotency-keys/');
  await tab(page, 'Code').click();
  await testCode(page, SAVES_KEY_LAST, 'charged twice');
  await expect(button(page, 'Test')).toBeInViewport({ ratio: 1 });
  await axe('the code on a phone');
  await button(page, 'Debug').click();
  await expect(getByPart(page, 'step-line')).toContainText('ledger.charge');
  await expect(button(page, 'Step')).toBeInViewport();
  await axe('the debugger on a phone');
  await page.setViewportSize({ width: 320, height: 640 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('the next stage of the project starts from your code, and folds heartbeats', async ({ page }) => {
  await openExercise(page, 'exercises/raft-election/');
  await tab(page, 'Guide').click();
  await expect(panel(page, 'Guide').getByRole('figure').first()).toBeVisible();
  const source = readSource('content/raft/project/1-election/solution.js');
  await testCode(page, `// My own Raft\n${source}`, 'not a proof');
  await tab(page, 'Run').click();
  const slider = page.getByRole('slider', { name: 'Step of the run' });
  const foldedSteps = Number(await slider.getAttribute('max'));
  await page.getByRole('switch', { name: /^Heartbeats/ }).click();
  expect(Number(await slider.getAttribute('max'))).toBeGreaterThan(2 * foldedSteps);

  await page.getByRole('link', { name: /^Next: stage 2/ }).click();
  await expect(page).toHaveURL(/raft-replication/);
  await expect(report(page)).not.toContainText('Passed');
  await expect(editor(page)).toContainText('// My own Raft');
  await button(page, 'Start from').click();
  await page.getByRole('menuitem', { name: 'Our solution of stage 1' }).click();
  await expect(editor(page)).not.toContainText('// My own Raft');
});

test('faults, the console and the failure table work on the learner’s code', {
  tag: '@firefox',
}, async ({ page }) => {
  await openExercise(page);
  await setCode(
    page,
    solution.replace('try {', "node.disk.set('last', order); console.log('paying', order); try {"),
  );
  await button(page, 'Run without faults').click();
  await tab(page, 'Disks').click(TEST_TIMEOUT);
  await expect(panel(page, 'Disks')).not.toContainText('salad');
  await page.getByRole('slider', { name: 'Step of the run' }).press('End');
  await expect(panel(page, 'Disks')).toContainText('salad');
  await tab(page, 'Console').click();
  await expect(panel(page, 'Console')).toContainText('paying salad');
  await openFigure(page);
  await expectEnding(page, 'Every property holds');
  await timeSlider(figure(page)).press('Home');

  await button(figure(page), 'Crash').click();
  await figure(page)
    .getByRole('button', { name: /^Crash Bank/ })
    .evaluate(
      (target, stepButton) => {
        // Seeks before the worker has answered, which must not move the crash.
        target.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        stepButton?.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
      },
      await button(figure(page), 'Step').elementHandle(),
    );
  await expectEnding(page, 'The shop doesn’t know whether the pizza was paid.');
  await timeSlider(figure(page)).press('ControlOrMeta+z');
  await expectEnding(page, 'Every property holds');

  await selectInMenu(figure(page), 'Details');
  await figure(page).getByRole('tab', { name: 'Failures' }).click();
  await expect(figure(page).getByRole('tabpanel')).toContainText('didn’t return in time');
});

test('a fault added by hand can be stepped through', async ({ page }) => {
  await openExercise(page);
  await tab(page, 'Run').click();
  await openFigure(page);
  await button(figure(page), 'Crash').click();
  await figure(page)
    .getByRole('button', { name: /^Crash Bank/ })
    .click();
  await expectEnding(page, 'The pizza failed');
  await button(page, 'Step through this run').click();
  await expect(page.getByRole('heading', { name: 'A run with your faults' })).toBeVisible(TEST_TIMEOUT);
  await expect(panel(page, 'Summary')).toContainText('Bank crashes');
});

test('errors show their line, and code that blocks the sandbox is stopped', async ({ page }) => {
  await openExercise(page);
  await testCode(page, 'const a: number = 1;\nconst = 2;', 'Line 2');
  await expect(page.locator('.cm-error-line')).toHaveText('const = 2;');
  await testCode(page, "node.on('pay', () => {\n  while (true) {}\n});", 'line 2: This loop doesn’t end');
  await testCode(page, 'for (;;) Array(4e9).indexOf(1);', 'The code was stopped');
  await button(page, 'Test').click();
  await button(page, 'Stop').click();
  await expect(report(page)).toContainText('The test was stopped.');
  await testCode(page, '', "There is no handler for 'pay'");
});

test('the editor completes the API and takes a slash', async ({ page, axe }) => {
  await openExercise(page);
  await editor(page).press('ControlOrMeta+a');
  await editor(page).pressSequentially('/**/ node.disk.');
  await expect(editor(page)).toHaveText('/**/ node.disk.');
  await expect(page.getByRole('option')).toHaveText(['append', 'get', 'set']);
  await expect(page.getByRole('dialog')).toBeHidden();
  await button(page, 'Test').click();
  await expect(report(page)).toContainText('Syntax error');
  await tab(page, 'Hints').click();
  await button(page, /^Show hint 1/).click();
  await page.getByText('Show our solution').click();
  for (const theme of themes) {
    await selectTheme(page, theme);
    await axe(`exercise, ${theme}`);
  }
  await page.setViewportSize({ width: 320, height: 640 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('the editor underlines syntax errors and unknown names, and Tab accepts a completion', async ({
  page,
}) => {
  await openExercise(page);
  await setCode(page, "node.on('a', (b) => {\n  let a = 1;\n  foo(1 2);\n});");
  const underlined = page.locator('.cm-line:has(.cm-lintRange-error)');
  await expect(underlined).toHaveText('foo(1 2);', TEST_TIMEOUT);
  await setCode(page, "node.disk.sett('a', 1);");
  await expect(page.locator('.cm-lintRange-error')).toHaveText('sett', TEST_TIMEOUT);
  // CodeMirror ignores keys for a moment after the list opens, and Tab then indents.
  await expect(async () => {
    await setCode(page, '');
    await editor(page).pressSequentially('node.dis');
    await expect(page.getByRole('option')).toHaveText(['disk']);
    // Hovering waits until the list has settled.
    await page.getByRole('option').hover();
    await page.keyboard.press('Tab');
    await expect(editor(page)).toHaveText('node.disk', { timeout: 500 });
  }).toPass();
  await expect(underlined).toHaveCount(0);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(editor(page)).not.toBeFocused();
});

test('code that redraws every 2 ms still gets a figure that responds', async ({ page }) => {
  await page.goto('exercises/vector-clocks/');
  await setCode(page, "node.on('edit', () => {}); setInterval(() => screen.show([]), 2);");
  await button(page, 'Run without faults').click();
  await openFigure(page);
  await expectEnding(page, 'doesn’t show');
});

test('resetting a failing run keeps its faults', async ({ page }) => {
  await openExercise(page);
  await button(page, 'Test').click();
  await expect(report(page)).toContainText('was charged', TEST_TIMEOUT);
  await openFigure(page);
  await button(figure(page), 'Reset').click();
  await expectEnding(page, 'The shop said “failed”');
});

test('drafts survive a reload, a reset and a second tab', async ({ page, context }) => {
  await openExercise(page);
  await setCode(page, '// first tab');
  await button(page, 'Reset code').click();
  await expect(editor(page)).toContainText("node.on('pay'");
  await button(page, 'Undo reset').click();
  await page.reload();
  await expect(editor(page)).toHaveText('// first tab');

  const other = await context.newPage();
  await openExercise(other);
  await setCode(other, '// second tab');
  await expect(page.getByText('There is a newer draft')).toBeVisible();
  await setCode(page, '// first tab again');
  await button(page, 'Earlier drafts').click();
  await button(page, 'Open').first().click();
  await expect(editor(page)).toHaveText('// second tab');
});

const readProgress = (page: Page) => page.evaluate(() => localStorage.getItem('faultline.progress.7'));

async function importDrafts(page: Page, sources: readonly string[], firstAtMs: number): Promise<void> {
  const drafts = sources.map((source, i) => ({
    id: `file-${i}`,
    revision: 0,
    source,
    updatedAtMs: firstAtMs + i,
    hasPassed: false,
  }));
  const buffer = Buffer.from(JSON.stringify({ version: 5, exercises: { neither: { drafts } } }));
  await page
    .getByLabel('A file with progress')
    .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
}

test('saved work: looking at drafts stores nothing, and a draft can be deleted', async ({ page }) => {
  await openExercise(page);
  for (const source of ['// one', '// two', '// three']) {
    await button(page, 'Reset code').click({ force: true });
    await setCode(page, source);
  }
  const before = await readProgress(page);
  for (const source of ['// two', '// three', '// two', '// three']) {
    await button(page, 'Earlier drafts').click();
    await button(page, 'Open').first().click();
    await expect(editor(page)).toHaveText(source);
  }
  expect(await readProgress(page)).toBe(before);

  await button(page, 'Earlier drafts').click();
  await button(page, 'Delete').first().click();
  await button(page, 'Delete permanently').click();
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/\/\/ one/]);
  expect(await readProgress(page)).not.toContain('// two');
});

test('saved work: an import keeps your drafts, and its dates don’t hide new code', async ({ page }) => {
  await openExercise(page);
  await setCode(page, '// mine');
  await importDrafts(
    page,
    Array.from({ length: 30 }, (_, i) => `// other ${i % 2}`),
    Date.UTC(2030, 0),
  );
  await expect(page.getByText('Added from a.json: 2 drafts.')).toBeVisible();
  expect(await readProgress(page)).toContain('// mine');

  await importDrafts(page, ['// from the future'], Date.UTC(9999, 0));
  await expect(page.getByText('Added from a.json: 1 draft.')).toBeVisible();
  await setCode(page, '// typed later');
  await page.reload();
  await expect(editor(page)).toHaveText('// typed later');
  await expect(page.getByText('could not be read')).toHaveCount(0);
});

test('saved work: with full storage, the editor says so and leaving asks', async ({ page }) => {
  await openExercise(page);
  await page.getByRole('link', { name: 'All exercises' }).click();
  await page.locator(`a[href$="${PATH}"]`).click();
  await page.evaluate(() => {
    let filler = '';
    for (let size = 1 << 23; size >= 1; size >>= 1) {
      try {
        localStorage.setItem('filler', filler + 'x'.repeat(size));
        filler += 'x'.repeat(size);
      } catch {
        // Try half as much.
      }
    }
  });
  await setCode(page, '// precious');
  await expect(page.getByRole('alert')).toContainText('Your code isn’t saved');
  const download = page.waitForEvent('download');
  await button(page, 'Download the code').click();
  expect(readFileSync(await (await download).path(), 'utf8')).toBe('// precious');

  const dialogs: string[] = [];
  page.on('dialog', (dialog) => void dialog.dismiss().then(() => dialogs.push(dialog.type())));
  await page.getByRole('link', { name: 'All exercises' }).click();
  await expect.poll(() => dialogs).toEqual(['confirm']);
  await page.evaluate(() => history.back());
  await expect.poll(() => dialogs).toEqual(['confirm', 'confirm']);
  await expect(page).toHaveURL(new RegExp(`${PATH}$`));
  await page.evaluate(() => location.reload());
  await expect.poll(() => dialogs).toEqual(['confirm', 'confirm', 'beforeunload']);

  await page.evaluate(() => localStorage.removeItem('filler'));
  await button(page, 'Try to save again').click();
  await expect(page.getByText('Your code isn’t saved')).toBeHidden();
  await page.reload();
  await expect(editor(page)).toHaveText('// precious');
});

test('a link carries code and run, runs only on request, and keeps the draft', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  await openExercise(page);
  await button(page, 'Test').click();
  await expect(panel(page, 'Summary')).toContainText('was charged', TEST_TIMEOUT);
  await button(page, 'Copy link').click();
  await expect(page.getByText('Link copied.')).toBeVisible();
  const link = await readClipboard();
  await setCode(page, '// mine');

  await page.goto('about:blank');
  await page.goto(link);
  await expect(editor(page)).toContainText("node.on('pay'");
  expect(page.workers()).toEqual([]);
  await button(page, 'Show its run').click();
  await expect(panel(page, 'Summary')).toContainText('The shop said “failed”', TEST_TIMEOUT);
  await button(page, 'Back to my code').click();
  await expect(editor(page)).toHaveText('// mine');

  await page.goto(link.slice(0, -40));
  await expect(page.getByRole('alert')).toContainText('This link is damaged');
  await expect(editor(page)).toHaveText('// mine');

  await page.goto('about:blank');
  await page.goto(link);
  await button(page, 'Edit a copy').click();
  await tab(page, 'Run').click();
  // The syntax check takes longer than a run would.
  await setCode(page, 'const = 1');
  await expect(page.locator('.cm-lintRange-error').first()).toBeVisible(TEST_TIMEOUT);
  await expect(page.getByText('A run of the code appears here.')).toBeVisible();
});

test('the editor and the sandbox load only with an exercise, and then work offline', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  const listCached = () =>
    page.evaluate(async () => {
      const requests = await Promise.all(
        (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
      );
      return requests.flat().filter(({ url }) => /assets\/exercises\.|\.wasm/.test(url)).length;
    });
  expect(await listCached()).toBe(0);
  await openExercise(page);
  await expect.poll(listCached).toBeGreaterThanOrEqual(3);
  await page.waitForLoadState('networkidle');
  await server.close();
  monitor.allow(
    /exercises\/lamport\/ \(|ERR_CONNECTION_REFUSED$/,
    'exercise pages try the network before the cache',
  );
  await page.goto('exercises/lamport/');
  await button(page, 'Test').click();
  await expect(report(page)).toContainText('That breaks', TEST_TIMEOUT);
  await cleanUp();
});

test('an old link to a design in JavaScript leads to the cards, and offers its code', async ({ page }) => {
  const source = "design({ nodes: ['a', 'b'] });";
  const fragment = encodeSharedCode({ source, run: { seed: 1, calls: [], steps: [], endUs: 1 } });
  await page.goto(`exercises/design/${fragment}`);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download the link’s code').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toBe(source);
  await expect(page).toHaveURL(/(?<!exercises)\/design\/#code=/);
  await expect(button(page, 'Download your drafts')).toHaveCount(0);
  await expect(page.getByText('damaged')).toHaveCount(0);
});
