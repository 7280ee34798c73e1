/** The four ways in. A route that is followed decides what comes next at the end of each lesson. */
import { lessons } from 'virtual:lessons';
import { curriculum } from '#/course/curriculum';
import { learnersProgress, progressOf, standingIn, useAllProgress } from '#/lesson';
import { ButtonLink } from '#/ui';
import { hrefTo, Link, useHere } from '../router';
import { routes, symptoms, weeks } from './learning-paths';
import { Route } from './Route';
import styles from './Routes.module.css';
import { Status } from './Status';

const planned = curriculum.flatMap((part) => part.lessons);

interface LineProps {
  slug: string;
  /** Instead of the lesson's term. */
  says?: string | undefined;
  /** Whether it says how long the lesson takes. */
  timed?: boolean;
}

/** Links lead only to what is written. */
function Line({ slug, says, timed = false }: LineProps) {
  const all = useAllProgress();
  const lesson = lessons.find((each) => each.slug === slug);
  const plan = planned.find((each) => each.slug === slug);
  const words = says ?? lesson?.term ?? plan?.term;
  return (
    <li>
      <span className={styles.number}>{plan?.number}</span>
      {lesson ? <Link to={`/learn/${slug}/`}>{words}</Link> : <span>{words}</span>}
      {(timed || !lesson) && (
        <Status
          minutes={lesson?.minutes ?? null}
          standing={all && lesson ? standingIn(progressOf(all, slug), lesson.minutes) : null}
        />
      )}
    </li>
  );
}

function Follow({ route, children }: { route: string; children: string }) {
  const { path } = useHere();
  const first = routes[route]?.find((slug) => lessons.some((lesson) => lesson.slug === slug));
  return (
    <ButtonLink
      className={styles.follow}
      href={hrefTo(path, `/learn/${first}/`)}
      onClick={() => learnersProgress().chooseRoute(route)}
    >
      {children}
    </ButtonLink>
  );
}

const titleOf = (slug: string) => planned.find((each) => each.slug === slug)?.title;

export function Routes() {
  return (
    <div className={styles.routes}>
      <Route
        slug="minutes"
        title="I have ten minutes"
        about="Only the openings: break five things, two minutes each."
      >
        <ol>
          {routes.minutes?.map((slug) => (
            <Line key={slug} slug={slug} says={titleOf(slug)} />
          ))}
        </ol>
        <Follow route="minutes">Start the tour</Follow>
      </Route>
      <Route
        slug="interview"
        title="I have an interview"
        about="The eight lessons that interviewers ask about."
      >
        <ol>
          {routes.interview?.map((slug) => (
            <Line key={slug} slug={slug} timed />
          ))}
        </ol>
        <Follow route="interview">Follow this route</Follow>
      </Route>
      <Route
        slug="outage"
        title="We had an outage"
        about="Which sentence sounds like yours? Each leads to one lesson."
      >
        <ul>
          {symptoms.map(([slug, says]) => (
            <Line key={slug} slug={slug} says={says} />
          ))}
        </ul>
      </Route>
      <Route
        slug="semester"
        title="I have a semester"
        about={`All ${planned.length} lessons in order, about three a week.`}
      >
        <ol>
          {weeks.map(([when, about]) => (
            <li key={when} className={styles.week}>
              <span className={styles.number}>week {when}</span>
              <span>{about}</span>
            </li>
          ))}
        </ol>
        <Follow route="semester">Start week 1</Follow>
      </Route>
    </div>
  );
}
