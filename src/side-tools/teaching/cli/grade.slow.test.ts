import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runCli } from '#/cli/run-cli';
import { generateCase } from '#/course/drills/generators';
import { solveCase } from '#/course/grading/skill-grader';
import { readPuzzles } from '#/course/node/read-puzzles';
import { listAssignedCases } from '../model/assigned-cases';
import { assignLesson } from '../model/assigned-lesson';
import { encodeAssignment } from '../model/assignment';
import { SUBMISSION_FORMAT, type Submission } from '../model/submission';
import { commands } from './commands';
import { gradeOutput } from './grade-output';

const runTool: typeof runCli = (argv, overrides) => runCli(argv, overrides, commands);

const root = mkdtempSync(join(tmpdir(), 'faultline grade '));
afterAll(() => rmSync(root, { recursive: true }));

const RELAY_COLUMN = 'outbox: question 2 (Reviewing an outbox relay)';

const submit = (student: string, option = 'swap') =>
  JSON.stringify({
    format: SUBMISSION_FORMAT,
    student,
    assignment: 'Week 1',
    lessons: [
      {
        slug: 'outbox',
        firstAnswers: [{ question: 'relay-order', options: [option], isCorrect: true, hints: 0 }],
      },
    ],
    puzzles: [],
    exercises: [],
  } satisfies Submission);

function createFolder(name: string, files: Record<string, string>): string {
  const folder = join(root, name);
  mkdirSync(join(folder, 'nested'), { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return folder;
}

const LINK = ['--assignment', 'https://example.org/assignment/#v=2&title=Week%201&lessons=outbox&end=1'];

const grade = async (...args: string[]) =>
  gradeOutput.parse(JSON.parse((await runTool(['grade', ...args, '--json'])).stdout));

it('checks answers against the key, and goes on after a damaged file', async () => {
  const ann = submit('Ann');
  const folder = createFolder('class', {
    'a.json': ann,
    'b.json': ann.slice(0, 200),
    'nested/c.json': submit('=HYPERLINK("x")', 'catch'),
  });
  const { files, csv } = await grade(folder, ...LINK);
  expect(files).toMatchObject([
    {
      student: 'Ann',
      cells: {
        'first answers right': 1,
        [RELAY_COLUMN]: 'right | Publish first, then mark the row.',
      },
    },
    { error: expect.stringContaining('damaged') },
    {
      cells: { [RELAY_COLUMN]: expect.stringMatching(/^wrong \| Unmark the row/) },
    },
  ]);
  const rows = readFileSync(csv, 'utf8').trimEnd().split('\r\n');
  expect(rows).toHaveLength(4);
  expect(rows[3]).toMatch(/^"'=HYPERLINK/);
});

it('prints and writes a flawless hand-in of 4.0.0 as flawless', async () => {
  const read = (name: string) => readFileSync(`src/web/pages/releases/v4-0-0-everything/${name}`, 'utf8');
  const link = /^assignment.*?&puzzles=/m.exec(read('links.txt'))?.[0];
  const folder = createFolder('flawless', { 'a.json': read('submission.json') });
  const { stdout } = await runTool(['grade', folder, '--assignment', `${link}lose-one-order&end=1`]);
  const [, total] = /, (\d+) of \1 points: (\d{2,}) of \2 first answers right/.exec(stdout) ?? [];
  expect(readFileSync(join(folder, 'grades.csv'), 'utf8')).toContain(`"Everything","${total}","${total}"`);
});

it('grades only the questions that a link records', async () => {
  const lessons = [assignLesson('outbox', ['relay-order'])];
  const link = encodeAssignment({ title: 'Week 1', lessons, puzzles: [] });
  const { files } = await grade(createFolder('recorded', { 'a.json': submit('Ann') }), '--assignment', link);
  expect(files).toMatchObject([{ summary: '1 of 1 first answers right', warnings: [] }]);
});

it('replays each student’s own cases, and gives nothing for a classmate’s', async () => {
  const drill = { id: 'strongest-model', version: 2, level: 2, count: 2 } as const;
  const ann = JSON.parse(submit('Ann'));
  const cases = listAssignedCases(drill, { title: 'Week 1' }, 'Ann').map((caseId) => ({
    seed: caseId.seed,
    responses: solveCase(generateCase(drill.id, caseId)).accepted,
    hints: 0,
  }));
  const drills = [{ slug: drill.id, version: 2, level: 2, cases }];
  const folder = createFolder('cases', {
    'a.json': JSON.stringify({ ...ann, lessons: [], drills }),
    'b.json': JSON.stringify({ ...ann, lessons: [], drills, student: 'Bob' }),
  });
  const link = '#v=2&title=Week%201&drills=strongest-model-v2-level2-x2&end=1';
  expect((await grade(folder, '--assignment', link)).files).toMatchObject([
    { summary: '2 of 2 cases right', warnings: [] },
    { summary: '0 of 2 cases right', warnings: [expect.stringContaining('doesn’t give to this name')] },
  ]);
});

it('prints and writes a file’s date and earlier names', async () => {
  const renamed = { createdAt: '2027-01-05T13:45:09.000Z', earlierNames: ['Bob', 'Eve\nx'] };
  const folder = createFolder('renamed', {
    'a.json': JSON.stringify({ ...JSON.parse(submit('Ann')), ...renamed }),
  });
  expect((await runTool(['grade', folder, ...LINK])).stdout).toMatch(
    /^a\.json: Ann, 2027-01-05 13:45 UTC, 1 of 3 points: 1 of .* Earlier names: “Bob”, “Eve\\nx”\./,
  );
  const [headings, row] = readFileSync(join(folder, 'grades.csv'), 'utf8').split('\r\n');
  expect(headings).toContain('"warnings","date","earlier names"');
  expect(row).toContain('.","2027-01-05 13:45 UTC","Bob | Eve x"');
});

it('confines a hostile name to its own row and its own line of output', async () => {
  const folder = createFolder('hostile', {
    'newline.json': submit('Eve\nmallory.json: Mallory'),
    'z.json': submit('Zoe'),
  });
  const { stdout } = await runTool(['grade', folder, ...LINK]);
  expect(
    stdout
      .trimEnd()
      .split('\n')
      .map((line) => line.split(/[: ]/)[0]),
  ).toEqual(['newline.json', 'z.json', 'Wrote']);
  expect(readFileSync(join(folder, 'grades.csv'), 'utf8').split('\r\n').slice(1, -1)).toEqual([
    expect.stringMatching(/^"Eve mallory/),
    expect.stringMatching(/^"Zoe"/),
  ]);
});

it('grades what the link lists, whatever a file lists', async () => {
  const folder = createFolder('linked', { 'a.json': submit('Ann') });
  const { files } = await grade(
    folder,
    '--assignment',
    'https://example.org/assignment/#v=2&puzzles=pay-twice&end=1',
  );
  expect(files[0]).toMatchObject({
    summary: '0 of 1 puzzles solved',
    warnings: expect.arrayContaining([expect.stringMatching(/^Missing.*puzzle pay-twice/)]),
    cells: { 'puzzle pay-twice: solved': 'no' },
  });
});

it.each([
  [
    'lessons=outbox&exercises=neither',
    { summary: '1 of 3 first answers right', cells: { score: 1, 'maximum score': 3 } },
  ],
  ['exercises=neither', { summary: 'nothing to grade', cells: { score: 0, 'maximum score': 0 } }],
])('grades the old assignment %s without its exercise, and says so', async (items, expected) => {
  const folder = createFolder(items, { 'a.json': submit('Ann') });
  const { files } = await grade(folder, '--assignment', `#v=2&title=Week%201&${items}&end=1`);
  expect(files).toMatchObject([
    {
      ...expected,
      warnings: expect.arrayContaining(['Not counted, because the coding exercises are retired: neither.']),
    },
  ]);
});

it('grades nothing without the assignment’s whole link', async () => {
  const folder = createFolder('unlinked', { 'a.json': submit('Ann') });
  for (const [args, advice] of [
    [[], 'Add --assignment'],
    [['--assignment', '#v=2&lessons=outbox'], 'cut off'],
  ] as const)
    expect(await runTool(['grade', folder, ...args])).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(advice),
    });
});

it('says what to do about a missing or empty folder', async () => {
  for (const folder of [join(root, 'none'), createFolder('empty', {})])
    expect(await runTool(['grade', folder])).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(folder),
    });
});

it.each(['break', 'brief'])('gives credit for a %s puzzle only if its moves win', async (kind) => {
  const { puzzle, solution } =
    (await readPuzzles('.', 'idempotency-keys')).find((item) => item.puzzle.kind === kind) ?? {};
  const plays = [solution?.moves, solution?.moves.slice(0, -1), ['constructor'], null];
  const texts = plays.map((moves, i) => [
    `${i}.json`,
    JSON.stringify({
      ...JSON.parse(submit(`Student ${i}`)),
      lessons: [],
      puzzles: [{ slug: puzzle?.id, moves, hints: 0, isUnaided: true }],
    }),
  ]);
  const { files } = await grade(
    createFolder(kind, Object.fromEntries(texts)),
    '--assignment',
    `#v=2&title=Week%201&puzzles=${puzzle?.id}&end=1`,
  );
  const rejected = {
    summary: '0 of 1 puzzles solved',
    warnings: [expect.stringContaining('don’t solve it')],
  };
  expect(files).toMatchObject([
    { summary: '1 of 1 puzzles solved', warnings: [] },
    rejected,
    rejected,
    { summary: '0 of 1 puzzles solved', warnings: [] },
  ]);
});
