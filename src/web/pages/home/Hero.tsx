/** The top of the home page: a question, the fault demo, and the ways into the game and the course. */
import { chapterMinutes } from 'virtual:lesson-lab-index';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { coreLessons, corePath } from '#/web/pages/course/learning-paths';
import { getProgressStore } from '#/web/progress';
import { hrefTo, useRouteContext } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { ButtonLink, PlayIcon } from '#/web/ui';
import { FaultDemo } from './FaultDemo';
import styles from './Hero.module.css';
import { useFaultDemo } from './use-fault-demo';

interface Props {
  scenario: Scenario;
  module: ProtocolModule;
}

export function Hero({ scenario, module }: Props) {
  const { path } = useRouteContext();
  const demo = useFaultDemo(scenario, module);
  return (
    <div className={styles.hero}>
      <div className={styles.question}>
        <PageTitle className={styles.title}>
          <span>A asks B: are you there?</span> <span>Nothing comes back.</span> <span>Is B down?</span>
        </PageTitle>
        <p className={styles.answer}>
          {demo.isComplete
            ? 'A can’t tell. A crash, a cut link and a slow server all look like silence.'
            : 'Faultline teaches distributed systems by letting you break small ones.'}
        </p>
      </div>
      <div className={styles.start}>
        <div>
          <ButtonLink isLarge variant="primary" href={hrefTo(path, '/play/')}>
            <PlayIcon size={14} /> Play chapter 1
          </ButtonLink>
          <p>{`${chapterMinutes[0]} minutes, no account`}</p>
        </div>
        <div className={styles.course}>
          <ButtonLink
            isLarge
            href={hrefTo(path, `/learn/${coreLessons[0]?.slug}/`)}
            onClick={() => getProgressStore().chooseRoute(corePath.id)}
          >
            Start the first lesson
          </ButtonLink>
          <p>{`${coreLessons.length} core lessons, free`}</p>
        </div>
      </div>
      <div className={styles.figure}>
        <FaultDemo {...demo} />
      </div>
    </div>
  );
}
