/** Home for somebody who has not begun: a question, a system to break, and the way into the course. */
import { lessons } from 'virtual:lessons';
import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { ButtonLink } from '#/ui';
import { waysIn } from '../course/learning-paths';
import { hrefTo, Link, useHere } from '../router';
import { PageTitle } from '../shell/PageTitle';
import { BreakIt } from './BreakIt';
import { useBreaking } from './breaking';
import styles from './FirstVisit.module.css';

interface Props {
  scenario: Scenario;
  module: ProtocolModule;
}

export function FirstVisit({ scenario, module }: Props) {
  const { path } = useHere();
  const breaking = useBreaking(scenario, module);
  const { all } = breaking;
  const [first] = lessons;
  return (
    <div className={styles.visit}>
      <div className={styles.question}>
        <PageTitle className={styles.title}>
          A asks B: are you there? Nothing comes back. Is B down?
        </PageTitle>
        <p className={styles.answer}>
          {all
            ? 'A can’t tell. A crash, a cut link and a slow server all look like silence.'
            : 'Faultline teaches distributed systems by letting you break small ones.'}
        </p>
      </div>
      <div className={styles.figure}>
        <BreakIt {...breaking} />
      </div>
      <div className={styles.on}>
        <p className={styles.about}>
          {all ? (
            'Most of this course grows out of this one problem. Lesson 1 shows what it does to a payment.'
          ) : (
            <>
              Free, without an account. <br />
              Each lesson takes about ten minutes.
            </>
          )}
        </p>
        {first && (
          <ButtonLink
            href={hrefTo(path, `/learn/${first.slug}/`)}
            variant={all ? 'primary' : 'plain'}
            className={styles.start}
          >
            Start with lesson {first.number} <small>{first.minutes} min</small>
          </ButtonLink>
        )}
        <h2 className={styles.need}>Or start with what you need</h2>
        <ul className={styles.ways}>
          {waysIn(lessons).map(({ slug, title, says }) => (
            <li key={slug}>
              <Link to={`/course/#${slug}`}>{title}</Link> <span>{says}</span>
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
