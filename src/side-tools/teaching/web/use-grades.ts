/** Keeps the link and the files that a teacher has chosen, and their grades. */

import { useEffect, useMemo, useState } from 'react';
import { create } from 'zustand';
import { decodeText } from '#/engine/text-input/decode-text';
import { type Assignment, parseGradingLink } from '../model/assignment';
import { type GradedFile, gradeSubmissions, type SubmittedFile } from '../model/grade-submissions';
import { DOWNLOAD_ADVICE, MAX_SUBMISSION_LENGTH } from '../model/submission';
import { courseItems } from './course-items';

/** At three bytes of UTF-8 per UTF-16 code unit, and a byte order mark. */
const MAX_FILE_BYTES = 3 * MAX_SUBMISSION_LENGTH + 3;
/** How long grading may keep the page from painting. */
const SLICE_MS = 50;

/** A copy, because a browser refuses to read a file again once it has been moved or changed. */
interface ChosenFile {
  readonly name: string;
  readonly text: string;
  /** Why it has no text. Empty if it was read. */
  readonly error: string;
}

async function copyFile(file: File): Promise<ChosenFile> {
  const fail = (error: string) => ({ name: file.name, text: '', error });
  if (file.size > MAX_FILE_BYTES) return fail(`The file is too large. ${DOWNLOAD_ADVICE}`);
  const bytes = await file.arrayBuffer().catch(() => null);
  if (!bytes)
    return fail('The file could not be read. Check that it is on this computer, and choose it again.');
  const text = decodeText(new Uint8Array(bytes));
  return typeof text === 'string'
    ? { name: file.name, text, error: '' }
    : fail(`${text.reason} ${DOWNLOAD_ADVICE}`);
}

const toSubmittedFile = ({ name, text, error }: ChosenFile): SubmittedFile => ({
  name,
  read: () => (error ? Promise.reject(new Error(error)) : text),
});

/** Skips a file that is there already. One with the same name and another or no text may be a classmate's. */
const mergeFiles = (earlier: readonly ChosenFile[], added: readonly ChosenFile[]): ChosenFile[] => [
  ...earlier,
  ...added.filter(
    ({ name, text, error }) => error || !earlier.some((other) => other.name === name && other.text === text),
  ),
];

interface Table {
  readonly files: readonly ChosenFile[];
  readonly link: string;
  readonly rows: readonly GradedFile[];
}

interface GradesState {
  readonly pastedLink: string;
  /** The link that the files were chosen for, so that making next week's assignment doesn't change their grades. */
  readonly filesLink: string;
  readonly files: readonly ChosenFile[];
  readonly table: Table | undefined;
}

const noFiles = { filesLink: '', files: [], table: undefined };
const emptyState: GradesState = { pastedLink: '', ...noFiles };

/** Outlives the page, so that the table is still there after Back. It is only in memory, as it holds students' data. */
const useGradesStore = create(() => emptyState);
const resetGrades = () => useGradesStore.setState(emptyState);

/**
 * Grades all files again when some are added, so that duplicate names are flagged in the earlier rows too.
 * @param builtLink Of the assignment that is being made. It is used until a link is pasted, or files are chosen.
 */
export function useGrades(builtLink: string) {
  const { pastedLink, filesLink, files, table } = useGradesStore();
  // Never removed, because “Delete it all” can be pressed on any page. The same listener is added only once.
  useEffect(() => addEventListener('faultline:deleted', resetGrades), []);
  const link = pastedLink || filesLink || builtLink;
  const assignment = useMemo(() => parseGradingLink(link, courseItems), [link]);
  const [gradedCount, setGradedCount] = useState(0);
  const [hasLoadFailed, setHasLoadFailed] = useState(false);
  const isSameLink = table?.link === link;
  const isFinished = isSameLink && table.files === files;

  useEffect(() => {
    if (typeof assignment === 'string' || files.length === 0 || isFinished) return;
    let isCurrent = true;
    async function grade(assignment: Assignment): Promise<void> {
      setGradedCount(0);
      const module = await import('./browser-grader').catch(() => null);
      setHasLoadFailed(!module);
      if (!module) return;
      const rows: GradedFile[] = [];
      let paintedAtMs = performance.now();
      for await (const row of gradeSubmissions(
        files.map(toSubmittedFile),
        module.browserGrader,
        assignment,
      )) {
        if (!isCurrent) return;
        rows.push(row);
        if (rows.length === files.length || performance.now() - paintedAtMs < SLICE_MS) continue;
        setGradedCount(rows.length);
        await new Promise((resolve) => setTimeout(resolve));
        paintedAtMs = performance.now();
      }
      useGradesStore.setState({ table: { files, link, rows } });
    }
    void grade(assignment);
    return () => {
      isCurrent = false;
    };
  }, [files, link, assignment, isFinished]);

  return {
    link,
    /** A sentence for the teacher if the link can't be used. */
    assignment,
    fileCount: files.length,
    gradedCount,
    /** Those of the earlier files stay while added files are graded. */
    rows: isSameLink ? table.rows : [],
    isFinished,
    hasLoadFailed,
    setLink: (text: string): void => useGradesStore.setState({ pastedLink: text, filesLink: '' }),
    async addFiles(chosen: readonly File[]): Promise<void> {
      const added = await Promise.all(chosen.map(copyFile));
      useGradesStore.setState((state) => ({ files: mergeFiles(state.files, added), filesLink: link }));
    },
    clear: (): void => useGradesStore.setState(noFiles),
  };
}
