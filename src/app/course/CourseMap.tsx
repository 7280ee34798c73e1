/** All lessons by part: the word people search for, what the lesson is remembered by, and one status. */
import { progressOf, standingIn, useAllProgress } from '#/lesson';
import { Link } from '../router';
import styles from './CourseMap.module.css';
import type { MapLesson, MapPart } from './course-map';
import { lengthOf } from './learning-paths';
import { Status } from './Status';

export function CourseMap({ parts }: { parts: MapPart[] }) {
  return (
    <div className={styles.map}>
      {parts.map((part) => (
        <section key={part.number} className={styles.part} aria-labelledby={`part-${part.number}`}>
          <h3 id={`part-${part.number}`} className={styles.title}>
            {part.title} <span>{lengthIn(part)}</span>
          </h3>
          <ol className={styles.lessons}>
            {part.lessons.map((lesson) => (
              <Row key={lesson.slug} lesson={lesson} />
            ))}
          </ol>
        </section>
      ))}
    </div>
  );
}

const lengthIn = ({ lessons }: MapPart): string | null =>
  lengthOf(
    lessons.map(({ slug }) => slug),
    lessons.flatMap((lesson) => (lesson.state === 'here' ? lesson : [])),
  );

function Row({ lesson }: { lesson: MapLesson }) {
  const all = useAllProgress();
  const { slug, number, term, title } = lesson;
  const minutes = lesson.state === 'here' ? lesson.minutes : null;
  const standing = all && minutes !== null ? standingIn(progressOf(all, slug), minutes) : null;
  return (
    <li className={styles.lesson} data-mark={standing?.mark}>
      <span className={styles.number}>{number}</span>
      <div>
        <p className={styles.term}>{minutes === null ? term : <Link to={`/learn/${slug}/`}>{term}</Link>}</p>
        <p className={styles.name}>{title}</p>
      </div>
      <Status minutes={minutes} standing={standing} />
    </li>
  );
}
