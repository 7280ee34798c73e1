// @vitest-environment happy-dom
import { expect, it, onTestFinished, vi } from 'vitest';
import { openSite } from '#/web/app/site/site.fixture';
import { click, clickButtons, readParts } from '#/web/ui/render.fixture';
import { assignLesson } from '../model/assigned-lesson';
import { decodeAssignment } from '../model/assignment';
import { browserGrader } from '../web/browser-grader';
import honest from './hand-ins/honest.json?raw';
import lastWeek from './hand-ins/last-week.json?raw';
import retiredPuzzle from './hand-ins/retired-puzzle.json?raw';
import { chooseFiles, download, fill, getField, WEEK_3, waitForText } from './teaching.fixture';

const ONE_OF_SIX = '1 of 2 first answers right, 0 of 1 puzzles solved, 0 of 3 cases right';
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
