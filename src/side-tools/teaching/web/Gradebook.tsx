/** Grades the files that a teacher chooses, without uploading them, and offers the table as a CSV file. */

import { type ChangeEvent, useEffect, useRef, useState } from 'react';
import { Button, downloadText, Status, TextField } from '#/web/ui';
import { parseGradingLink } from '../model/assignment';
import { formatCsv, formatTotals, type GradedFile, gradeSubmissions } from '../model/grade-submissions';
import { MAX_SUBMISSION_LENGTH } from '../model/submission';
import { courseItems, formatItemCounts } from './course-items';
import styles from './Teach.module.css';

/** Enough of a file to see that it is too large, at three bytes of UTF-8 per UTF-16 code unit. */
const MAX_READ_BYTES = 3 * MAX_SUBMISSION_LENGTH + 3;
const LINK_FIELD = 'assignment-link';

interface Props {
  /** The link of the assignment to grade against. */
  link: string;
  onLinkChange: (link: string) => void;
}

export function Gradebook({ link, onLinkChange }: Props) {
  const assignment = parseGradingLink(link, courseItems);
  const [isLinkNeeded, setIsLinkNeeded] = useState(false);
  /** The title of the assignment that the rows were graded against. The link may have changed since. */
  const [gradedTitle, setGradedTitle] = useState('');
  const [graded, setGraded] = useState<readonly GradedFile[]>([]);
  const [total, setTotal] = useState(0);
  const [hasLoadFailed, setHasLoadFailed] = useState(false);
  const running = useRef<AbortController>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => () => running.current?.abort(), []);

  async function grade({ target }: ChangeEvent<HTMLInputElement>): Promise<void> {
    const files = [...(target.files ?? [])].map((file) => ({
      name: file.name,
      read: () => file.slice(0, MAX_READ_BYTES).text(),
    }));
    // The same files can then be chosen again.
    target.value = '';
    if (files.length === 0) return;
    if (typeof assignment === 'string') return setIsLinkNeeded(true);
    running.current?.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    setGraded([]);
    setGradedTitle(assignment.title);
    setTotal(files.length);
    const module = await import('./browser-grader').catch(() => null);
    setHasLoadFailed(!module);
    if (!module) return;
    for await (const result of gradeSubmissions(files, module.browserGrader, assignment)) {
      if (signal.aborted) return;
      setGraded((earlier) => [...earlier, result]);
    }
  }

  function chooseFiles(): void {
    if (typeof assignment !== 'string') return input.current?.click();
    setIsLinkNeeded(true);
    document.getElementsByName(LINK_FIELD)[0]?.focus();
  }

  const linkError =
    link === ''
      ? isLinkNeeded && 'Paste the link first. A file can’t be trusted to say what was assigned.'
      : typeof assignment === 'string' && assignment;
  const isFinished = total > 0 && graded.length === total;
  return (
    <div className={styles.panel}>
      <TextField
        label="The assignment’s link"
        name={LINK_FIELD}
        hint={
          typeof assignment === 'string'
            ? 'The link that your students got. If you have lost it, choose the same work above.'
            : `${assignment.title}: ${formatItemCounts(assignment)}${assignment.retiredExercises ? '. Its coding exercises are retired, and don’t count.' : ''}`
        }
        error={linkError || undefined}
        value={link}
        onChange={onLinkChange}
        autoComplete="off"
        spellCheck={false}
        mono
      />
      <div className={styles.actions}>
        <Button variant={isFinished ? undefined : 'primary'} onClick={chooseFiles}>
          Choose the students’ files
        </Button>
        <input ref={input} type="file" multiple hidden onChange={(event) => void grade(event)} />
        {isFinished && (
          <Button variant="primary" onClick={() => downloadText('grades.csv', formatCsv(graded), 'text/csv')}>
            Download grades.csv
          </Button>
        )}
      </div>
      <Status>
        {total === 0 && 'Select all of them at once. They stay on your computer.'}
        {hasLoadFailed && 'The grader didn’t load. Check your connection, and reload the page.'}
        {total > 0 && !isFinished && !hasLoadFailed && `Grading file ${graded.length + 1} of ${total}…`}
        {isFinished && `${gradedTitle}: ${formatTotals(graded)}`}
      </Status>
      {graded.length > 0 && (
        <ol className={styles.grades}>
          {graded.map(({ file, student, studentId, error, summary, warnings }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: Names can repeat, and rows are only appended.
            <li key={i} data-error={error ? '' : undefined}>
              <b>
                {student || file} {student && <small>{[studentId, file].filter(Boolean).join(' · ')}</small>}
              </b>{' '}
              <span>
                {error ? `Not graded. ${error}` : summary}{' '}
                {warnings.map((warning) => (
                  <small key={warning}>{warning} </small>
                ))}
              </span>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
