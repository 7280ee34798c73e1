/** Puts the failures of a report on a brief's cards. */

import type { Arrangement } from '#/course/cards/briefs/arrangement';
import { findCardId } from '#/course/cards/briefs/compile-brief';
import { explainHarm } from '#/course/cards/briefs/explain-harm';
import type { Brief } from '#/course/schema/puzzle';
import { getActor, type RunEvent } from '#/engine/cards/describe-run';
import { isFailure } from '#/engine/cards/moves';
import type { Program } from '#/engine/cards/program';
import type { Attack, FailureMark } from '#/engine/cards/search/attacks';
import { getFailureSite } from '#/engine/cards/search/state-space';
import { getStep } from '#/engine/cards/state';
import { capitalize, formatList } from '#/engine/text';
import { KEY_STEP_LABELS } from '../replay/key-step';
import { BRIEF_FAILURE_LABELS } from '../replay/stage-words';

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
  const mark = {
    cardId: undefined,
    isBefore: false,
    failures: BRIEF_FAILURE_LABELS[kind],
    consequence,
    attack,
  };
  if (typeof place === 'string') return { ...mark, failures: `${place} crashes with all its work` };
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

/** Keeps an attack's fatal step in sight while the learner thinks about the cards. */
export function markFatalStep(
  brief: Brief,
  arrangement: Arrangement,
  program: Program,
  event: RunEvent,
  attack: Attack,
): CardMark[] {
  if (isFailure(event.move))
    return listCardMarks(brief, arrangement, [
      { ...getFailureSite(program, event.before, event.move), attacks: [attack] },
    ]);
  const actor = getActor(event);
  const consequence = explainHarm(brief, arrangement, attack).harm;
  return [
    {
      cardId: actor && findCardId(brief, arrangement, getStep(program, actor)),
      isBefore: false,
      failures: KEY_STEP_LABELS.fatal,
      consequence,
      attack,
    },
  ];
}
