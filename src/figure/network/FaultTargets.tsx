/** Outlined buttons over the nodes, links and messages to which the picked fault tool applies. */

import { useEffect, useRef } from 'react';
import type { View } from '#/sim';
import { getToolAction, type Target, type Tool, type ToolAction } from '../faults/tools';
import { useRun } from '../run';
import { HitTarget } from './HitTarget';
import styles from './HitTarget.module.css';
import { findMessage, type HitTargetLayout } from './hit-target-layout';
import type { Layout } from './layout';

const MIN_NODE_SIZE = 44;
const NODE_MARGIN = 5;

interface FaultTargetsProps {
  tool: Tool;
  layout: Layout;
  view: View;
  places: HitTargetLayout;
  onPick: (action: ToolAction) => void;
}

export function FaultTargets({ tool, layout, view, places, onPick }: FaultTargetsProps) {
  const run = useRun();
  const { scenario } = run;
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each tool starts at its first target.
  useEffect(() => ref.current?.querySelector('button')?.focus({ preventScroll: true }), [tool]);

  useEffect(() => () => run.select(null), [run]);

  function renderTarget(target: Target, name: string, x: number, y: number, width: number, height = width) {
    const action = getToolAction(tool, target, view, scenario);
    // Selecting a link highlights it, which shows whose button this is where many links cross.
    const highlight = () =>
      run.select(target.type === 'link' ? { on: 'link', link: { from: target.a, to: target.b } } : null);
    return (
      action && (
        <HitTarget
          key={`${target.type} ${name}`}
          {...{ name, x, y, width, height }}
          what={target.type}
          className={styles.faultTarget}
          aria-label={action.label}
          title={action.label}
          onFocus={highlight}
          onPointerEnter={highlight}
          onClick={() => onPick(action)}
        />
      )
    );
  }

  const getNodeSize = (radius: number) => Math.max(MIN_NODE_SIZE, 2 * (radius + NODE_MARGIN));
  return (
    <div ref={ref} data-part="fault-targets">
      {view.nodes.map((node) => {
        const place = layout.nodes.find(({ id }) => id === node.id);
        if (!place) return null;
        const { x, y, across, up } = place;
        return renderTarget({ type: 'node', node }, node.id, x, y, getNodeSize(across), getNodeSize(up));
      })}
      {places.links.map(({ link: { a, b, key }, x, y, size }) =>
        renderTarget({ type: 'link', a, b }, key, x, y, size),
      )}
      {places.messages.map(({ token, x, y, size }) => {
        const message = findMessage(view, token);
        return message && renderTarget({ type: 'message', message }, token.key, x, y, size);
      })}
    </div>
  );
}
