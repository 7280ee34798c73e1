/** Lists every link, with buttons that delay it or make it lossy. */

import { formatNode } from '../format/names';
import { useRun, useView } from '../run';
import { InterventionButtons } from './InterventionButtons';
import { getLinkInterventions } from './interventions';
import styles from './MessageList.module.css';

export function LinkList() {
  const { scenario } = useRun();
  const view = useView();
  return (
    <ul className={styles.list} aria-label="Links">
      {scenario.links.map(({ between: [a, b] }) => {
        const name = `${formatNode(scenario, a)}–${formatNode(scenario, b)}`;
        const interventions = getLinkInterventions({ a, b }, view, scenario);
        return (
          <li key={name} className={styles.row}>
            <b translate="no">{name}</b>
            <InterventionButtons
              label={`Faults of ${name}`}
              subject={name}
              interventions={interventions.filter(({ command }) => command.verb === 'rule')}
            />
          </li>
        );
      })}
    </ul>
  );
}
