/** Grades a class's files into one table. The teachers' page and `lab grade` both use it. */

import { formatCount } from '#/engine/text';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import type { Assignment } from './assignment';
import { type Grader, gradeWork } from './grade-work';
import { normalizeName } from './normalize-name';
import { parseSubmission, type Submission } from './submission';

export interface SubmittedFile {
  readonly name: string;
  /** May throw. The file then gets an error row. */
  readonly read: () => string | Promise<string>;
}

export interface GradedFile {
  readonly file: string;
  readonly student: string;
  /** Empty if the student gave none. */
  readonly studentId: string;
  /** When the file was made, by the student's clock, such as "2027-01-05 13:45 UTC". Empty up to 4.0.0. */
  readonly date: string;
  /** The other names that were entered in the student's browser. */
  readonly earlierNames: readonly string[];
  /** Sentences on what the teacher should check, such as missing work or a name that another file has too. */
  readonly warnings: readonly string[];
  /** Why the file was not graded. Empty if it was. */
  readonly error: string;
  /** Such as "7 of 10 first answers right, 1 of 2 puzzles solved". Empty after an error. */
  readonly summary: string;
  /** By the heading of the column. */
  readonly cells: Readonly<Record<string, string | number>>;
}

const normalizeId = (id: string) =>
  id
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

interface Identity {
  readonly file: string;
  readonly name: string;
  readonly id: string;
}

const MAX_NAMED_FILES = 3;

function listIdentityWarnings(own: Identity, all: readonly Identity[]): string[] {
  const findDuplicates = (key: 'name' | 'id', label: string) => {
    const files = all.filter((other) => other !== own && other[key] === own[key]).map(({ file }) => file);
    if (own[key] === '' || files.length === 0) return [];
    const more = files.length > MAX_NAMED_FILES ? ` and ${files.length - MAX_NAMED_FILES} more` : '';
    return [`Same ${label} as in ${files.slice(0, MAX_NAMED_FILES).join(', ')}${more}.`];
  };
  return [
    ...(own.name === '' ? ['The file has no readable name.'] : []),
    ...findDuplicates('name', 'name'),
    ...findDuplicates('id', 'student ID'),
  ];
}

const RENAMED_WARNING =
  'The name was changed, so the work may be another student’s, and any cases may be a second try.';

const formatDate = (isoTime: string) => `${isoTime.slice(0, 16).replace('T', ' ')} UTC`;

async function readSubmission({ name, read }: SubmittedFile): Promise<Submission> {
  // Course platforms export a class's files as one archive.
  if (/\.zip$/i.test(name))
    throw new Error('The file is a ZIP archive. Unpack it, and grade the files in it.');
  const submission = parseSubmission(await read());
  if (typeof submission === 'string') throw new Error(submission);
  return submission;
}

/**
 * Yields one result per file, in order. A file that can't be read or graded gets an error, and the rest go on.
 * @param assignment What to grade, from `parseGradingLink`. A file's own list of work never decides that.
 */
export async function* gradeSubmissions(
  files: readonly SubmittedFile[],
  grader: Grader,
  assignment: Assignment,
): AsyncGenerator<GradedFile> {
  // Files are read twice, so that the first of two duplicates is flagged too, and only one file is in memory.
  const identities: Identity[] = [];
  for (const file of files) {
    const { student = '', studentId = '' } = (await readSubmission(file).catch(() => null)) ?? {};
    identities.push({ file: file.name, name: normalizeName(student), id: normalizeId(studentId) });
  }
  for (const [i, file] of files.entries()) {
    let graded: GradedFile = {
      file: file.name,
      student: '',
      studentId: '',
      date: '',
      earlierNames: [],
      warnings: [],
      error: '',
      summary: '',
      cells: {},
    };
    try {
      const submission = await readSubmission(file);
      const { student, studentId = '', createdAt, earlierNames = [] } = submission;
      const warnings = listIdentityWarnings(identities[i] as Identity, identities);
      if (earlierNames.length > 0) warnings.push(RENAMED_WARNING);
      const date = createdAt ? formatDate(createdAt) : '';
      graded = { ...graded, student, studentId, date, earlierNames, warnings };
      const work = await gradeWork(submission, assignment, grader);
      graded = { ...graded, ...work, warnings: [...warnings, ...work.warnings] };
    } catch (error) {
      graded = { ...graded, error: (error as Error).message };
    }
    yield graded;
  }
}

/** Returns a graded file's total, such as "8 of 12 points". */
export const formatScore = ({ cells }: GradedFile): string =>
  `${cells.score} of ${formatCount(Number(cells['maximum score']), 'point')}`;

/** Returns a text such as "2 files graded, 1 with an error, 1 with a warning." */
export function formatTotals(graded: readonly GradedFile[]): string {
  const errorCount = graded.filter(({ error }) => error).length;
  const warningCount = graded.filter(({ warnings }) => warnings.length > 0).length;
  return `${formatCount(graded.length - errorCount, 'file')} graded, ${errorCount} with an error, ${warningCount} with a warning.`;
}

/**
 * A spreadsheet runs a cell that starts with one of these signs. It may split cells at semicolons or tabs instead of
 * commas, so those count as a start too. See https://owasp.org/www-community/attacks/CSV_Injection.
 */
const FORMULA_START = /(^|[;,])([\s"]*)(?=[=+\-@＝＋－＠])/g;

function formatCell(value: string | number): string {
  const text = escapeInvisible(String(value).replace(/\s+/g, ' ')).replace(FORMULA_START, "$1'$2");
  return `"${text.replaceAll('"', '""')}"`;
}

/** Formats one row per file, as RFC 4180 says. The byte order mark makes Excel read names as UTF-8. */
export function formatCsv(graded: readonly GradedFile[]): string {
  const columns = [...new Set(graded.flatMap(({ cells }) => Object.keys(cells)))];
  const rows = [
    ['student', 'student ID', 'file', 'error', 'warnings', 'date', 'earlier names', ...columns],
    ...graded.map(({ student, studentId, file, error, warnings, date, earlierNames, cells }) => [
      student,
      studentId,
      file,
      error,
      warnings.join(' '),
      date,
      earlierNames.join(' | '),
      ...columns.map((column) => cells[column] ?? ''),
    ]),
  ];
  return `\ufeff${rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('')}`;
}
