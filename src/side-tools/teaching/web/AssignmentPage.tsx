/** What a student sees at an assignment's link: the work to do, and the file to hand in. */

import { sum } from 'd3-array';
import { useEffect, useMemo, useState } from 'react';
import { formatCount } from '#/engine/text';
import { rememberAssignment } from '#/web/pages/course/AssignmentLink';
import { getName, type Progress, ProgressWarning, useAllProgress } from '#/web/progress';
import { Link, useHash, useRouteContext, useSearch } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { CheckIcon, Notice } from '#/web/ui';
import {
  type Assignment,
  type DecodedAssignment,
  decodeAssignment,
  findAssignedDrill,
  listUnknownItems,
} from '../model/assignment';
import { AssignedCases, DRILL_PARAMETER } from './AssignedCases';
import { courseItems } from './course-items';
import { createSubmission } from './create-submission';
import { HandIn } from './HandIn';
import { type ItemStatus, listStudentItems, type StudentItem } from './student-items';
import styles from './Teach.module.css';

export function AssignmentPage() {
  const { navigate } = useRouteContext();
  const hash = useHash();
  const assignment = useMemo(() => decodeAssignment(hash), [hash]);
  useEffect(() => {
    if (decodeAssignment(hash)) rememberAssignment(hash);
  }, [hash]);
  const progress = useAllProgress();
  const drillId = new URLSearchParams(useSearch()).get(DRILL_PARAMETER);
  const assigned = assignment?.drills?.find(({ id }) => id === drillId);
  const drill = assigned && findAssignedDrill(assigned);
  if (assignment && assigned && drill)
    return (
      <div className={styles.page}>
        <PageHeader title={drill.title} parent={[`/assignment/${hash}`, assignment.title]}>
          A case earns its point if you solve it without a wrong answer.
        </PageHeader>
        <ProgressWarning isAnnounced />
        {progress && (
          <AssignedCases
            assigned={assigned}
            drill={drill.id}
            assignment={assignment}
            progress={progress}
            onFinish={() => navigate(`/assignment/${hash}`)}
          />
        )}
      </div>
    );
  return (
    <div className={styles.page}>
      <PageHeader title={assignment?.title ?? 'Assignment'}>
        Do the work below, and then open this link again to download the file that you hand in.
      </PageHeader>
      <ProgressWarning isAnnounced />
      {progress && assignment && <Work key={hash} hash={hash} assignment={assignment} progress={progress} />}
      {progress && !assignment && (
        <Notice tone="warning" title="This link lists no work">
          <p>
            Part of it may have been cut off. Copy the whole link from your teacher’s message. If you are the
            teacher, <Link to="/teach/#assign">make an assignment</Link>.
          </p>
        </Notice>
      )}
    </div>
  );
}

/** Returns each item's status by its path: undefined until it is checked, and null if it didn't load. */
function useStatuses(items: readonly StudentItem[], assignment: Assignment, progress: Progress) {
  const [statuses, setStatuses] = useState<ReadonlyMap<string, ItemStatus | null>>(new Map());
  useEffect(() => {
    let isCurrent = true;
    const submission = createSubmission(assignment, { student: getName(progress) }, progress);
    for (const { path, check } of items)
      void check(submission, progress)
        .catch(() => null)
        .then((status) => isCurrent && setStatuses((earlier) => new Map(earlier).set(path, status)));
    return () => {
      isCurrent = false;
    };
  }, [items, assignment, progress]);
  return statuses;
}

function StatusText({ status }: { status: ItemStatus | null | undefined }) {
  if (status === undefined) return <span>Checking…</span>;
  if (status === null) return <span>Not checked. Check your connection, and reload the page.</span>;
  return (
    <span data-done={status.isDone || undefined}>
      {status.isDone && <CheckIcon size={16} />} {status.text}
    </span>
  );
}

function Totals({ statuses }: { statuses: readonly ItemStatus[] }) {
  const doneCount = statuses.filter(({ isDone }) => isDone).length;
  const score = sum(statuses, (status) => status.score);
  const maxScore = sum(statuses, (status) => status.maxScore);
  return (
    <>
      <b>{`${doneCount} of ${statuses.length} done.`}</b>{' '}
      {`Your work earns ${score} of ${formatCount(maxScore, 'point')}.`}{' '}
      {doneCount < statuses.length &&
        'The list above shows what is left. If you hand in now, your teacher sees that work as unfinished.'}
    </>
  );
}

interface WorkProps {
  /** The fragment that `assignment` is from. */
  hash: string;
  assignment: DecodedAssignment;
  progress: Progress;
}

function Work({ hash, assignment, progress }: WorkProps) {
  const items = useMemo(() => listStudentItems(assignment, hash), [assignment, hash]);
  const statuses = useStatuses(items, assignment, progress);
  const checked = items.flatMap(({ path }) => statuses.get(path) ?? []);
  const unknown = listUnknownItems(assignment, courseItems);
  const removedPuzzles = assignment.puzzles.filter((id) => !courseItems.puzzles.includes(id));
  return (
    <>
      <p>
        Your work is saved only in this browser, so use the same one throughout. In a quiz or an exercise,
        your teacher sees your first answer, and how many hints you took. A puzzle counts once you solve it
        yourself, and your teacher sees whether you pressed Show me first.
      </p>
      {assignment.isDamaged && (
        <Notice tone="warning" title="This link is damaged">
          Part of it is cut off or unreadable, so work may be missing from this list. Copy the whole link from
          your teacher’s message, or ask for it again.
        </Notice>
      )}
      {unknown.length > 0 && (
        <Notice tone="warning" title="Part of this link is not in the course">
          {`There is nothing called ${unknown.join(', ')}. Check that you have the whole link, or ask your teacher.`}
        </Notice>
      )}
      {removedPuzzles.length > 0 && (
        <Notice title="Some puzzles are not in the course">
          {`Skip these puzzles, because they earn no points and don’t count towards the maximum: ${removedPuzzles.join(', ')}. They were retired, or the link is wrong.`}
        </Notice>
      )}
      {assignment.retiredExercises && (
        <Notice title="The coding exercises are retired">
          <p>
            {`Skip these exercises, because they won’t be graded: ${assignment.retiredExercises.join(', ')}.`}{' '}
            To get code that you have written, choose “Download work from removed features” at the bottom of
            this page.
          </p>
        </Notice>
      )}
      <ol className={styles.items}>
        {items.map(({ path, title, kind }) => (
          <li key={path}>
            <Link to={path}>
              <small>{kind}</small> <b>{title}</b> <StatusText status={statuses.get(path)} />
            </Link>
          </li>
        ))}
      </ol>
      <HandIn assignment={assignment} progress={progress}>
        {checked.length === items.length ? (
          <Totals statuses={checked} />
        ) : (
          'Your points show when all of your work is checked. You can download it before that.'
        )}
      </HandIn>
    </>
  );
}
