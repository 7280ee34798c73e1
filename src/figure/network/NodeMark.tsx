/**
 * A node with its name. A client or leader is filled, a replica has a double edge, others an outline; one with a queue is
 * a box with a bar under it. A timer is an arc that runs out; one that is due at a paused node, which does not look at it, is
 * a ring of dots. Around a candidate stand the votes that it has, of those there are.
 */

import { useState } from 'react';
import type { NodeView } from '#/sim';
import { cx } from '#/ui';
import { type ElementRegistry, getTimerKey } from './element-registry';
import type { TimerArc } from './frame';
import type { NodePlace } from './layout';
import css from './NodeMark.module.css';
import { arcDash } from './painter';
import { QueueBar } from './QueueBar';
import type { Light } from './Tokens';

interface NodeMarkProps {
  place: NodePlace;
  node: NodeView;
  light: Light;
  timers: readonly TimerArc[];
  pieces: ElementRegistry;
  /** The id of the hatch of this figure. */
  hatch: string;
}

/** "2 of 3" among the facts of a candidate. */
function votesOf(node: NodeView): { won: number; of: number } | null {
  const said = node.facts.find((f) => f.name === 'votes')?.value ?? '';
  const [, won, of] = /^(\d+) of (\d+)$/.exec(said) ?? [];
  return won === undefined || of === undefined ? null : { won: Number(won), of: Number(of) };
}

const RING = 6.5;
const MOST_ARCS = 2;

/** A part of the ring around a disc for each vote there is. */
function Votes({ won, of, radius }: { won: number; of: number; radius: number }) {
  const share = 100 / of;
  return Array.from({ length: of }, (_, i) => (
    <circle
      // biome-ignore lint/suspicious/noArrayIndexKey: a vote is its place in the ring.
      key={i}
      className={cx(css.vote, i < won && css.won)}
      r={radius + RING}
      pathLength={100}
      strokeDasharray={`${share - 4} 200`}
      transform={`rotate(${-90 + ((i + 0.1) * 360) / of})`}
    />
  ));
}

function Body({ place, node, hatch }: Pick<NodeMarkProps, 'place' | 'node' | 'hatch'>) {
  const { form, across, up } = place;
  const drawn = (className: string | undefined, by = 0, fill?: string) =>
    form === 'disc' ? (
      <circle className={className} r={up - by} fill={fill} />
    ) : (
      <rect
        {...{ className, fill }}
        x={-across + by}
        y={-up + by}
        width={2 * (across - by)}
        height={2 * (up - by)}
        rx={8}
      />
    );
  if (node.status === 'crashed') {
    const arm = up * 0.42;
    return (
      <>
        {drawn(css.under)}
        {drawn(css.hatched, 0, `url(#${hatch})`)}
        <path className={css.cross} d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />
      </>
    );
  }
  return (
    <>
      {drawn(css.disc)}
      {node.emphasis === 'ring' && drawn(css.inner, 4)}
    </>
  );
}

/** React draws what is left at first; from then on the painter writes it. */
function Arc({
  timer,
  radius,
  due,
  pieces,
}: {
  timer: TimerArc;
  radius: number;
  due: boolean;
  pieces: ElementRegistry;
}) {
  const [first] = useState(() => arcDash(timer.left));
  return (
    <circle
      ref={pieces.ref(getTimerKey(timer.node, timer.name))}
      className={cx(css.timer, due && css.overdue)}
      r={radius}
      pathLength={100}
      strokeDasharray={first}
      transform="rotate(-90)"
    />
  );
}

export function NodeMark({ place, node, light, timers, pieces, hatch }: NodeMarkProps) {
  const crashed = node.status === 'crashed';
  const votes = node.emphasis === 'ring' && !crashed ? votesOf(node) : null;
  const corner = place.up * 0.74;
  const paused = node.status === 'paused';
  // Of a node that waits for many things at once no single arc says anything.
  const arcs = place.form === 'box' || votes || timers.length > MOST_ARCS ? [] : timers;
  return (
    <g
      className={cx(!crashed && css[node.emphasis], paused && css.paused, light && css[light])}
      transform={`translate(${place.x} ${place.y})`}
    >
      <circle className={css.halo} r={place.up + (arcs.length > 0 ? 12 : 7)} />
      <Body place={place} node={node} hatch={hatch} />
      {!crashed && (
        <text className={css.name} y={place.insideSize * 0.35} fontSize={place.insideSize} translate="no">
          {place.inside}
        </text>
      )}
      {votes && <Votes {...votes} radius={place.up} />}
      {place.form === 'box' && <QueueBar node={node.id} place={place} />}
      {arcs.map((timer, i) => (
        <Arc
          key={timer.name}
          timer={timer}
          radius={place.up + RING + i * 6}
          due={paused && timer.left === 0}
          pieces={pieces}
        />
      ))}
      {paused && (
        <g transform={`translate(${-corner} ${corner})`}>
          <circle className={css.badge} r={13} />
          <path className={css.bars} d="M-3.5 -5.5v11M3.5 -5.5v11" />
        </g>
      )}
      {node.armed && (
        <g transform={`translate(${corner} ${corner})`}>
          <circle className={css.armed} r={10} />
          <path className={css.fuse} d="M-3.5 -3.5l7 7m0 -7l-7 7" />
        </g>
      )}
    </g>
  );
}
