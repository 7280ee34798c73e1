/** The list of coding exercises by difficulty and the project, with the learner's progress. */

import type { Drawing } from '#/course/author/thumbnail';
import { Thumbnail } from '#/web/pages/course/Thumbnail';
import { StatusBadge, Tile, TileGroup } from '#/web/pages/course/Tiles';
import { emptyProgress, type LessonStatus, useAllProgress } from '#/web/progress';
import { hrefTo, Link, useRouteContext } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { ArrowRightIcon, ButtonLink } from '#/web/ui';
import { DIFFICULTIES, type Difficulty } from '../model/exercise';
import { type CatalogEntry, catalog } from './catalog';
import styles from './ExercisesPage.module.css';
import { findNextStage, getExerciseStatus } from './exercise-status';

type Item = CatalogEntry & { readonly status: LessonStatus };

const GROUPS: Readonly<Record<Difficulty, { title: string; description: string }>> = {
  easy: { title: 'Easy', description: 'One idea, a few lines.' },
  medium: { title: 'Medium', description: 'Retries, crashes and disks.' },
  hard: { title: 'Hard', description: 'A whole protocol.' },
};

const STATUS_NOTES: Readonly<Record<LessonStatus, string>> = { new: '', started: 'Started', done: 'Solved' };

const stageDrawings = import.meta.glob<Drawing>('../content/**/thumbnail.ts', {
  import: 'default',
  eager: true,
});

export function ExercisesPage() {
  const progress = useAllProgress() ?? emptyProgress;
  const items = catalog.map((entry): Item => ({ ...entry, status: getExerciseStatus(progress, entry.slug) }));
  const exercises = items.filter(({ stage }) => stage === null);
  const solved = exercises.filter(({ status }) => status === 'done');
  return (
    <>
      <PageHeader title="Exercises" status={`${solved.length} of ${exercises.length} solved`}>
        Write the fix in JavaScript or TypeScript. The test tries to break it.
      </PageHeader>
      {DIFFICULTIES.map((difficulty, level) => (
        <TileGroup
          key={difficulty}
          id={difficulty}
          icon={<LevelIcon level={level} />}
          {...GROUPS[difficulty]}
        >
          {exercises
            .filter(({ exercise }) => exercise.difficulty === difficulty)
            .map(({ slug, lesson, exercise, status }) => (
              <Tile
                key={slug}
                to={`/exercises/${slug}/`}
                slug={lesson}
                title={exercise.title}
                description={exercise.summary}
                note={STATUS_NOTES[status]}
                status={status}
              />
            ))}
        </TileGroup>
      ))}
      <Project stages={items.filter(({ stage }) => stage !== null)} />
      <p className={styles.footnote}>
        To use your own editor, or to test the files of a whole class, clone Faultline and run{' '}
        <code translate="no">npm run lab -- exercise --help</code>.
      </p>
    </>
  );
}

/** Three rising bars, filled up to `level`, which starts at 0. */
function LevelIcon({ level }: { level: number }) {
  return (
    <svg className={styles.level} viewBox="0 0 24 20" aria-hidden="true">
      {[7, 13, 20].map((height, i) => (
        <rect
          key={height}
          x={9 * i}
          y={20 - height}
          width={6}
          height={height}
          rx={2}
          data-filled={i <= level}
        />
      ))}
    </svg>
  );
}

function Project({ stages }: { stages: readonly Item[] }) {
  const { path } = useRouteContext();
  const next = findNextStage(stages);
  const hasStarted = stages.some(({ status }) => status !== 'new');
  return (
    <section className={styles.project} aria-labelledby="project">
      <div className={styles.projectHeader}>
        <div>
          <p className={styles.kicker}>{`Project in ${stages.length} stages`}</p>
          <h2 id="project" tabIndex={-1}>
            Build a Raft key-value store
          </h2>
          <p className={styles.lead}>
            Each stage starts from your own code, has a guide, and keeps the rules of the stages before it.
          </p>
        </div>
        {next ? (
          <ButtonLink isLarge variant="primary" href={hrefTo(path, `/exercises/${next.slug}/`)}>
            {`${hasStarted ? 'Continue with' : 'Start'} stage ${next.stage}`} <ArrowRightIcon size={18} />
          </ButtonLink>
        ) : (
          <p className={styles.finished}>You have solved every stage.</p>
        )}
      </div>
      <ol className={styles.stages}>
        {stages.map(({ slug, stage, folder, exercise, status }) => (
          <li key={slug} className={styles.stage} data-mark={status}>
            {/* The build rejects a stage without a thumbnail. */}
            <Thumbnail
              drawing={stageDrawings[`../content/${folder}/thumbnail.ts`] as Drawing}
              className={styles.drawing}
            />
            <StatusBadge status={status} />
            <div>
              <p className={styles.number}>
                {`Stage ${stage}`}
                {status !== 'new' && <b>{` · ${STATUS_NOTES[status]}`}</b>}
              </p>
              <Link to={`/exercises/${slug}/`}>{exercise.title}</Link>
              <p>{exercise.summary}</p>
            </div>
          </li>
        ))}
      </ol>
    </section>
  );
}
