/** The lab page: any scenario or shared run in a full-page figure. */
import type { Catalogue } from '#/course/parse-catalogue';
import { Sandbox, type SavedRunStore } from '#/labs';
import { getProgressStore, useSavedRuns } from '#/lesson';
import { toSavedRun } from '#/player';
import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import { useHash } from '../router';
import { PageTitle } from '../shell/PageTitle';
import styles from './LabPage.module.css';

interface LabProps {
  initialSystem: { readonly scenario: Scenario; readonly module: ProtocolModule };
  catalogue: Catalogue;
}

const save: SavedRunStore['save'] = (scenario, player) =>
  getProgressStore().saveRun(scenario, toSavedRun(player));

export function Lab({ initialSystem, catalogue }: LabProps) {
  const runs = useSavedRuns();
  return (
    <div className={styles.page}>
      <PageTitle>Lab</PageTitle>
      <p className="subtitle">
        Any scenario, every fault and every knob the engine has. What you do here is a run, and a run fits in
        a link.
      </p>
      <Sandbox
        initialSystem={initialSystem}
        catalogue={catalogue}
        hash={useHash()}
        savedRuns={{ runs, save }}
      />
    </div>
  );
}
