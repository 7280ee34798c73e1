/** A question's events, with the timestamps known so far and a ring around the event that is asked. */

import { describeEvent, listAskedEvents, stampEvents } from '#/course/grading/fill-clocks';
import { type Diagram, spaceEvenly } from '#/course/pictures/causality/diagram';
import type { QuestionOf } from '#/course/schema/quiz';
import { SpaceTime } from '#/web/pictures/causality/SpaceTime';
import styles from './Skill.module.css';

/** The time axis on a phone, in pixels. */
const AXIS_LENGTH = 290;

interface ClocksPictureProps {
  question: QuestionOf<'fill-clocks'>;
  /** How many events the learner has stamped. Leave it out for print, where no event has the ring. */
  stampedCount?: number;
}

export function ClocksPicture({ question, stampedCount }: ClocksPictureProps) {
  const blankIds = listAskedEvents(question)
    .slice(stampedCount)
    .map(({ id }) => id);
  const activeId = stampedCount === undefined ? undefined : blankIds[0];
  const events = stampEvents(question).map((event, i, all) => {
    const isBlank = blankIds.includes(event.id);
    return {
      ...event,
      lane: question.nodes.indexOf(event.node),
      // Leaves room for a label after the last event.
      at: spaceEvenly(i, all.length + 0.6),
      label: event.wallMs === undefined ? event.id : `${event.id}: wall ${event.wallMs}`,
      stamp: isBlank ? '?' : event.stamp,
      tone: isBlank ? ('plain' as const) : ('stored' as const),
      isHollow: isBlank,
    };
  });
  const messages: Diagram['messages'] = events.flatMap(({ kind, message, lane, at }) => {
    const send = events.find((other) => other.kind === 'send' && other.message === message);
    if (kind !== 'receive' || !send) return [];
    return { text: '', sender: send.lane, receiver: lane, from: send.at, until: at, reach: 1, tone: 'plain' };
  });
  const active = events.find(({ id }) => id === activeId);
  return (
    <div className={styles.picture}>
      <ol className="visually-hidden" aria-label="Events in time order">
        {events.map((event) => (
          <li key={event.id} aria-current={event === active ? 'step' : undefined}>
            {`At ${event.id}, ${describeEvent(question, event)}. Timestamp: ${event.isHollow ? 'none yet' : event.stamp}.`}
          </li>
        ))}
      </ol>
      <SpaceTime lanes={question.nodes} diagram={{ events, messages }} length={AXIS_LENGTH} active={activeId}>
        {({ getPoint }) => {
          const point = active && getPoint(active.lane, active.at);
          return point && <circle className={styles.ring} cx={`${point.x}%`} cy={point.y} r="12" />;
        }}
      </SpaceTime>
    </div>
  );
}
