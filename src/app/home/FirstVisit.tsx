/** The home page for new visitors: a question, the fault demo and links into the course. */
import { lessons } from 'virtual:lessons';
import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { ButtonLink } from '#/ui';
import { listPaths } from '../course/learning-paths';
import { hrefTo, Link, useRouteContext } from '../router';
import { PageTitle } from '../shell/PageTitle';
import { FaultDemo } from './FaultDemo';
import styles from './FirstVisit.module.css';
import { useFaultDemo } from './use-fault-demo';

interface Props {
  scenario: Scenario;
  module: ProtocolModule;
}

export function FirstVisit({ scenario, module }: Props) {
  const { path } = useRouteContext();
  const demo = useFaultDemo(scenario, module);
  const { isComplete } = demo;
  const [first] = lessons;
  return (
    <div className={styles.visit}>
      <div className={styles.question}>
        <PageTitle className={styles.title}>
          A asks B: are you there? Nothing comes back. Is B down?
        </PageTitle>
        <p className={styles.answer}>
          {isComplete
            ? 'A can’t tell. A crash, a cut link and a slow server all look like silence.'
            : 'Faultline teaches distributed systems by letting you break small ones.'}
        </p>
      </div>
      <div className={styles.figure}>
        <FaultDemo {...demo} />
      </div>
      <div className={styles.next}>
        <p className={styles.about}>
          {isComplete ? (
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
            variant={isComplete ? 'primary' : 'plain'}
            className={styles.start}
          >
            Start with lesson {first.number} <small>{first.minutes} min</small>
          </ButtonLink>
        )}
        <h2 className={styles.pathsTitle}>Or start with what you need</h2>
        <ul className={styles.paths}>
          {listPaths(lessons).map(({ slug, title, description: text }) => (
            <li key={slug}>
              <Link to={`/course/#${slug}`}>{title}</Link> <span>{text}</span>
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
