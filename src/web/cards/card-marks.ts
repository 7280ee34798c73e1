/** Puts the failures of a report on a brief's cards. */

import type { Arrangement } from '#/course/briefs/arrangement';
import { findCardId } from '#/course/briefs/compile-brief';
import { explainHarm } from '#/course/briefs/explain-harm';
import type { Brief } from '#/course/schema/puzzle';
import type { RunDescription, RunEvent } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import type { Attack, FailureMark } from '#/engine/designs/search/attacks';
import { getStep } from '#/engine/designs/state';
import { capitalize, formatList } from '#/engine/text';
import { FAILURE_LABELS } from './draw-design';
import { getActor } from './stage-workers';

export interface CardMark {
  /** Undefined for a failure that belongs to no card, such as an eviction. */
  readonly cardId: string | undefined;
  /** A crash stands in the gap before its card. */
  readonly isBefore: boolean;
  readonly failures: string;
  readonly consequence: string;
  /** Undefined if it does no harm by itself. */
  readonly attack: Attack | undefined;
}

function toCardMark(
  brief: Brief,
  arrangement: Arrangement,
  { kind, place, attacks: [attack] }: FailureMark,
): CardMark {
  const harm = attack && explainHarm(brief, arrangement, attack).harm;
  const consequence = harm
    ? `${harm}${attack.failures > 1 ? ', with a second failure' : ''}`
    : 'no harm alone';
  const mark = { cardId: undefined, isBefore: false, failures: FAILURE_LABELS[kind], consequence, attack };
  if (typeof place === 'string') return { ...mark, failures: `crash of all of ${place}` };
  if ('store' in place) return { ...mark, failures: `${mark.failures} of ${place.name}` };
  const cardId = findCardId(brief, arrangement, place);
  const isFirstStep =
    findCardId(brief, arrangement, { flow: place.flow, cardNumber: place.cardNumber - 1 }) !== cardId;
  return { ...mark, cardId, isBefore: kind === 'crash' && isFirstStep };
}

/** Merges the failures of one card that have the same consequence. A card has several steps, and its worst one counts. */
export function listCardMarks(
  brief: Brief,
  arrangement: Arrangement,
  failureMap: readonly FailureMark[],
): CardMark[] {
  const isSamePlace = (a: CardMark, b: CardMark) => a.cardId === b.cardId && a.isBefore === b.isBefore;
  const rank = ({ attack }: CardMark) => attack?.failures ?? Number.MAX_SAFE_INTEGER;
  const worst = failureMap
    .map((mark) => toCardMark(brief, arrangement, mark))
    .sort((a, b) => rank(a) - rank(b))
    .filter(
      (mark, _, all) =>
        mark === all.find((other) => isSamePlace(mark, other) && other.failures === mark.failures),
    );
  return worst.flatMap((mark) => {
    const alike = worst.filter((other) => isSamePlace(mark, other) && other.consequence === mark.consequence);
    if (mark !== alike[0]) return [];
    return [
      {
        ...mark,
        failures: capitalize(
          formatList(
            alike.map(({ failures }) => failures),
            'or',
          ),
        ),
      },
    ];
  });
}

/** Returns the card that an event runs or disturbs, or the first card of the flow that it starts. */
export function findEventCardId(
  brief: Brief,
  arrangement: Arrangement,
  program: Program,
  event: RunEvent,
): string | undefined {
  const actor =
    getActor(event) ?? event.state.executions.find(({ serial }) => serial === event.before.nextSerial);
  return actor && findCardId(brief, arrangement, getStep(program, actor));
}

/** Marks one attack's own failures. If its run never finishes, marks the card at which it goes round instead. */
export function listAttackMarks(
  brief: Brief,
  arrangement: Arrangement,
  program: Program,
  { events }: RunDescription,
  attack: Attack,
): CardMark[] {
  const last = events.at(-1);
  if (attack.property === 'completion' && last) {
    const cardId = findEventCardId(brief, arrangement, program, last);
    const consequence = explainHarm(brief, arrangement, attack).harm;
    return [{ cardId, isBefore: false, failures: 'Every try ends here', consequence, attack }];
  }
  const failures = events.flatMap((event) => {
    const actor = getActor(event);
    return event.failure && actor
      ? [{ kind: event.failure, place: getStep(program, actor), attacks: [attack] }]
      : [];
  });
  return listCardMarks(brief, arrangement, failures);
}
