// @vitest-environment happy-dom
import { act } from 'react';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { generateCase } from '#/course/drills/generators';
import { solveCase } from '#/course/grading/skill-grader';
import { openSite, readMain, visit } from '#/web/app/site/site.fixture';
import { getProgressStore } from '#/web/progress';
import { click, clickButtons, getElement, readParts } from '#/web/ui/render.fixture';
import { listAssignedCases } from '../model/assigned-cases';
import { assignLesson } from '../model/assigned-lesson';
import { decodeAssignment } from '../model/assignment';
import { browserGrader } from '../web/browser-grader';
import honest from './hand-ins/honest.json?raw';
import lastWeek from './hand-ins/last-week.json?raw';
import retiredPuzzle from './hand-ins/retired-puzzle.json?raw';
import { chooseFiles, download, fill, getField, WEEK_3, waitForText } from './teaching.fixture';

const ONE_OF_SIX = '1 of 6 points: 1 of 2 first answers right, 0 of 1 puzzles solved, 0 of 3 cases right';
const DRILL = 'Name the strongest model';
const edit = (change: object) => JSON.stringify({ ...JSON.parse(honest), ...change });

async function grade(files: Parameters<typeof chooseFiles>[0]): Promise<string[]> {
  await openSite('/teach/');
  fill('The assignment’s link', WEEK_3);
  chooseFiles(files);
  await waitForText('with a warning.');
  return readParts('grade');
}

it('records a lesson’s questions in a new link, and offers no link without them', async () => {
  const ids = (await browserGrader.loadQuiz('outbox')).map(({ id }) => id);
  await openSite('/teach/');
  click(getField('Transactional outbox'));
  await waitForText('The link, with 1 lesson');
  const readLink = () => getField('The assignment’s link').value;
  await expect
    .poll(() => decodeAssignment(readLink()))
    .toMatchObject({
      lessons: [assignLesson('outbox', ids)],
      isDamaged: false,
    });
  const loadQuiz = vi.spyOn(browserGrader, 'loadQuiz').mockRejectedValue(new Error('Offline.'));
  onTestFinished(() => loadQuiz.mockRestore());
  click(getField('Unknown outcomes'));
  await waitForText('The questions didn’t load.');
  await expect.poll(readLink).toBe('');
  click(getField('Unknown outcomes'));
  await waitForText('The link, with 1 lesson');
});

it('gives no point for another title’s cases or a retired puzzle, and lists both', async () => {
  const rows = await grade({ 'a.json': honest, 'b.json': lastWeek, 'c.json': retiredPuzzle });
  expect(rows).toEqual(Array(3).fill(expect.stringContaining(ONE_OF_SIX)));
  expect(rows[1]).toMatch(/Made for “Week 2”.*Not counted: 3 cases/);
  expect(rows[2]).toMatch(/No points for retired work.*: puzzle one-hungry-customer\./);
  expect((await download('Download grades.csv')).match(/"Week \d","1","6"/g)).toHaveLength(3);
});

it('keeps the rows when more files are chosen, and flags a duplicate name among all of them', async () => {
  await grade({ 'a.json': honest, 'b.json': lastWeek });
  chooseFiles({ 'c.json': honest });
  await waitForText('3 files graded');
  expect(readParts('grade')).toEqual([
    expect.stringMatching(/^Honest a\.json.*Same name as in c\.json/),
    expect.stringMatching(/^Old b\.json/),
    expect.stringMatching(/^Honest c\.json.*Same name as in a\.json/),
  ]);
  expect((await download('Download grades.csv')).trimEnd().split('\r\n')).toHaveLength(4);
  clickButtons('Clear the table');
  expect(readParts('grade')).toEqual([]);
  expect(document.activeElement?.textContent).toBe('Choose the students’ files');
});

it('skips a file that is chosen again, but not a classmate’s file with the same name', async () => {
  await grade({ 'work.json': honest });
  chooseFiles({ 'work.json': honest });
  chooseFiles({ 'work.json': lastWeek, 'other.json': retiredPuzzle });
  await waitForText('3 files graded');
  expect(readParts('grade').map((row) => row.split(' ')[0])).toEqual(['Honest', 'Old', 'Junk']);
});

it('keeps the files while the link is corrected, and never shows grades for another link', async () => {
  await grade({ 'a.json': lastWeek });
  fill('The assignment’s link', WEEK_3.slice(0, -10));
  expect(readParts('grade')).toEqual([]);
  fill('The assignment’s link', WEEK_3.replace('Week%203', 'Week%202'));
  await waitForText('3 of 3 cases right');
});

it('keeps a pasted link and its grades while another assignment is made', async () => {
  const rows = await grade({ 'a.json': honest });
  click(getField('Transactional outbox'));
  await waitForText('The link, with 1 lesson');
  expect(getField('The assignment’s link').value).toBe(WEEK_3);
  expect(readParts('grade')).toEqual(rows);
});

it('keeps the pasted link and the table after “See it as a student” and Back, until all is deleted', async () => {
  const rows = await grade({ 'a.json': honest });
  click(getField(DRILL));
  click(getElement('main a[href*="assignment/#"]'));
  await waitForText('Hand it in');
  act(() => history.back());
  await waitForText('Grade the files');
  expect(getField('The assignment’s link').value).toBe(WEEK_3);
  expect(readParts('grade')).toEqual(rows);
  await visit('/about/');
  act(() => getProgressStore().reset());
  await visit('/teach/');
  expect(getField('The assignment’s link').value).toBe('');
  expect(readMain()).not.toContain('Clear the table');
});

it('gives two assignments without a title their own cases, and flags the other one’s file', async () => {
  const readLink = () => getField('The link, with 5 exercise cases').value;
  await openSite('/teach/');
  click(getField(DRILL));
  const firstLink = readLink();
  const first = decodeAssignment(firstLink);
  const drill = first?.drills?.[0];
  assert(first && drill);
  const cases = listAssignedCases(drill, first, 'Honest').map((caseId) => ({
    seed: caseId.seed,
    responses: solveCase(generateCase('strongest-model', caseId)).accepted,
    hints: 0,
  }));
  await visit(firstLink);
  fill('Your name', 'Honest');
  const file = JSON.parse(await download('Download my work'));
  file.drills[0].cases = cases;
  await visit('/teach/');
  fill('The assignment’s link', firstLink);
  chooseFiles({ 'a.json': JSON.stringify(file) });
  await waitForText('5 of 5 points');
  expect(readMain()).toContain('0 with a warning');
  click(getField(DRILL));
  fill('The assignment’s link', readLink());
  await waitForText('Made for another assignment that is also called “Assignment”.');
  expect(readMain()).not.toContain('5 of 5 points');
});

it('makes a new link with each change, but goes on grading against the one that the files were chosen for', async () => {
  await openSite('/teach/');
  click(getField(DRILL));
  const link = getField('The assignment’s link').value;
  chooseFiles({ 'a.json': honest });
  await waitForText('1 file graded');
  click(getField(DRILL));
  click(getField(DRILL));
  expect(getField('The link, with 5 exercise cases').value).not.toBe(link);
  expect(getField('The assignment’s link').value).toBe(link);
});

it.each([
  ['a byte order mark and CRLF', Buffer.from(`\ufeff${honest.replaceAll('\n', '\r\n')}`)],
  ['UTF-16LE', Buffer.from(`\ufeff${honest}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${honest}`, 'utf16le').swap16()],
])('reads a file with %s', async (_, bytes) => {
  expect(await grade({ 'a.json': bytes })).toEqual([expect.stringContaining(ONE_OF_SIX)]);
});

it('says why a file can’t be read, and grades the rest', async () => {
  const latin1 = Buffer.from(edit({ student: 'Zoé' }), 'latin1');
  expect(await grade({ 'a.json': latin1, 'class.zip': 'PK', 'c.json': honest })).toEqual([
    expect.stringContaining('not valid UTF-8. Ask the student'),
    expect.stringContaining('ZIP archive. Unpack it'),
    expect.stringContaining(ONE_OF_SIX),
  ]);
});

it('refuses each of two files in Windows-1252 that have the same name', async () => {
  const encode = (student: string) => Buffer.from(edit({ student }), 'latin1');
  await grade({ 'work.json': encode('Zoé') });
  chooseFiles({ 'work.json': encode('René') });
  await waitForText('0 files graded, 2 with an error');
});

it('shows the date and the earlier names, as text', async () => {
  const earlierNames = ['=1+1', '<b>Eve</b>\u202e'];
  const [row, old] = await grade({
    'a.json': edit({ createdAt: '2027-01-05T13:45:09.000Z', earlierNames }),
    'b.json': lastWeek,
  });
  expect(row).toMatch(
    /2027-01-05 13:45 UTC.*Earlier names: =1\+1, <b>Eve<\/b>\\u202e\. The name was changed/,
  );
  expect(old).toContain('No date');
  expect(old).not.toMatch(/Earlier names|name was changed/);
  expect(await download('Download grades.csv')).toContain(
    `"2027-01-05 13:45 UTC","'=1+1 | <b>Eve</b>\\u202e"`,
  );
});
