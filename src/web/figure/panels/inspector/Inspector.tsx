/** Shows the state of one node at the cursor. */

import { useState } from 'react';
import type { NodeId } from '#/engine/sim';
import { getPositionKey } from '#/web/player';
import { Button } from '#/web/ui';
import { describeState } from '../../format/describe-state';
import { formatNode } from '../../format/names';
import { useRun, useRunState, useView } from '../../run';
import styles from './Inspector.module.css';
import { NodePanel } from './NodePanel';

export function Inspector({ nodeId }: { nodeId: NodeId }) {
  const { scenario } = useRun();
  const view = useView();
  const node = view.nodes.find(({ id }) => id === nodeId);
  if (!node) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <section
      role="group"
      className={styles.inspector}
      aria-label={`Inspector: ${formatNode(scenario, nodeId)}`}
    >
      <NodePanel node={node} view={view} />
      <StateDescription />
    </section>
  );
}

/** Describes the current state in one paragraph on request. The text clears when the cursor moves. */
function StateDescription() {
  const run = useRun();
  const [snapshot, setSnapshot] = useState<{ text: string; position: string } | null>(null);
  const position = useRunState(getPositionKey);
  const describe = () => {
    const { at } = run.store.getState();
    setSnapshot({ text: describeState(run.view(), run.operations(), run, at), position });
  };
  return (
    <div className={styles.summary} data-part="summary">
      <Button variant="quiet" onClick={describe}>
        Describe the current state
      </Button>
      <p aria-live="polite">{snapshot?.position === position ? snapshot.text : ''}</p>
    </div>
  );
}
