// From the teachers' page to a table of grades.

import { readFileSync } from 'node:fs';
import { generateCase } from '#/course/drills/generators';
import { solveCase } from '#/course/grading/skill-grader';
import { button, openLesson, waitForPage } from '#e2e/support/actions';
import { expect, type Page, test } from '#e2e/support/fixtures';
import { pointerDriver } from '#e2e/support/input-driver';
import { solveFirstLessonPuzzles } from '#e2e/support/lesson-puzzles';
import { openFramed } from '#e2e/support/open-framed';
import { finalBreaks } from '../../../../lessons/course';
import { quiz } from '../../../../lessons/outbox/lesson';
import puzzles from '../../../../lessons/outbox/puzzles';
import { listAssignedCases } from '../model/assigned-cases';
import { decodeAssignment } from '../model/assignment';

async function download(page: Page, name: string) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}

test('a teacher assigns work, and grades three files of which one is damaged', async ({ page, axe }) => {
  await page.goto('tools/');
  await waitForPage(page);
  await page.getByRole('main').getByRole('link', { name: /teach/i }).click();
  await page.getByLabel('Title').fill('Week 1');
  await page.getByText(/^Choose lessons/).click();
  await page.getByRole('checkbox', { name: 'Transactional outbox', exact: true }).check();
  await expect(page.getByLabel(/^The link, with 1 lesson/)).toHaveValue(/#v=3&.*lessons=outbox_\w+&/);
  await axe('the teachers’ page');
  await page.getByRole('link', { name: 'See it as a student' }).click();

  await page.getByRole('link', { name: /^Lesson Transactional outbox/ }).click();
  await page.getByRole('link', { name: 'Back to your assignment: Week 1' }).click();
  await button(page, 'Download my work').click();
  await expect(page.getByText('Enter your name')).toBeVisible();
  await page.getByLabel('Your name').fill('Ann Lee');
  await page.getByLabel('Student ID').fill('S1');
  const ann = await download(page, 'Download my work');
  expect(ann.name).toBe('ann-lee-s1-week-1.json');
  await axe('an assignment');

  await page.evaluate(() => history.go(-3));
  await expect(page.getByLabel('Title')).toHaveValue('Week 1');
  const exercises = [
    {
      slug: 'outbox',
      source: 'code from 2.0.0',
      hints: 0,
      hasViewedSolution: false,
      hasComparedSolution: false,
    },
  ];
  const texts = [
    ann.text,
    ann.text.slice(0, 60),
    JSON.stringify({ ...JSON.parse(ann.text), student: 'Bob', studentId: 'S2', exercises }),
  ];
  await page.locator('main input[type=file]').setInputFiles(
    texts.map((text, i) => ({
      name: `${i}.json`,
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    })),
  );
  await expect(page.getByText('2 files graded, 1 with an error, 2 with a warning.')).toBeVisible({
    timeout: 120_000,
  });
  const csv = await download(page, 'Download grades.csv');
  const [headings, annRow, , bobRow] = csv.text.split('\r\n');
  const maximum = quiz.length + puzzles.filter(({ id }) => !finalBreaks.includes(id)).length;
  expect(headings).toContain('"assignment","score","maximum score"');
  expect(annRow).toContain(`"Week 1","0","${maximum}"`);
  expect(bobRow).toContain(`"Week 1","0","${maximum}"`);
  expect(csv.text.trimEnd().split('\r\n').slice(1)).toEqual([
    expect.stringMatching(new RegExp(`^"Ann Lee","S1".*"No work on.*"0"(,"no"){${maximum}}$`)),
    expect.stringMatching(/^"","","1.json","The file is damaged/),
    expect.stringMatching(/^"Bob".*exercises are retired: outbox\./),
  ]);
});

test('a student answers their own cases on a phone, and the teacher’s page replays them', async ({
  page,
  axe,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('teach/');
  await waitForPage(page);
  await page.getByLabel('Title').fill('Week 1');
  await page.getByText(/^Choose exercises/).click();
  await page.getByRole('checkbox', { name: 'Name the strongest model' }).check();
  await page.getByLabel('Cases', { exact: true }).fill('2');
  await page.getByLabel('Level', { exact: true }).selectOption('Level 1');
  await page.getByLabel('Title').focus();
  const link = await page.getByLabel('The link, with 2 exercise cases').inputValue();
  await axe('an assignment’s exercises');

  await page.getByRole('link', { name: 'See it as a student' }).click();
  await page.getByRole('link', { name: /^Exercise, level 1 .* 2 of 2 cases$/ }).click();
  await button(page, 'Show my cases').click();
  await expect(page.getByText('Enter your name')).toBeVisible();
  await page.getByLabel('Your name').fill('Ann Lee');
  await button(page, 'Show my cases').click();
  const drill = { id: 'strongest-model', version: 2, level: 1, count: 2 } as const;
  const [firstKey, secondKey] = listAssignedCases(
    drill,
    { title: 'Week 1', id: decodeAssignment(link)?.id },
    'Ann Lee',
  ).map((caseId) => solveCase(generateCase(drill.id, caseId)).accepted[0]);
  await page.locator(`[data-option=${firstKey}]`).click();
  await page.reload();
  await button(page, 'Next case').click();
  await expect(page.getByRole('heading', { name: 'Case 2 of 2' })).toBeFocused();
  await page.locator(`[data-option=${secondKey === 'none' ? 'causal' : 'none'}]`).click();
  await axe('an assigned case');
  await button(page, 'Back to your assignment').click();
  await expect(page.getByText('1 of 1 done.')).toBeVisible();
  await page.getByLabel('Your name').fill('Ann');
  await button(page, 'Download my work').click();
  await expect(page.getByText('Your cases were made for “Ann Lee”')).toBeVisible();
  await page.getByLabel('Your name').fill('Lee, Ann');
  const { name, text } = await download(page, 'Download my work');

  await page.goto('teach/');
  await waitForPage(page);
  await page.getByLabel('The assignment’s link').fill(link);
  await page
    .locator('main input[type=file]')
    .setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
  await expect(page.getByText('1 of 2 cases right')).toBeVisible();
  await expect(page.getByText('0 with a warning')).toBeVisible();
});

test('what a teacher enters before the scripts load is kept', async ({ page }) => {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/assets\/(?!boot).*\.js$/, async (route) => {
    await released;
    await route.continue();
  });
  await page.goto('teach/');
  await page.getByText(/^Choose lessons/).click();
  for (const name of ['Unknown outcomes', 'Transactional outbox'])
    await page.getByRole('checkbox', { name, exact: true }).check();
  await page.getByLabel('Title').pressSequentially('Week');
  await expect(page.locator('html')).not.toHaveAttribute('data-ready');
  release();
  await expect(page.getByText('Choose lessons (2 chosen)')).toBeVisible();
  await page.keyboard.type(' 1');
  await expect(page.getByLabel(/^The link, with 2 lessons/)).toHaveValue(/title=Week%201&/);
});

test('a cut-off link says so, and a title without spaces fits a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`assignment/#v=2&title=${'W'.repeat(80)}&lessons=cap`);
  await expect(page.getByText('This link is damaged')).toBeVisible();
  const lesson = page.getByRole('link', { name: /Left to do: .* questions?$/ });
  await expect(lesson).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await lesson.click();
  await expect(page.getByRole('link', { name: /^Back to your assignment/ })).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test('an old assignment says that its exercise is retired, and lists the rest', async ({ page }) => {
  const link = 'assignment/#v=2&title=Week&lessons=cap&exercises=outbox&end=1';
  await page.goto(link);
  await expect(page.getByText('they won’t be graded: outbox.')).toBeVisible();
  await expect(page.getByText('0 of 1 done.')).toBeVisible();
  await expect(page.getByText(/only question \d counts\. Left to do: 1 of 1/)).toBeVisible();
  await expect(page.getByText(/damaged|not in the course/)).toHaveCount(0);
  await page.goto('teach/');
  await waitForPage(page);
  await page.getByLabel('The assignment’s link').fill(link);
  await expect(page.getByText('Its coding exercises are retired')).toBeVisible();
});

test('wins in a lesson count in an assignment', async ({ page }) => {
  await openLesson(page, 'neither');
  await solveFirstLessonPuzzles(page, pointerDriver(page));
  await page.goto('teach/');
  await waitForPage(page);
  await page.getByText(/^Choose lessons/).click();
  await page.getByRole('checkbox', { name: 'Unknown outcomes', exact: true }).check();
  await page.getByRole('link', { name: 'See it as a student' }).click();
  await expect(page.getByRole('link', { name: /^Puzzle .* Solved$/ })).toHaveCount(4);
  await page.getByLabel('Your name').fill('Ann');
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download my work').click()]);
  await page.goBack();
  await expect(page.getByText('Assignment: 1 lesson and 4 puzzles')).toBeVisible();
  await page.locator('main input[type=file]').setInputFiles(await file.path());
  await expect(page.getByText('4 of 4 puzzles solved')).toBeVisible();
});

test('a sandbox without downloads claims no success, and its text can be graded', async ({
  page,
  baseURL,
  monitor,
}) => {
  const path = 'assignment/#v=2&title=Week&lessons=cap&end=1';
  monitor.allow(/\/\/localhost|404/, 'the platform is another site, without an icon');
  monitor.allow(/Download is disallowed/, 'the sandbox forbids downloads');
  const frame = await openFramed(page, baseURL + path, 'sandbox="allow-scripts allow-same-origin"');
  await expect(frame.getByLabel('copy this address')).toHaveValue(baseURL + path);
  await frame.getByLabel('Your name').fill('Ann');
  await frame.getByRole('button', { name: 'Download my work' }).click();
  await expect(frame.getByText('may have blocked it')).toBeVisible();
  await expect(frame.getByText('Saved as')).toHaveCount(0);
  const buffer = Buffer.from(await frame.getByLabel('No file?').inputValue());
  await page.goto('teach/');
  await waitForPage(page);
  await page.getByLabel('The assignment’s link').fill(baseURL + path);
  await page
    .locator('main input[type=file]')
    .setInputFiles({ name: 'ann.txt', mimeType: 'text/plain', buffer });
  await expect(page.getByText('1 file graded, 0 with an error')).toBeVisible();
});
