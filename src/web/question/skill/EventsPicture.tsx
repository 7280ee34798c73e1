/** The space-time diagrams of the two skills on clocks. */

import type { ReactNode } from 'react';
import { describeEvent, findChain, type StampedEvent, stampEvents } from '#/course/grading/clock-script';
import type { ConcurrentCase } from '#/course/grading/concurrent-events';
import type { StampCase } from '#/course/grading/fill-clocks';
import type { Diagram } from '#/course/pictures/causality/diagram';
import type { Tone } from '#/course/pictures/computed-picture';
import { type Geometry, SpaceTime } from '#/web/pictures/causality/SpaceTime';
import { CheckIcon } from '#/web/ui';
import styles from './Skill.module.css';
import type { SkillPictureProps } from './skill-picture-props';

/** Returns the length of the time axis on a phone, in pixels. */
const measureAxis = (eventCount: number) => Math.min(290, 48 * eventCount);

/** In percent of the time axis. A long timestamp may need room after the last event. */
const placeEvent = ({ index }: StampedEvent, events: readonly StampedEvent[]) =>
  7 + (78 * index) / (events.length - 1);

const listMessages = (events: readonly StampedEvent[], blamed: readonly number[] = []): Diagram['messages'] =>
  events.flatMap((event) =>
    event.send
      ? {
          text: '',
          sender: event.send.lane,
          receiver: event.lane,
          from: placeEvent(event.send, events),
          until: placeEvent(event, events),
          reach: 1,
          tone: blamed.includes(event.index) && blamed.includes(event.send.index) ? 'harm' : 'plain',
        }
      : [],
  );

const Ring = ({ x, y }: { x: number; y: number }) => (
  <circle className={styles.ring} cx={`${x}%`} cy={y} r="12" />
);

function EventList({ children }: { children: ReactNode }) {
  return (
    <ol className="visually-hidden" aria-label="Events in time order">
      {children}
    </ol>
  );
}

export function StampPicture({ skillCase, state }: SkillPictureProps<StampCase>) {
  const stamped = stampEvents(skillCase);
  const asked = stamped.filter(({ id }) => !skillCase.prefilled.includes(id));
  const blanks = asked.slice(state?.accepted.length);
  const events = stamped.map((event) => {
    const isBlank = blanks.includes(event);
    // A timestamp that follows from a blank one would give it away.
    const isKnown = !blanks.some((blank) => findChain(stamped, blank, event));
    const placeholder = isBlank ? '?' : '';
    return {
      ...event,
      isKnown,
      at: placeEvent(event, stamped),
      label: event.wallMs === undefined ? event.id : `${event.id}: wall ${event.wallMs}`,
      stamp: isKnown ? event.stamp : placeholder,
      tone: isKnown ? ('stored' as const) : ('plain' as const),
      isHollow: isBlank,
    };
  });
  const active = state && events.find(({ isHollow }) => isHollow);
  return (
    <>
      <EventList>
        {events.map((event) => (
          <li key={event.id} aria-current={event === active ? 'step' : undefined}>
            {`At ${event.id}, ${describeEvent(event)}. Timestamp: ${event.isKnown ? event.stamp : 'none yet'}.`}
          </li>
        ))}
      </EventList>
      <SpaceTime
        lanes={skillCase.nodes}
        diagram={{ events, messages: listMessages(stamped) }}
        length={measureAxis(events.length)}
        active={active?.id}
      >
        {({ getPoint }) => active && <Ring {...getPoint(active.lane, active.at)} />}
      </SpaceTime>
    </>
  );
}

export function ConcurrentPicture(props: SkillPictureProps<ConcurrentCase>) {
  const { skillCase, state, selected = [], onTap } = props;
  const blamed = props.evidence?.blamed ?? [];
  const isSolved = state?.step === null;
  const showsMessages = isSolved || !skillCase.hidesMessages;
  const stamped = stampEvents(skillCase);
  const marked = stamped[skillCase.marked] as StampedEvent;
  const isPast = (event: StampedEvent) => findChain(stamped, event, marked) !== null;
  const isFuture = (event: StampedEvent) => findChain(stamped, marked, event) !== null;
  const describe = (event: StampedEvent) =>
    `At ${event.id}, ${showsMessages ? describeEvent(event) : `${event.node} has an event`}. Timestamp: ${event.stamp}.`;

  function getTone(event: StampedEvent): Tone {
    if (!isSolved || event === marked) return blamed.includes(event.index) ? 'harm' : 'plain';
    if (isPast(event)) return 'stored';
    return isFuture(event) ? 'ok' : 'waiting';
  }

  const events = stamped.map((event) => {
    const tone = getTone(event);
    return { ...event, at: placeEvent(event, stamped), label: event.id, tone, isHollow: tone === 'waiting' };
  });
  const cones = isSolved && {
    past: skillCase.nodes.map((node) => events.findLast((e) => e.node === node && isPast(e))?.at ?? 0),
    future: skillCase.nodes.map((node) => events.find((e) => e.node === node && isFuture(e))?.at ?? 100),
  };

  function renderHandles({ getPoint }: Geometry) {
    const chain = events
      .filter(({ index }) => blamed.includes(index))
      .map(({ lane, at }) => getPoint(lane, at));
    return (
      <>
        {chain.slice(1).map(({ x, y }, i) => (
          <line
            key={`${x} ${y}`}
            className={styles.chain}
            x1={`${chain[i]?.x}%`}
            y1={chain[i]?.y}
            x2={`${x}%`}
            y2={y}
          />
        ))}
        {events.map((event) => {
          const { id, lane, at } = event;
          const { x, y } = getPoint(lane, at);
          if (id === marked.id) return <Ring key={id} x={x} y={y} />;
          if (isSolved || !onTap) return null;
          return (
            <foreignObject key={id} x={`${x}%`} y={y} width="44" height="44" transform="translate(-22 -22)">
              <button
                type="button"
                className={styles.event}
                data-option={id}
                aria-label={describe(event)}
                aria-pressed={selected.includes(id)}
                onClick={() => onTap(id)}
              >
                <span>{selected.includes(id) && <CheckIcon size={12} />}</span>
              </button>
            </foreignObject>
          );
        })}
      </>
    );
  }

  const messages = showsMessages ? listMessages(stamped, blamed) : [];
  return (
    <>
      <EventList>
        {stamped.map((event) => (
          <li key={event.id}>{`${describe(event)}${event === marked ? ' This event has the ring.' : ''}`}</li>
        ))}
      </EventList>
      <SpaceTime
        lanes={skillCase.nodes}
        diagram={{ events, messages, ...cones }}
        length={measureAxis(events.length)}
        active={marked.id}
      >
        {renderHandles}
      </SpaceTime>
    </>
  );
}
