/** Assigned cases, from a student's answers to their grade. */

import { expect, it } from 'vitest';
import { formatCaseCode } from '#/course/drills/case-code';
import { DRILLS, type DrillId } from '#/course/drills/drills';
import { generateCase } from '#/course/drills/generators';
import { getSkillState, type SkillCase, solveCase } from '#/course/grading/skill-grader';
import { emptyProgress, type Progress } from '#/web/progress/progress';
import { listAssignedCases } from '../model/assigned-cases';
import type { AssignedDrill, Assignment } from '../model/assignment';
import { type GradedFile, gradeSubmissions } from '../model/grade-submissions';
import type { DrillWork, Submission } from '../model/submission';
import { createSubmission } from './create-submission';

const stamps = { id: 'lamport-stamps', version: 2, level: 2, count: 5 } as const;
const owner = { student: 'Ann Lee', title: 'Week 1' };
const assign = (drill: AssignedDrill): Assignment => ({
  title: 'Week 1',
  lessons: [],
  puzzles: [],
  drills: [drill],
});

type Respond = (skillCase: SkillCase) => readonly string[];
const solve: Respond = (skillCase) => solveCase(skillCase).accepted;
const begin: Respond = (skillCase) => solve(skillCase).slice(0, 1);
const missAndSolve: Respond = (skillCase) => [
  getSkillState(skillCase, []).step?.options.find(({ isCorrect }) => !isCorrect)?.id ?? '',
  ...solve(skillCase),
];

/** Returns Ann's progress after she has worked on her first cases. She takes a hint on the second. */
function work(drill: AssignedDrill & { id: DrillId }, ...responders: Respond[]): Progress {
  const cases = listAssignedCases(drill, owner, owner.student).map((caseId, i) => ({
    code: formatCaseCode(caseId),
    responses: responders[i]?.(generateCase(drill.id, caseId)) ?? [],
    hints: Number(i === 1),
    level: drill.level,
    updatedAtMs: i,
  }));
  return { ...emptyProgress, drills: { [`${drill.id}/assigned`]: { cases, solvedCount: 0 } } };
}

async function grade(drill: AssignedDrill, ...submissions: object[]): Promise<GradedFile[]> {
  const files = submissions.map((file, i) => ({ name: `${i}.json`, read: () => JSON.stringify(file) }));
  const grader = { loadQuiz: async () => [], loadPuzzle: async () => undefined };
  const graded = [];
  for await (const result of gradeSubmissions(files, grader, assign(drill))) graded.push(result);
  return graded;
}

const handIn = (drill: AssignedDrill, progress: Progress): Submission =>
  createSubmission(assign(drill), { student: owner.student }, progress);

it('gives each name and each assignment their own cases, however the name is written', () => {
  const listSeeds = ({ student = owner.student, ...change }: Record<string, string>) =>
    listAssignedCases(stamps, { ...owner, ...change }, student).map(({ seed }) => seed);
  // If these change, earlier hand-ins lose their points.
  expect(listSeeds({})).toMatchInlineSnapshot(`
    [
      229672,
      839882,
      579432,
      295552,
      486448,
    ]
  `);
  expect(listSeeds({ id: '5e0c71a9d3f2' })).toMatchInlineSnapshot(`
    [
      178661,
      617767,
      694856,
      634854,
      66244,
    ]
  `);
  expect(listSeeds({ student: ' LÉE, ann' })).toEqual(listSeeds({}));
  const changes = [{}, { student: 'Ann Leeds' }, { title: 'Week 2' }, { id: 'a' }, { id: 'b' }];
  expect(new Set(changes.flatMap(listSeeds)).size).toBe(25);
});

it('gives a point for each case that was solved without a miss', async () => {
  const progress = work(stamps, solve, solve, missAndSolve, begin);
  const [graded] = await grade(stamps, handIn(stamps, progress));
  expect(graded).toMatchObject({
    summary: '2 of 5 cases right',
    warnings: [],
    cells: { score: 2, 'maximum score': 5, unaided: 1 },
  });
  const results = ['right', 'right with a hint', 'wrong', 'not finished', 'not answered'];
  for (const [i, caseId] of listAssignedCases(stamps, owner, owner.student).entries())
    expect(graded?.cells[`exercise lamport-stamps: case ${i + 1}`]).toBe(
      `${results[i]} | case ${formatCaseCode(caseId)}`,
    );
});

it.each(DRILLS)('grades $id in its first and its present version', async ({ id, version: latest }) => {
  for (const version of [1, latest]) {
    const drill = { id, version, level: 3, count: 3 } as const;
    const [graded] = await grade(drill, handIn(drill, work(drill, solve, solve, solve)));
    expect(graded).toMatchObject({ summary: '3 of 3 cases right', warnings: [] });
  }
});

const perfect = handIn(stamps, work(stamps, solve, solve, solve, solve, solve));
const [perfectWork] = perfect.drills as [DrillWork];
const [firstCase, ...otherCases] = perfectWork.cases;
const editWork = (change: object) => ({ drills: [{ ...perfectWork, ...change }] });
const editCase = (change: object) => editWork({ cases: [{ ...firstCase, ...change }, ...otherCases] });

it.each([
  [
    'another name',
    { student: 'Bob' },
    0,
    '5 cases of exercise lamport-stamps that your link doesn’t give to this name',
  ],
  ['another seed', editCase({ seed: 7 }), 4, '1 case of exercise lamport-stamps that your link doesn’t give'],
  ['one case five times', editWork({ cases: Array(5).fill(firstCase) }), 1, '4 cases of exercise'],
  ['an easier level', editWork({ level: 1 }), 0, 'has level 1 of version 2, but your link asks for level 2'],
  ['another version', editWork({ version: 99 }), 0, 'level 2 of version 99'],
  [
    'an invented answer',
    editCase({ responses: ['x', ...(firstCase?.responses ?? [])] }),
    4,
    'case 1 don’t fit that case',
  ],
  ['no cases', editWork({ cases: [] }), 0, 'No work on: exercise lamport-stamps.'],
  ['no exercises', { drills: undefined }, 0, 'counted as not done: exercise lamport-stamps.'],
])('flags a file with %s, and counts the rest of it', async (_, change, score, warning) => {
  const [graded] = await grade(stamps, { ...perfect, ...change });
  expect(graded).toMatchObject({
    error: '',
    warnings: [expect.stringContaining(warning)],
    cells: { score, 'maximum score': 5 },
  });
});

it.each([
  ['drills', { drills: 'all' }],
  ['drills.0.cases.0.seed', editCase({ seed: 0.5 })],
  ['drills.0.cases.0.responses', editCase({ responses: Array(1000).fill('x') })],
])('names the malformed field %s, and grades the next file', async (path, change) => {
  expect(await grade(stamps, { ...perfect, ...change }, perfect)).toMatchObject([
    { error: expect.stringContaining(`has been changed at ${path}. Ask the student`) },
    { error: '', summary: '5 of 5 cases right' },
  ]);
});
