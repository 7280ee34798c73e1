/** The end of a lesson: what its reader can now say, and the lesson that comes next on their way. */
import { lessons } from 'virtual:lessons';
import { useLessonMark, useRoute } from '#/lesson';
import type { ListedLesson } from '#/tooling/vite/front-matter';
import { ButtonLink } from '#/ui';
import { nextAfter } from '../course/learning-paths';
import { hrefTo, Link, useHere } from '../router';
import styles from './Ending.module.css';

interface Props {
  front: ListedLesson;
  say: readonly string[];
}

export function Ending({ front, say }: Props) {
  const { path } = useHere();
  const mark = useLessonMark(front.slug);
  const next = nextAfter(front.slug, useRoute(), lessons);
  return (
    <section className={styles.ending} aria-labelledby="you-can-say">
      <div>
        <p className={styles.kicker}>
          Lesson {front.number}
          {mark === 'done' && ' · done'}
        </p>
        <h2 id="you-can-say" className={styles.title}>
          What you can now say
        </h2>
        <ul className={styles.say}>
          {say.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
      <nav aria-label="Next lesson" className={styles.next}>
        {next ? (
          <>
            {/* What it shows is what the words below invite to. */}
            <img
              className={styles.picture}
              src={hrefTo(path, `/learn/${next.slug}/opening.svg`)}
              alt=""
              loading="lazy"
            />
            <p className={styles.kicker}>
              Next · Lesson {next.number} · {next.minutes} min
            </p>
            <h2 className={styles.title}>{next.title}</h2>
            <p className={styles.invites}>{next.next}</p>
          </>
        ) : (
          <h2 className={styles.title}>That was the course</h2>
        )}
        <p className={styles.on}>
          {next && (
            <ButtonLink variant="primary" href={hrefTo(path, `/learn/${next.slug}/`)} rel="next">
              Start lesson {next.number}
            </ButtonLink>
          )}
          <Link to="/course/">All lessons</Link>
        </p>
      </nav>
    </section>
  );
}
