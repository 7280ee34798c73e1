/** A design's run: its cards, wired to the users on one side and to the other parts on the other. */

import { type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { NodePlace, Point } from '#/engine/contracts';
import { formatList } from '#/engine/text';
import { getDistance } from '#/web/drawing/geometry';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { countFramesPerLayout, createPartsBand } from '../bands/create-parts-band';
import { createUsersBand } from '../bands/create-users-band';
import { drawOverview, drawWires } from '../bands/draw-overview';
import { getWire, STAGE_WIDTH } from '../bands/stage-layout';
import type { FlowRows } from '../board/card-rows';
import styles from './DesignStage.module.css';
import { FlowTable, type StageProps } from './FlowTable';
import { type Flight, getFlight } from './stage-flights';
import type { Band } from './stage-source';
import type { Wording } from './stage-words';

export interface DesignStageProps extends StageProps {
  /** One for each of the program's flows. */
  flows: readonly FlowRows[];
  /** Stands below the picture. */
  children?: ReactNode;
}

/** Spaces keyframes by distance, so that a message keeps its speed around corners. */
function listKeyframes(route: readonly Point[]): Keyframe[] {
  const getLength = (points: readonly Point[]) =>
    points.reduce((sum, point, i) => sum + getDistance(point, points[i - 1] ?? point), 0);
  return route.map(([x, y], i) => ({
    transform: `translate(${x}px, ${y}px)`,
    offset: getLength(route.slice(0, i + 1)) / getLength(route),
  }));
}

/** The cards are HTML, so the end of the route at the running card is measured. */
function FlyingMessage({ flight, band, durationMs }: { flight: Flight; band: Band; durationMs: number }) {
  const ref = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    const svg = ref.current?.ownerSVGElement;
    const marker = svg?.parentElement?.querySelector('[data-current]')?.getBoundingClientRect();
    if (!svg || !marker) return;
    const centre = new DOMPoint(marker.x + marker.width / 2, marker.y + marker.height / 2);
    const { x, y } = centre.matrixTransform(svg.getScreenCTM()?.inverse());
    const wire = getWire(band.places.get(flight.node) as NodePlace, band.edge);
    // Cards that stand beside the band reach it along the trunk.
    const corner: Point[] = x < 0 ? [[x, band.edge]] : [];
    const route: Point[] = [[x, y], ...corner, ...wire];
    if (flight.isToCards) route.reverse();
    const animation = ref.current?.animate(listKeyframes(route), {
      iterations: flight.arrives ? 1 : 0.5,
      duration: durationMs,
      easing: 'ease-in-out',
      fill: 'forwards',
    });
    return () => animation?.cancel();
  }, [flight, band, durationMs]);
  return (
    <g ref={ref}>
      <SvgShapes shapes={flight.shapes} />
    </g>
  );
}

/** Scrolls a long list of cards, but never the page. */
function revealCard(list: HTMLElement, card: Element): void {
  const [outer, inner] = [list.getBoundingClientRect(), card.getBoundingClientRect()];
  if (inner.top < outer.top || inner.bottom > outer.bottom)
    list.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
  if (inner.left < outer.left || inner.right > outer.right)
    list.scrollLeft += inner.left - outer.left - outer.width / 2;
}

export function DesignStage({ flows, children, ...props }: DesignStageProps) {
  const { source, replay } = props;
  const { program, run, reaction } = source;
  const { position, leg, status, keyStep } = replay;
  const event = run?.events[position - 1];
  const previous = Math.max(0, position - 1);
  const firstFrame = previous - (previous % countFramesPerLayout(program));
  const bands = useMemo(
    () => ({ users: createUsersBand(source), parts: createPartsBand(source, firstFrame) }),
    [source, firstFrame],
  );
  const flight = useMemo(() => event && leg && getFlight(source, event, leg), [source, event, leg]);
  const isAtEnd = !leg && position === run?.events.length;
  const renderTarget = isAtEnd ? props.renderTarget : undefined;

  const cards = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each event has its own card.
  useLayoutEffect(() => {
    const card = cards.current?.querySelector(
      status === 'ended' && keyStep ? '[data-key-step] > th' : '[data-current]',
    );
    if (cards.current && card) revealCard(cards.current, card);
  }, [event, status, keyStep]);

  function renderBand(name: Flight['band'], eventCount: number, ending: string | undefined) {
    const band = bands[name];
    const ends = [...band.places.values()].map((place) => getWire(place, band.edge)[0]?.[0] ?? 0);
    return (
      <svg
        className={styles[name]}
        viewBox={`0 0 ${STAGE_WIDTH} ${band.height}`}
        role="img"
        aria-label={(isAtEnd && ending) || formatList([...band.places.keys()]) || `No ${name}`}
      >
        <path className={styles.trunk} d={`M-12 ${band.edge}H${Math.max(-12, ...ends)}`} />
        <SvgShapes shapes={[drawWires(band), ...band.draw(eventCount)]} />
        {flight?.band === name && <FlyingMessage flight={flight} band={band} durationMs={replay.flightMs} />}
        {renderTarget &&
          [...band.places].map(
            ([
              node,
              {
                at: [x, y],
                size: [width, height],
              },
            ]) => (
              <foreignObject key={node} x={x - width / 2} y={y - height / 2} width={width} height={height}>
                {renderTarget(`${name} ${node}`)}
              </foreignObject>
            ),
          )}
      </svg>
    );
  }

  return (
    <div className={styles.container} data-key-kind={keyStep?.kind}>
      <div className={styles.stage} data-part="design-stage">
        {renderBand('users', leg ? previous : position, reaction && `A user says: ${reaction.says}`)}
        <div
          ref={cards}
          className={styles.cards}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it can scroll.
          tabIndex={0}
          data-running={run !== null}
        >
          {program.flows.map(({ name }, i) => (
            <FlowTable
              key={name}
              {...props}
              flow={flows[i] as FlowRows}
              flowIndex={i}
              renderTarget={renderTarget}
            />
          ))}
        </div>
        {/* A part changes when the request arrives, and the rest after the answer. */}
        {renderBand(
          'parts',
          leg === 'request' ? previous : position,
          `After the last event: ${run?.finalState.join('; ')}.`,
        )}
      </div>
      {children}
    </div>
  );
}

/** The system before any run, for the place beside cards that can be changed. */
export function DesignOverview(wording: Wording) {
  const { size, shapes } = drawOverview(wording);
  const { users, design } = wording.program;
  const names = [...users.map(({ name }) => name), ...Object.keys(design.parts)];
  return (
    <svg
      className={styles.overview}
      viewBox={`0 0 ${size.join(' ')}`}
      role="img"
      aria-label={formatList(names)}
    >
      <SvgShapes shapes={shapes} />
    </svg>
  );
}
