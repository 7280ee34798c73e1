/** Asks for the student's name, and downloads the file that they hand in. */

import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { getName, getProgressStore, type Progress } from '#/web/progress';
import { Button, describeDownload, downloadText, Status, TextField } from '#/web/ui';
import type { Assignment } from '../model/assignment';
import { normalizeName } from '../model/normalize-name';
import { MAX_NAME_LENGTH } from '../model/submission';
import { hasAnsweredCases } from './assigned-work';
import { createSubmission, getFileName, listOtherNames } from './create-submission';
import { NameList } from './NameList';
import styles from './Teach.module.css';

interface Props {
  assignment: Assignment;
  progress: Progress;
  /** How much of the work is done. */
  children: ReactNode;
}

export function HandIn({ assignment, progress, children }: Props) {
  const savedName = getName(progress);
  const [draftName, setDraftName] = useState<string>();
  const savedId = progress.settings.studentId?.value ?? '';
  const [draftId, setDraftId] = useState<string>();
  const [error, setError] = useState<string>();
  const [file, setFile] = useState<{ name: string; text: string }>();
  const name = draftName ?? savedName;
  const otherNames = listOtherNames(progress, savedName);
  const otherCaseOwners = otherNames.filter((other) => hasAnsweredCases(progress, assignment, other));

  function handleSubmit(event: SyntheticEvent): void {
    event.preventDefault();
    const student = name.trim().slice(0, MAX_NAME_LENGTH);
    if (student === '') {
      setError('Enter your name, so that your teacher knows whose file this is.');
      return;
    }
    const isRenamed = normalizeName(student) !== normalizeName(savedName);
    if (isRenamed && hasAnsweredCases(progress, assignment, savedName)) {
      setError(
        `Your cases were made for “${savedName}”, so enter that name. To get cases for another name, open an exercise and change it there.`,
      );
      return;
    }
    getProgressStore().setName(student);
    const studentId = (draftId ?? savedId).trim().slice(0, MAX_NAME_LENGTH);
    if (studentId !== savedId) getProgressStore().setSetting('studentId', studentId);
    const identity = { student, ...(studentId && { studentId }) };
    const submission = createSubmission(assignment, identity, progress);
    const text = JSON.stringify(submission, null, 2);
    downloadText(getFileName(submission), text);
    setDraftName(undefined);
    setDraftId(undefined);
    setError(undefined);
    setFile({ name: getFileName(submission), text });
  }

  return (
    <form className={styles.panel} aria-labelledby="hand-in" onSubmit={handleSubmit}>
      <h2 id="hand-in">Hand it in</h2>
      <p>{children}</p>
      <p>
        The file has your name, the date, your first answers, your winning moves, and the hints that you
        opened. It also lists any other names that were entered in this browser
        {otherNames.length > 0 && (
          <>
            : <NameList names={otherNames} />
          </>
        )}
        . Nothing is sent anywhere.
      </p>
      {otherCaseOwners.length > 0 && (
        <p>
          Some cases were answered as <NameList names={otherCaseOwners} />. Those answers are still saved, but
          they count only under that name. To go back to it, open an exercise and change the name there.
        </p>
      )}
      <TextField
        label="Your name"
        autoComplete="name"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        error={error}
        onChange={setDraftName}
      />
      <TextField
        label="Student ID (optional)"
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        value={draftId ?? savedId}
        onChange={setDraftId}
      />
      <div>
        {/* A sandboxed frame may forbid forms, and then fires the click but no submit event. */}
        <Button type="submit" onClick={handleSubmit} variant="primary">
          Download my work
        </Button>
      </div>
      <Status>{file && `${describeDownload(file.name)} Give this file to your teacher.`}</Status>
      {file && (
        <label className={styles.fileText}>
          No file? Copy this text into a plain text file, and hand that in.
          <textarea
            readOnly
            rows={3}
            translate="no"
            value={file.text}
            onFocus={({ target }) => target.select()}
          />
        </label>
      )}
    </form>
  );
}
