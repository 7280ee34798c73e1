/** What a student sees at an assignment's link: the work to do, and the file to hand in. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { type ReactNode, type SyntheticEvent, useEffect, useEffectEvent, useState } from 'react';
import { findCurrent, listIds, type Replaceable } from '#/course/grading/successors';
import { rememberAssignment } from '#/web/pages/course/AssignmentLink';
import { getLessonProgress, type Progress, ProgressWarning, useAllProgress } from '#/web/progress';
import { Link, useHash, useRouteContext, useSearch } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Button, CheckIcon, describeDownload, downloadText, Notice, Status, TextField } from '#/web/ui';
import { createSafeStorage } from '#/web/ui/safe-storage';
import {
  type Assignment,
  type DecodedAssignment,
  decodeAssignment,
  findAssignedDrill,
  listUnknownItems,
} from '../model/assignment';
import { normalizeName } from '../model/normalize-name';
import { MAX_NAME_LENGTH } from '../model/submission';
import { AssignedCases, DRILL_PARAMETER } from './AssignedCases';
import { listAssignedWork } from './assigned-work';
import { getDrillItemStatus, getLessonItemStatus, getPuzzleItemStatus } from './assignment-status';
import { courseItems } from './course-items';
import { createSubmission, getFileName } from './create-submission';
import styles from './Teach.module.css';

/** Holds the name that the student's cases are made from. */
const STUDENT_KEY = 'faultline.student';
const storage = createSafeStorage(() => window.localStorage);

export function AssignmentPage() {
  const { navigate } = useRouteContext();
  const hash = useHash();
  const assignment = decodeAssignment(hash);
  useEffect(() => {
    if (decodeAssignment(hash)) rememberAssignment(hash);
  }, [hash]);
  const progress = useAllProgress();
  const [student, setStudent] = useState('');
  useEffect(() => setStudent(storage.read(STUDENT_KEY)?.slice(0, MAX_NAME_LENGTH) ?? ''), []);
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
            title={assignment.title}
            student={student}
            progress={progress}
            onStudentChange={(name) => {
              storage.write(STUDENT_KEY, name);
              setStudent(name);
            }}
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
      {progress && assignment && (
        <Work key={hash} hash={hash} assignment={assignment} student={student} progress={progress} />
      )}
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

/** Loads each lesson's questions and the puzzles. */
function useWorkDetails(assignment: Assignment) {
  const [quizzes, setQuizzes] = useState<ReadonlyMap<string, readonly Replaceable[]>>(new Map());
  const [winChecks, setWinChecks] = useState<ReadonlyMap<string, (moves: readonly string[]) => boolean>>(
    new Map(),
  );
  const load = useEffectEvent(() => {
    const grader = import('./browser-grader').then(({ browserGrader }) => browserGrader);
    async function loadQuiz(slug: string): Promise<void> {
      const quiz = await (await grader).loadQuiz(slug);
      setQuizzes((loaded) => new Map(loaded).set(slug, quiz));
    }
    async function loadWinCheck(id: string): Promise<void> {
      const puzzle = await (await grader).loadPuzzle(id);
      const { isSolvedBy } = await import('#/course/puzzles/solution');
      if (puzzle) setWinChecks((loaded) => new Map(loaded).set(id, (moves) => isSolvedBy(puzzle, moves)));
    }
    // Offline, each item's status says what is known without these.
    void Promise.allSettled([
      grader,
      ...assignment.lessons.map(loadQuiz),
      ...assignment.puzzles.map(loadWinCheck),
    ]);
  });
  useEffect(() => load(), []);
  return { quizzes, winChecks };
}

interface WorkProps {
  /** The fragment that `assignment` is from. */
  hash: string;
  assignment: DecodedAssignment;
  /** The name that the cases are made from. Empty until the student has opened an exercise. */
  student: string;
  progress: Progress;
}

function Work({ hash, assignment, student, progress }: WorkProps) {
  // Removed puzzles stay in the file, because a win keeps its credit.
  const known = {
    ...assignment,
    lessons: assignment.lessons.filter((slug) => courseItems.lessons.includes(slug)),
  };
  const unknown = listUnknownItems(assignment, { ...courseItems, puzzles: puzzles.flatMap(listIds) });
  const { quizzes, winChecks } = useWorkDetails(known);
  const items = [
    ...known.lessons.map((slug) => ({
      path: `/learn/${slug}/`,
      title: lessons.find((lesson) => lesson.slug === slug)?.term,
      kind: 'Lesson',
      ...getLessonItemStatus(getLessonProgress(progress, slug), quizzes.get(slug)),
    })),
    ...assignment.puzzles.flatMap((id) => {
      const puzzle = findCurrent(puzzles, id);
      if (!puzzle) return [];
      return {
        path: `/play/${id}/`,
        title: puzzle.title,
        kind: 'Puzzle',
        ...getPuzzleItemStatus(progress, puzzle, winChecks.get(id)),
      };
    }),
    ...(assignment.drills ?? []).flatMap((assigned) => {
      const drill = findAssignedDrill(assigned);
      if (!drill) return [];
      return {
        path: `/assignment/?${DRILL_PARAMETER}=${drill.id}${hash}`,
        title: drill.title,
        kind: `Exercise, level ${assigned.level}`,
        ...getDrillItemStatus(
          listAssignedWork(progress, assigned, { student, assignment: assignment.title }),
        ),
      };
    }),
  ];
  const doneCount = items.filter(({ isDone }) => isDone).length;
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
      {assignment.retiredExercises && (
        <Notice title="The coding exercises are retired">
          <p>
            {`Skip these exercises, because they won’t be graded: ${assignment.retiredExercises.join(', ')}.`}{' '}
            If you have written code, you can <Link to="/exercises/">download it</Link>.
          </p>
        </Notice>
      )}
      <ol className={styles.items}>
        {items.map(({ path, title, kind, text, isDone }) => (
          <li key={path}>
            <Link to={path}>
              <small>{kind}</small> <b>{title}</b>{' '}
              <span data-done={isDone || undefined}>
                {isDone && <CheckIcon size={16} />} {text}
              </span>
            </Link>
          </li>
        ))}
      </ol>
      <HandIn assignment={known} caseOwner={assignment.drills ? student : ''} progress={progress}>
        <b>{`${doneCount} of ${items.length} done.`}</b>{' '}
        {doneCount < items.length &&
          'The list above shows what is left. If you hand in now, your teacher sees that work as unfinished.'}
      </HandIn>
    </>
  );
}

interface HandInProps {
  assignment: Assignment;
  /** The name that the assignment's cases were made from, or empty. Under any other, their answers would be lost. */
  caseOwner: string;
  progress: Progress;
  /** How much of the work is done. */
  children: ReactNode;
}

function HandIn({ assignment, caseOwner, progress, children }: HandInProps) {
  const [name, setName] = useState(caseOwner);
  const [studentId, setStudentId] = useState('');
  const [error, setError] = useState<string>();
  const [file, setFile] = useState<{ name: string; text: string }>();

  function handleSubmit(event: SyntheticEvent): void {
    event.preventDefault();
    if (name.trim() === '') {
      setError('Enter your name, so that your teacher knows whose file this is.');
      return;
    }
    if (caseOwner && normalizeName(name) !== normalizeName(caseOwner)) {
      setError(
        `Your cases were made for “${caseOwner}”, so enter that name. To get cases for another name, open an exercise and change it there.`,
      );
      return;
    }
    const identity = { student: name.trim(), ...(studentId.trim() && { studentId: studentId.trim() }) };
    const submission = createSubmission(assignment, identity, progress);
    const text = JSON.stringify(submission, null, 2);
    downloadText(getFileName(submission), text);
    setError(undefined);
    setFile({ name: getFileName(submission), text });
  }

  return (
    <form className={styles.panel} aria-labelledby="hand-in" onSubmit={handleSubmit}>
      <h2 id="hand-in">Hand it in</h2>
      <p>{children}</p>
      <p>
        The file has your name, your first answers, your winning moves, and the hints that you opened. Nothing
        is sent anywhere.
      </p>
      <TextField
        label="Your name"
        autoComplete="name"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        error={error}
        onChange={setName}
      />
      <TextField
        label="Student ID (optional)"
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        value={studentId}
        onChange={setStudentId}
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
