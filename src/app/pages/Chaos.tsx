/** The chaos search page: fuzzes a scenario until a property is violated. */
import type { Catalogue } from '#/course/parse-catalogue';
import { Chaos as ChaosSearch } from '#/labs';
import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { hrefTo, useRouteContext } from '../router';
import { PageTitle } from '../shell/PageTitle';
import styles from './LabPage.module.css';

interface ChaosProps {
  initialSystem: { readonly scenario: Scenario; readonly module: ProtocolModule };
  catalogue: Catalogue;
}

export function Chaos({ initialSystem, catalogue }: ChaosProps) {
  const { path } = useRouteContext();
  return (
    <div className={styles.page}>
      <PageTitle>Chaos search</PageTitle>
      <p className="subtitle">
        Pick a system and a property. The lab fuzzes it: it tries random fault schedules with the crashes,
        partitions, losses and delays that the system is built to survive. When a schedule violates the
        property, the lab shrinks it to the steps that matter. Finding nothing is no proof, so the lab also
        says how much it tried.
      </p>
      <ChaosSearch initialSystem={initialSystem} catalogue={catalogue} labUrl={hrefTo(path, '/lab/')} />
    </div>
  );
}
