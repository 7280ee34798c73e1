/** Asks a student's own cases of one drill, after asking for the name that they are made from. */

import { type SyntheticEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { DrillId } from '#/course/drills/drills';
import { DrillCase } from '#/web/pages/drill/DrillCase';
import { getName, getProgressStore, type Progress } from '#/web/progress';
import { replaceSearch, useSearch } from '#/web/router';
import { Button, TextField } from '#/web/ui';
import type { AssignedDrill, Assignment } from '../model/assignment';
import { normalizeName } from '../model/normalize-name';
import { MAX_NAME_LENGTH } from '../model/submission';
import { type AssignedCase, listAssignedWork, saveAssignedWork } from './assigned-work';
import { NameList } from './NameList';
import styles from './Teach.module.css';

/** The query of an assignment's address names the open drill, and its case from 1. */
export const DRILL_PARAMETER = 'exercise';
const NUMBER_PARAMETER = 'number';

const renderTitle = (title: string) => <h2 tabIndex={-1}>{title}</h2>;

function NameForm({ student, onSubmit }: { student: string; onSubmit: (student: string) => void }) {
  const [name, setName] = useState(student);
  const [error, setError] = useState<string>();

  function handleSubmit(event: SyntheticEvent): void {
    event.preventDefault();
    if (normalizeName(name) === '') setError('Enter your name, so that you get your own cases.');
    else onSubmit(name.trim());
  }

  return (
    <form className={styles.panel} onSubmit={handleSubmit}>
      {renderTitle('Get your own cases')}
      <TextField
        label="Your name"
        hint="Use the full name that you will hand in. Another name gets other cases, and each name keeps its answers. Your teacher sees every name that was entered here."
        autoComplete="name"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        error={error}
        onChange={setName}
      />
      <div>
        {/* A sandboxed frame may forbid forms, and then fires the click but no submit event. */}
        <Button type="submit" onClick={handleSubmit} variant="primary">
          Show my cases
        </Button>
      </div>
    </form>
  );
}

interface AssignedCasesProps {
  assigned: AssignedDrill;
  drill: DrillId;
  assignment: Assignment;
  progress: Progress;
  onFinish: () => void;
}

export function AssignedCases({ assigned, drill, assignment, progress, onFinish }: AssignedCasesProps) {
  const student = getName(progress);
  const [isRenaming, setIsRenaming] = useState(false);
  const ref = useRef<HTMLDivElement>(null);
  const cases = listAssignedWork(progress, assigned, assignment, student);
  const linked = cases[Number(new URLSearchParams(useSearch()).get(NUMBER_PARAMETER)) - 1];
  const current = linked ?? cases.find(({ isAnswered }) => !isAnswered) ?? (cases[0] as AssignedCase);
  const number = cases.indexOf(current) + 1;
  const isLast = number === cases.length;
  const drillQuery = `?${DRILL_PARAMETER}=${drill}`;
  const openCase = (caseNumber: number) => replaceSearch(`${drillQuery}&${NUMBER_PARAMETER}=${caseNumber}`);

  /** Replaces the panel, and starts the reader at its heading. */
  function show(change: () => void): void {
    flushSync(change);
    ref.current?.querySelector('h2')?.focus({ preventScroll: true });
    ref.current?.scrollIntoView({ behavior: 'instant' });
  }

  function rename(name: string): void {
    getProgressStore().setName(name);
    setIsRenaming(false);
    replaceSearch(drillQuery);
  }

  return (
    <div ref={ref} className={styles.cases}>
      {student === '' || isRenaming ? (
        <NameForm student={student} onSubmit={(name) => show(() => rename(name))} />
      ) : (
        <>
          <DrillCase
            key={current.caseId.seed}
            drill={drill}
            caseId={current.caseId}
            title={`Case ${number} of ${cases.length}`}
            renderTitle={renderTitle}
            saved={current.saved}
            onChange={(saved) => {
              // First, or an answer would move on to the next open case before its feedback is read.
              openCase(number);
              saveAssignedWork(assigned, current.caseId, saved);
            }}
            renderNext={(variant) => (
              <Button variant={variant} onClick={isLast ? onFinish : () => show(() => openCase(number + 1))}>
                {isLast ? 'Back to your assignment' : 'Next case'}
              </Button>
            )}
          />
          <div className={styles.actions}>
            <span>
              These cases are for <NameList names={[student]} />.
            </span>
            <Button variant="quiet" onClick={() => show(() => setIsRenaming(true))}>
              Change the name
            </Button>
          </div>
        </>
      )}
    </div>
  );
}
