/**
 * The drawing: links, trays, cuts, nodes and words, redrawn when one of them changes; tokens and arcs move by the painter.
 * Hidden from assistive technology, which has the buttons over it, the list of what is in flight and the log.
 */

import { type ComponentType, memo, type RefObject, useId, useMemo } from 'react';
import type { Selection } from '#/player';
import type { View } from '#/sim';
import { cx } from '#/ui';
import { useRun } from '../run';
import type { ElementRegistry } from './element-registry';
import { timersOf } from './frame';
import type { LinkHitTarget } from './hit-target-layout';
import { Cuts, Handles, Links, Shades, Trays } from './Links';
import { saidIn } from './labels';
import type { Layout } from './layout';
import { MessageGhosts } from './MessageGhosts';
import { LazyLand } from './map/LazyLand';
import css from './NetworkDiagram.module.css';
import { NetworkLabels } from './NetworkLabels';
import { NodeMark } from './NodeMark';
import { type Light, Tokens } from './Tokens';

export interface NetworkDiagramProps {
  layout: Layout;
  view: View;
  registry: ElementRegistry;
  selection: Selection;
  /** How the selection lights each node. */
  getHighlight: (node: string) => Light;
  /** Where links can be taken hold of; none where they cannot. */
  linkHitTargets: readonly LinkHitTarget[];
  /** Steps instead of motion. */
  isReducedMotion: boolean;
  /** What stands behind the nodes of a map, where a page isn't there to fetch it. */
  land?: ComponentType | undefined;
  className?: string | undefined;
  ref?: RefObject<SVGSVGElement | null>;
}

function Drawing(props: NetworkDiagramProps) {
  const {
    layout,
    view,
    registry,
    selection,
    getHighlight,
    linkHitTargets,
    isReducedMotion,
    land,
    className,
    ref,
  } = props;
  const run = useRun();
  const id = useId().replace(/\W/g, '');
  const { marks, labels } = useMemo(() => saidIn(run, layout, view), [run, layout, view]);
  const timers = useMemo(() => timersOf(view, view.at), [view]);
  return (
    <svg
      ref={ref}
      className={cx(css.picture, className)}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      width="100%"
      height={layout.height}
      aria-hidden="true"
      focusable="false"
    >
      <defs>
        <pattern
          id={`${id}-hatch`}
          width={6}
          height={6}
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect className={css.hatchGround} width={6} height={6} />
          <rect className={css.hatchLine} width={2} height={6} />
        </pattern>
        <marker
          id={`${id}-arrow`}
          viewBox="0 0 8 8"
          refX={7}
          refY={4}
          markerWidth={6}
          markerHeight={6}
          orient="auto"
        >
          <path className={css.arrowHead} d="M0 0L8 4L0 8z" />
        </marker>
      </defs>
      {layout.map && <LazyLand place={layout.map} now={land} />}
      <Shades marks={marks} />
      <Links layout={layout} view={view} selection={selection} pieces={registry} />
      {layout.nodes.map(
        ({ id, spot }) => spot && <circle key={id} className={css.spot} cx={spot.x} cy={spot.y} r={4} />,
      )}
      <Trays layout={layout} view={view} />
      {isReducedMotion && <MessageGhosts layout={layout} arrow={`${id}-arrow`} />}
      <Cuts marks={marks} />
      {view.nodes.map((node) => {
        const place = layout.nodes.find((n) => n.id === node.id);
        if (!place) return null;
        return (
          <NodeMark
            key={node.id}
            {...{ place, node, pieces: registry }}
            light={getHighlight(node.id)}
            timers={timers.filter((t) => t.node === node.id).sort((a, b) => a.left - b.left)}
            hatch={`${id}-hatch`}
          />
        );
      })}
      <Handles handles={linkHitTargets} view={view} selection={selection} />
      <NetworkLabels labels={labels} view={view} pace={run.scenario.playbackUsPerSecond} pieces={registry} />
      <Tokens layout={layout} />
      <g data-gesture-overlay="" className={css.hand} />
    </svg>
  );
}

export const NetworkDiagram = memo(Drawing);
