/** The figure with which the Lab opens: an endless Raft cluster, which plays while it is in sight. */

import { useEffect, useState } from 'react';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import raft from '#/protocols/raft/scenarios/raft-5';
import { createShareSource } from '#/web/pages/lesson/players/share-source';
import { prefersReducedMotion } from '#/web/pages/lesson/players/use-player';
import type { Player } from '#/web/player';
import { ClusterControls } from './playground/ClusterControls';
import { type ClusterScenario, findClusterScenario } from './playground/cluster-scenario';
import styles from './playground/Playground.module.css';
import { ScenarioFigure } from './playground/ScenarioFigure';

const scenario = schema.parse(raft);
const cluster = findClusterScenario(scenario.name) as ClusterScenario;
const createShare = (player: Player) => createShareSource(player, '../');

export async function loadLabCluster() {
  const module = await loadProtocol(scenario.protocol);
  return function LabCluster() {
    const [player, setPlayer] = useState<Player | null>(null);
    useEffect(() => {
      if (!prefersReducedMotion()) player?.play();
    }, [player]);
    return (
      <>
        <ScenarioFigure
          scenario={scenario}
          module={module}
          createShare={createShare}
          isPlayground
          onPlayer={setPlayer}
        />
        <div className={styles.header}>
          <ClusterControls cluster={cluster} scenario={scenario} player={player} />
        </div>
      </>
    );
  };
}
