/**
 * Home for somebody who has begun: where they stopped, with its picture, then what comes next. Its heights are fixed,
 * and what is kept fills them later, so that nothing jumps.
 */
import { lessons } from 'virtual:lessons';
import { type ReactNode, useEffect, useState } from 'react';
import { progressOf, standingIn, stoppedIn, useAllProgress, useRoute } from '#/lesson';
import { ButtonLink } from '#/ui';
import { routeNames, routes } from '../course/learning-paths';
import { Status } from '../course/Status';
import { hrefTo, Link, useHere } from '../router';
import { PageTitle } from '../shell/PageTitle';
import styles from './Returning.module.css';

/** What is known of the place where somebody stopped once its lesson is there. */
export interface Stopped {
  /** The step of the story, and what it says; null before the first. */
  readonly says: string | null;
  readonly picture: ReactNode;
}

/** How many lessons are listed; the others are on the course page. */
const LISTED = 5;

export function Returning() {
  const { path } = useHere();
  const all = useAllProgress();
  const going = all && stoppedIn(all);
  const standing = (slug: string, minutes: number) => all && standingIn(progressOf(all, slug), minutes);
  const route = useRoute() ?? '';
  const name = Object.hasOwn(routeNames, route) ? routeNames[route] : null;
  const listed = name ? lessons.filter(({ slug }) => routes[route]?.includes(slug)) : lessons;
  const isOpen = ({ slug, minutes }: (typeof lessons)[number]) => standing(slug, minutes)?.mark !== 'done';
  const open = [...listed.filter(isOpen), ...lessons.filter(isOpen)];
  const lesson = lessons.find(({ slug }) => slug === going) ?? open[0] ?? lessons[0];
  const beats = all && lesson ? progressOf(all, lesson.slug).beats : 0;
  const stopped = useStopped(all && (lesson?.slug ?? null), beats);
  if (!lesson) return null;
  const now = standing(lesson.slug, lesson.minutes);
  const first = Math.max(0, Math.min(listed.indexOf(lesson) - 1, listed.length - LISTED));
  const finished = open.length === 0;
  return (
    <div className={styles.returning}>
      <div className={styles.text}>
        <p className={styles.kicker}>{all && `Lesson ${lesson.number} · ${lesson.term}`}</p>
        <PageTitle className={styles.title}>
          {going === null && all
            ? finished
              ? 'You have done every lesson'
              : 'Go on with the next lesson'
            : 'Go on where you stopped'}
        </PageTitle>
        <p className={styles.says}>{all && (stopped?.says ?? lesson.point)}</p>
        <ButtonLink href={hrefTo(path, `/learn/${lesson.slug}/`)} variant="primary" className={styles.go}>
          {now?.mark === 'new' ? 'Start' : finished ? 'Open it again' : 'Continue'}{' '}
          <small>{now && !finished && `${now.minutesLeft} min${now.mark === 'new' ? '' : ' left'}`}</small>
        </ButtonLink>
        <h2 className={styles.next}>
          {name ? `Your route: ${name}` : 'The course'}{' '}
          <Link to="/course/">{name ? 'Change' : 'All lessons'}</Link>
        </h2>
        <ul className={styles.list}>
          {listed.slice(first, first + LISTED).map(({ slug, term, minutes }) => (
            <li key={slug}>
              <Link to={`/learn/${slug}/`}>{term}</Link>
              <Status minutes={minutes} standing={standing(slug, minutes)} />
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.picture}>{stopped?.picture}</div>
    </div>
  );
}

/** Fetches the lesson for its picture, once it is known which it is. */
function useStopped(slug: string | null, beats: number): Stopped | null {
  const [stopped, setStopped] = useState<Stopped | null>(null);
  useEffect(() => {
    if (slug === null || document.documentElement.dataset.visitor !== 'returning') return;
    let here = true;
    import('./stopped')
      .then(({ loadStopped }) => loadStopped(slug, beats))
      .then((found) => here && setStopped(found))
      // Without a network there is no picture, and everything else is there.
      .catch(() => {});
    return () => {
      here = false;
    };
  }, [slug, beats]);
  return stopped;
}
