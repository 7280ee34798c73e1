// @vitest-environment happy-dom
import { act } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { generateCase } from '#/course/drills/generators';
import { solveCase } from '#/course/grading/skill-grader';
import { openSite, readMain, visit } from '#/web/app/site/site.fixture';
import { getProgressStore } from '#/web/progress';
import { saveResponses } from '#/web/progress/question-progress';
import { click, clickButtons, getElement, readParts } from '#/web/ui/render.fixture';
import { listAssignedCases } from '../model/assigned-cases';
import { assignLesson } from '../model/assigned-lesson';
import { encodeAssignment } from '../model/assignment';
import { browserGrader } from '../web/browser-grader';
import { chooseFiles, download, fill, getField, WEEK_3, waitForText } from './teaching.fixture';

const DRILL = { id: 'strongest-model', version: 2, level: 2, count: 3 } as const;
const QUIZ_ONLY = '/assignment/#v=3&title=Quiz&lessons=cap_benffvnszmpi&end=1';

function answerQuestion(id: string, response: string): void {
  const state = { isAnswered: true, isFirstAttemptCorrect: true };
  const saved = { responses: [response], hints: 0 };
  act(() =>
    getProgressStore().update('cap', (lesson) => saveResponses(lesson, id, saved, state, '2027-01-05')),
  );
}

function savePlay(id: string, best: readonly string[] | null, hasGivenUp?: true): void {
  const play = { moves: best ?? [], hints: 0, best, hasGivenUp };
  const grader = { isWin: (moves: readonly string[]) => moves.length > 0, isUnaided: () => !hasGivenUp };
  act(() => getProgressStore().savePlay(id, play, grader));
}

/** Enters a name in the exercise of week 3, and answers its first cases: right for true, and wrong for false. */
async function answerCases(student: string, ...results: boolean[]): Promise<void> {
  await visit(WEEK_3.replace('#', `?exercise=${DRILL.id}#`));
  if (readMain().includes('These cases are for')) clickButtons('Change the name');
  fill('Your name', student);
  clickButtons('Show my cases');
  const caseIds = listAssignedCases(DRILL, { title: 'Week 3' }, student);
  for (const [i, caseId] of caseIds.slice(0, results.length).entries()) {
    if (i > 0) clickButtons('Next case');
    const [key] = solveCase(generateCase(DRILL.id, caseId)).accepted;
    const miss = key === 'none' ? 'causal' : 'none';
    click(getElement(`[data-option=${results[i] ? key : miss}]`));
  }
  await visit(WEEK_3);
}

/** Downloads the student's file, and returns its row on the teacher's page. */
async function handIn(link: string): Promise<string> {
  const text = await download('Download my work');
  await visit('/teach/');
  if (readMain().includes('Clear the table')) clickButtons('Clear the table');
  fill('The assignment’s link', link);
  chooseFiles({ 'work.json': text });
  await waitForText('1 file graded');
  return readParts('grade').join();
}

it('flags a student who misses a case, changes the name and answers again', async () => {
  await openSite(WEEK_3);
  await answerCases('Ann Lee', false);
  await answerCases('Ann B Lee', true, true, true);
  await waitForText('Your work earns 3 of 6 points.');
  expect(readMain()).toContain('Some cases were answered as Ann Lee.');
  expect(await handIn(WEEK_3)).toMatch(
    /^Ann B Lee work\.json \d{4}-\d\d-\d\d \d\d:\d\d UTC .*3 of 3 cases right Earlier names: Ann Lee\./,
  );
});

it('keeps each name’s answers, and hands them in under no other name', async () => {
  await openSite(WEEK_3);
  await answerCases('Ann Lee', true, true);
  await answerCases('Bob', true);
  await answerCases('Ann Lee');
  await waitForText('Your work earns 2 of 6 points.');
  fill('Your name', 'Bob');
  await expect(download('Download my work')).rejects.toThrow('downloaded nothing');
  expect(readMain()).toContain('Your cases were made for “Ann Lee”');
  fill('Your name', 'Lee, Ann');
  expect(await handIn(WEEK_3)).toContain('2 of 3 cases right Earlier names: Bob.');
});

it('lists the first student’s name when a second one hands in the same quiz', async () => {
  await openSite(QUIZ_ONLY);
  answerQuestion('balance', 'error');
  fill('Your name', 'Ann');
  expect(await handIn(QUIZ_ONLY)).not.toMatch(/Earlier names|name was changed/);
  await visit(QUIZ_ONLY);
  fill('Your name', 'Bob');
  expect(await handIn(QUIZ_ONLY)).toMatch(/^Bob .*1 of 2 first answers right Earlier names: Ann\./);
});

it('remembers the student ID with the name, also in an export, until it is emptied or deleted', async () => {
  const readId = async () => {
    await visit(QUIZ_ONLY);
    return JSON.parse(await download('Download my work')).studentId;
  };
  await openSite(QUIZ_ONLY);
  fill('Your name', 'Ann');
  fill('Student ID (optional)', ' S-17 ');
  await download('Download my work');
  expect(await readId()).toBe('S-17');
  const exported = getProgressStore().exportJson();
  act(() => getProgressStore().reset());
  await waitForText('0 of 1 done.');
  expect(getField('Student ID (optional)').value).toBe('');
  expect(JSON.stringify({ ...localStorage })).not.toContain('S-17');
  await act(() => getProgressStore().importJson(exported));
  expect(await readId()).toBe('S-17');
  fill('Student ID (optional)', '');
  await download('Download my work');
  expect(await readId()).toBeUndefined();
});

it('leaves no name on the page, in storage or in the next file once the progress is deleted', async () => {
  await openSite(WEEK_3);
  await answerCases('Ann Lee', true);
  await answerCases('Ann Smith');
  await download('Download my work');
  act(() => getProgressStore().reset());
  await waitForText('0 of 3 done.');
  expect(getField('Your name').value).toBe('');
  expect(getElement('main').innerHTML).not.toContain('Ann');
  expect(JSON.stringify([{ ...localStorage }, { ...sessionStorage }])).not.toContain('Ann');
  fill('Your name', 'Bob');
  expect(await download('Download my work')).not.toContain('Ann');
});

it('has the names and the answered cases after an export and an import', async () => {
  await openSite(WEEK_3);
  await answerCases('Ann', false);
  await answerCases('Ann Lee', true, false, true);
  const exported = getProgressStore().exportJson();
  act(() => getProgressStore().reset());
  await waitForText('0 of 3 done.');
  await act(() => getProgressStore().importJson(exported));
  await waitForText('1 of 3 done. Your work earns 2 of 6 points.');
  expect(await handIn(WEEK_3)).toMatch(/^Ann Lee .*2 of 3 cases right Earlier names: Ann\./);
});

it('leaves retired work out of the student’s list and maximum, as the teacher’s table does', async () => {
  const lessons = [assignLesson('cap', ['balance', 'zone-requests'])];
  const puzzles = ['one-hungry-customer', 'gone'];
  const link = `/assignment/${encodeAssignment({ title: 'Old', lessons, puzzles })}`;
  await openSite(link);
  answerQuestion('balance', 'error');
  answerQuestion('zone-requests', 'yes');
  savePlay('one-hungry-customer', ['slider 50']);
  savePlay('gone', ['wait']);
  await waitForText('1 of 1 done. Your work earns 1 of 1 point.');
  expect(readMain()).toContain('don’t count towards the maximum: one-hungry-customer, gone.');
  fill('Your name', 'Ann');
  expect(await handIn(link)).toMatch(
    /1 of 1 point: .*retired work.*: question zone-requests of cap, puzzle one-hungry-customer, puzzle gone\./,
  );
});

it('says which questions count, and gives no point for another', async () => {
  const numberOf = async (id: string) =>
    (await browserGrader.loadQuiz('cap')).findIndex((question) => question.id === id) + 1;
  const lessons = [assignLesson('cap', ['balance', 'gone'])];
  const link = `/assignment/${encodeAssignment({ title: 'Quiz', lessons, puzzles: [] })}`;
  await openSite(link);
  answerQuestion('too-slow', '140');
  answerQuestion('balance', 'error');
  await waitForText(
    `The maximum leaves out 1 retired question. In the quiz, only question ${await numberOf('balance')} counts. All answered`,
  );
  await waitForText('Your work earns 1 of 1 point.');
  fill('Your name', 'Ann');
  expect(await handIn(link)).toMatch(/1 of 1 first answers right.*Left out of the maximum: 1 question/);
  await visit(QUIZ_ONLY);
  await waitForText(`only questions ${await numberOf('balance')} and ${await numberOf('c-and-a')} count.`);
});

it('doesn’t show a lesson as done if its list of questions is damaged', async () => {
  await openSite('/assignment/#v=3&lessons=cap_abcdefgh&end=1');
  await waitForText('The link doesn’t say which questions count.');
  expect(readMain()).toMatch(/This link is damaged.*0 of 1 done/);
});

it('shows a puzzle as to do after Show me, and if its saved win no longer wins', async () => {
  await openSite(WEEK_3);
  await waitForText('Not started');
  savePlay('lose-one-order', null, true);
  await waitForText('You have seen a solution. Solve it yourself');
  savePlay('lose-one-order', ['crash nobody']);
  await waitForText('This puzzle has changed since you solved it.');
  await waitForText('0 of 3 done. Your work earns 0 of 6 points.');
});

it('claims no points for a puzzle that doesn’t load, and still checks and hands in the rest', async () => {
  const loadPuzzle = vi.spyOn(browserGrader, 'loadPuzzle').mockRejectedValue(new Error('Offline.'));
  onTestFinished(() => loadPuzzle.mockRestore());
  await openSite(WEEK_3);
  savePlay('lose-one-order', ['slider 1']);
  await waitForText('Not checked.');
  await waitForText('Left to do: 2 of 2 questions');
  expect(readMain()).not.toMatch(/Solved|Your work earns/);
  fill('Your name', 'Ann');
  expect(await download('Download my work')).toContain('slider 1');
});
