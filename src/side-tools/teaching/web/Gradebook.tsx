/** Grades the files that a teacher chooses, without uploading them, and offers the table as a CSV file. */

import { type ChangeEvent, useRef, useState } from 'react';
import { formatCount } from '#/engine/text';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { Button, downloadText, Status, TextField } from '#/web/ui';
import { formatCsv, formatScore, formatTotals, type GradedFile } from '../model/grade-submissions';
import { formatItemCounts } from './course-items';
import { NameList } from './NameList';
import styles from './Teach.module.css';
import { useGrades } from './use-grades';

const LINK_FIELD = 'assignment-link';

function GradeRow({ row }: { row: GradedFile }) {
  const { file, student, studentId, date, earlierNames, error, summary, warnings } = row;
  return (
    <li data-part="grade" data-error={error ? '' : undefined}>
      <b>
        <NameList names={[student || file]} />{' '}
        {student && (
          <>
            <small>
              <NameList names={[studentId, file].filter(Boolean)} />
            </small>{' '}
            <small>{date || 'No date'}</small>
          </>
        )}
      </b>{' '}
      <span>
        {!error && <strong>{`${formatScore(row)}: `}</strong>}
        {error ? `Not graded. ${error}` : summary}{' '}
        {earlierNames.length > 0 && (
          <small>
            Earlier names: <NameList names={earlierNames} />.{' '}
          </small>
        )}
        {warnings.map((warning) => (
          <small key={warning}>{escapeInvisible(warning)} </small>
        ))}
      </span>
    </li>
  );
}

/** @param builtLink Of the assignment that is being made on this page. Empty if there is none. */
export function Gradebook({ builtLink }: { builtLink: string }) {
  const {
    link,
    assignment,
    fileCount,
    gradedCount,
    rows,
    isFinished,
    hasLoadFailed,
    setLink,
    addFiles,
    clear,
  } = useGrades(builtLink);
  const [isLinkNeeded, setIsLinkNeeded] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const chooseButton = useRef<HTMLButtonElement>(null);

  function handleFiles({ target }: ChangeEvent<HTMLInputElement>): void {
    void addFiles([...(target.files ?? [])]);
    // The same files can then be chosen again.
    target.value = '';
  }

  function chooseFiles(): void {
    if (typeof assignment !== 'string') return input.current?.click();
    setIsLinkNeeded(true);
    document.getElementsByName(LINK_FIELD)[0]?.focus();
  }

  function clearTable(): void {
    clear();
    chooseButton.current?.focus();
  }

  function describeStatus(): string {
    if (fileCount === 0) return 'You can add more files later. They stay on your computer.';
    if (typeof assignment === 'string')
      return `Paste the link to grade your ${formatCount(fileCount, 'file')}.`;
    if (hasLoadFailed) return 'The grader didn’t load. Check your connection, and reload the page.';
    if (isFinished) return `${assignment.title}: ${formatTotals(rows)}`;
    return `Grading file ${Math.min(gradedCount + 1, fileCount)} of ${fileCount}…`;
  }

  const linkError =
    link === ''
      ? isLinkNeeded && 'Paste the link first. A file can’t be trusted to say what was assigned.'
      : typeof assignment === 'string' && assignment;
  return (
    <div className={styles.panel}>
      <TextField
        label="The assignment’s link"
        name={LINK_FIELD}
        hint={
          typeof assignment === 'string'
            ? 'The link that your students got. If you have lost it, ask a student, because a new link may have other questions.'
            : `${assignment.title}: ${formatItemCounts(assignment)}${assignment.retiredExercises ? '. Its coding exercises are retired, and don’t count.' : ''}`
        }
        error={linkError || undefined}
        value={link}
        onChange={setLink}
        autoComplete="off"
        spellCheck={false}
        mono
      />
      <div className={styles.actions}>
        <Button ref={chooseButton} variant={isFinished ? undefined : 'primary'} onClick={chooseFiles}>
          {fileCount === 0 ? 'Choose the students’ files' : 'Add more files'}
        </Button>
        <input ref={input} type="file" multiple hidden onChange={handleFiles} />
        {isFinished && (
          <Button variant="primary" onClick={() => downloadText('grades.csv', formatCsv(rows), 'text/csv')}>
            Download grades.csv
          </Button>
        )}
        {fileCount > 0 && (
          <Button variant="quiet" onClick={clearTable}>
            Clear the table
          </Button>
        )}
      </div>
      <Status>{describeStatus()}</Status>
      {rows.length > 0 && (
        <ol className={styles.grades}>
          {rows.map((row, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: Names can repeat, and rows are only appended.
            <GradeRow key={i} row={row} />
          ))}
        </ol>
      )}
    </div>
  );
}
