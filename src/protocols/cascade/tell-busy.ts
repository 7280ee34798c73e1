/** How busy the database is, and how many users get an answer: two numbers that people take for one. */

import type { NodeId } from '#/sim';
import type { Teller } from '../telling';
import type { TierState } from './state';
import { quiet, quietOutcomes } from './tell-quiet';

const SECOND = 1_000_000;
/** How far back "now" goes: long enough that chance does not matter. */
const NOW = 3 * SECOND;

const percent = (share: number | null | undefined): number =>
  Math.max(0, Math.min(100, Math.round(100 * (share ?? 0))));

export const busyFor: Teller = {
  outcomes: {
    ...quietOutcomes,
    all: { says: 'Last 3 s: database {busy} % busy, every user got an answer.', tone: 'good' },
    some: { says: 'Last 3 s: database {busy} % busy, {answered} % of users got answers.', tone: 'plain' },
    none: { says: 'Last 3 s: database {busy} % busy, no user got an answer.', tone: 'bad' },
  },
  read({ view, load }) {
    const [from, to] = load ? [Math.max(0, load.until - NOW), load.until] : [0, 0];
    const called = load?.of('rate', from, to) ?? 0;
    const database = view.nodes.find(
      ({ role, state }) => role === 'tier' && (state as unknown as TierState | null)?.next === null,
    );
    const busy = database ? load?.of('saturation', from, to, database.id as NodeId) : null;
    const answered = called === 0 ? 0 : percent((load?.of('goodput', from, to) ?? 0) / called);
    const numbers = {
      busy: percent(busy),
      answered,
      patience: Number(view.params.userTimeoutUs) / SECOND,
    };
    if (called === 0) return quiet(view, numbers);
    // A few calls that are still under way are not failures.
    if (answered >= 90) return { outcome: 'all', numbers };
    return { outcome: answered <= 2 ? 'none' : 'some', numbers };
  },
};
