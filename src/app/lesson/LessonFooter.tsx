/** The end of a lesson: its takeaways and a link to the next lesson. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import { useLessonStatus, useRoute } from '#/lesson';
import { ButtonLink } from '#/ui';
import { findNextLesson } from '../course/learning-paths';
import { hrefTo, Link, useRouteContext } from '../router';
import styles from './LessonFooter.module.css';

interface Props {
  frontMatter: ListedLesson;
  takeaways: readonly string[];
}

export function LessonFooter({ frontMatter, takeaways }: Props) {
  const { path } = useRouteContext();
  const status = useLessonStatus(frontMatter.slug);
  const next = findNextLesson(frontMatter.slug, useRoute(), lessons);
  return (
    <section className={styles.ending} aria-labelledby="you-can-say">
      <div>
        <p className={styles.kicker}>
          Lesson {frontMatter.number}
          {status === 'done' && ' · done'}
        </p>
        <h2 id="you-can-say" className={styles.title}>
          What you can now say
        </h2>
        <ul className={styles.takeaways}>
          {takeaways.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </div>
      <nav aria-label="Next lesson" className={styles.next}>
        {next ? (
          <>
            {/* Decorative: the text below describes the lesson. */}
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
            <p className={styles.teaser}>{next.next}</p>
          </>
        ) : (
          <h2 className={styles.title}>That was the course</h2>
        )}
        <p className={styles.links}>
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
