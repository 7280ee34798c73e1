/** Stamp the events. A response is an event's id and the numbers of its timestamp: "s:1,0,2". */

import { range } from 'd3-array';
import { formatList } from '#/engine/text';
import type { Stamp } from '../question-clocks';
import { type ClockScript, describeEvent, formatStamp, type StampedEvent, stampEvents } from './clock-script';
import type { Skill, SkillAnswer, SkillStep } from './skill-step';

export interface StampCase extends ClockScript {
  readonly kind: 'fill-clocks';
  /** The ids of the events that aren't asked. */
  readonly prefilled: readonly string[];
}

const STAMP_MISTAKES = {
  ignoresMessage: 'Did you ignore the message’s timestamp?',
  ignoresOwn: 'Did you forget the receiver’s own clock?',
  skipsEvent: 'Did you forget to count this event?',
  readsSender: 'Did you use the sender’s latest timestamp?',
  adds: 'Did you add the two timestamps?',
  knowsAll: 'Did you count events that no message has reported?',
  takesOneCounter: 'Did you take only the sender’s counter?',
  raisesAll: 'Did you add 1 to every counter?',
  keepsCounter: 'Did you forget to reset the counter?',
  ignoresWall: 'Did you ignore the wall clock?',
  usesWall: 'Did you use the wall clock alone?',
  raisesTime: 'Did you add 1 to the time?',
} as const;

/** A misconception, and the timestamp that it gives. That may happen to be the right one. */
type WrongRule = readonly [mistake: keyof typeof STAMP_MISTAKES, row: Stamp];

const merge = (first: Stamp, ...others: readonly Stamp[]): Stamp =>
  first.map((n, i) => Math.max(n, ...others.map((row) => row[i] ?? 0)));

function listHybridRules({
  row: [time = 0, counter = 0],
  previous,
  send,
  wallMs = 0,
}: StampedEvent): WrongRule[] {
  if (counter > 0)
    return [
      ['usesWall', [wallMs, 0]],
      ['skipsEvent', [time, counter - 1]],
      ['raisesTime', [time + 1, 0]],
    ];
  const [knownTime = 0, knownCounter = 0] =
    send && (send.row[0] ?? 0) > (previous[0] ?? 0) ? send.row : previous;
  return [
    ['keepsCounter', [time, knownCounter + 1]],
    ['ignoresWall', [knownTime, knownCounter + 1]],
  ];
}

/** Returns the misconceptions that apply to one of `events`, the most common first. */
export function listWrongRules(
  { clock }: ClockScript,
  events: readonly StampedEvent[],
  event: StampedEvent,
): readonly WrongRule[] {
  if (clock === 'hlc') return listHybridRules(event);
  const { index, lane, previous, send } = event;
  const isVector = clock === 'vector';
  const tick = (row: Stamp) => row.map((n, i) => (!isVector || i === lane ? n + 1 : n));
  const earlier = events.slice(0, index);
  const known = merge(previous, send?.row ?? previous);
  const rules: WrongRule[] = [['skipsEvent', known]];
  if (send) {
    const latest = earlier.findLast(({ node }) => node === send.node) ?? send;
    rules.push(
      ['ignoresMessage', tick(previous)],
      ['ignoresOwn', tick(send.row)],
      ['readsSender', tick(merge(previous, latest.row))],
      ['adds', tick(previous.map((n, i) => n + (send.row[i] ?? 0)))],
    );
    if (isVector) rules.push(['takesOneCounter', tick(previous.with(send.lane, known[send.lane] ?? 0))]);
  }
  rules.push(['knowsAll', tick(merge(previous, ...earlier.map(({ row }) => row)))]);
  if (isVector) rules.push(['raisesAll', known.map((n) => n + 1)]);
  return rules;
}

function describeRule({ clock }: ClockScript, { node, row, send }: StampedEvent): string {
  switch (clock) {
    case 'lamport':
      return send ? 'Take the larger, and add 1' : 'Add 1';
    case 'vector':
      return send ? `Take the larger of each counter, and add 1 to ${node[0]}` : `Add 1 to ${node[0]} only`;
    case 'hlc':
      return row[1] === 0
        ? 'The wall clock is later, so take it with a counter of 0'
        : 'The wall clock isn’t later, so add 1 to the latest timestamp’s counter';
  }
}

/** Returns the events that the learner stamps, in order. */
export const listAskedEvents = (stampCase: StampCase): readonly StampedEvent[] =>
  stampEvents(stampCase).filter(({ id }) => !stampCase.prefilled.includes(id));

/** One number of a timestamp. Its values fit a row of keys on a phone. */
interface Slot {
  readonly prefix: string;
  readonly values: readonly number[];
}

export function listSlots({ clock, nodes, events }: ClockScript): readonly Slot[] {
  switch (clock) {
    case 'lamport':
      return [{ prefix: '', values: range(1, 8) }];
    case 'vector':
      return nodes.map((node) => ({ prefix: node.charAt(0), values: range(6) }));
    case 'hlc': {
      const times = [...new Set(events.map(({ wallMs = 0 }) => wallMs))].sort((a, b) => a - b);
      return [
        { prefix: '', values: times },
        { prefix: '+ ', values: range(5) },
      ];
    }
  }
}

/** Returns true if the slots offer every number of a timestamp. */
export const canEnter = (script: ClockScript, row: Stamp): boolean =>
  listSlots(script).every(({ values }, i) => values.includes(row[i] ?? 0));

export const formatStampResponse = (eventId: string, row: Stamp): string => `${eventId}:${row.join()}`;

function getStep(stampCase: StampCase, accepted: readonly string[]): SkillStep | null {
  const event = listAskedEvents(stampCase)[accepted.length];
  if (!event) return null;
  const { node, previous, send } = event;
  const rules = listWrongRules(stampCase, stampEvents(stampCase), event);
  const arrival = send ? `the message carries ${send.stamp}` : 'nothing arrives';
  const reason = `${node} had ${formatStamp(stampCase, previous)}, and ${arrival}. ${describeRule(stampCase, event)}`;
  const grade = (row: Stamp): SkillAnswer => {
    const id = formatStampResponse(event.id, row);
    const text = formatStamp(stampCase, row);
    if (row.join() === event.row.join())
      return { id, text, isCorrect: true, because: `${reason}: ${event.id} gets ${text}.` };
    const [mistake] = rules.find(([, wrong]) => wrong.join() === row.join()) ?? [];
    const counters = stampCase.nodes.flatMap((name, i) => (row[i] === event.row[i] ? [] : name.charAt(0)));
    const where =
      stampCase.clock === 'vector' && !mistake ? `, which is wrong in ${formatList(counters)}` : '';
    const because = `You answered ${text}${where}. ${reason}.`;
    return { id, text, isCorrect: false, mistake: mistake && STAMP_MISTAKES[mistake], because };
  };
  const answers = [event.row, ...rules.map(([, row]) => row)].map(grade);
  const slotCount = listSlots(stampCase).length;
  const task = slotCount > 1 ? `Enter this event’s ${slotCount} numbers.` : 'What is the timestamp?';
  return {
    text: `At ${event.id}, ${describeEvent(event)}. ${task}`,
    options: answers.filter(({ id }, i) => answers.findIndex((other) => other.id === id) === i),
    gradeOther(response) {
      const row = response.slice(event.id.length).match(/\d+/g)?.map(Number) ?? [];
      return row.length === event.row.length && formatStampResponse(event.id, row) === response
        ? grade(row)
        : null;
    },
  };
}

export const fillClocks: Skill<StampCase> = {
  getStep,
  getSolution: (stampCase) => ({
    headline: 'Every event has its timestamp',
    proofs: [],
    key: listAskedEvents(stampCase).map(({ id, stamp }) => `${id}: ${stamp}`),
  }),
};
