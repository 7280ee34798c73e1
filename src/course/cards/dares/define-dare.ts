/** Builders for the prepared dares. */

import type { Card, DesignPromise } from '#/engine/cards/schema';
import type { BriefCard, BriefFlow, Reaction } from '../../schema/puzzle';
import { BEGIN, type COMMIT } from '../briefs/arrangement';
import type { Dare } from './dare';

type DareCard = Omit<BriefCard, 'id'>;

interface DareFlow extends Pick<BriefFlow, 'name' | 'service' | 'trigger'> {
  /** Defaults to a request. */
  readonly on?: string;
  readonly cards: readonly (DareCard | typeof BEGIN | typeof COMMIT)[];
}

interface DareSource extends Omit<Dare, 'flows' | 'arrangement' | 'promises' | 'isSafe'> {
  readonly flows: readonly DareFlow[];
  /** Each under the harm that it rules out. At most one may be breakable, and the explanation is about that one. */
  readonly promises: Readonly<Record<string, DesignPromise | DesignPromise[]>>;
  /** To the promise that can be broken. */
  readonly reaction?: Reaction;
}

export const card = (text: string, code: string, ...steps: Card[]): DareCard => ({ text, code, steps });
export const confirm = (text: string) => card(text, '-- Reply "ok".', { reply: 'ok' });
export const acknowledge = card('Acknowledge the job', 'queue.ack(job)', { ack: true });
export const refuse: Card = { reply: 'refused', stop: true };

/** A dare with `reasons` claims to be safe. */
export const defineDare = ({ flows, promises, reaction, ...dare }: DareSource): Dare => ({
  ...dare,
  isSafe: dare.reasons !== undefined,
  flows: flows.map(({ cards, on = 'request', ...flow }) => ({
    ...flow,
    on,
    offersTransaction: cards.includes(BEGIN),
    cards: cards.flatMap((each, i) =>
      typeof each === 'string' ? [] : [{ ...each, id: `${flow.name}-${i}` }],
    ),
  })),
  arrangement: flows.map(({ name, cards }) =>
    cards.map((each, i) => (typeof each === 'string' ? each : `${name}-${i}`)),
  ),
  promises: Object.entries(promises).flatMap(([harm, stated]) =>
    [stated].flat().map((promise) => ({ promise, harm, reaction, reason: dare.explanation })),
  ),
});
