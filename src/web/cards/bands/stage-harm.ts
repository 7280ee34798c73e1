/** The harm as people and things. An author chooses the words and may choose the thing, but the state counts it. */

import type { Reaction } from '#/course/schema/puzzle';
import { NO_USER } from '#/engine/cards/program';
import { listFacts, lookUp } from '#/engine/cards/promises';
import type { Answer } from '#/engine/cards/schema';
import { countEffects } from '#/engine/cards/state';
import type { GlyphName } from '#/engine/contracts';
import { formatRow, getOwn, shorten } from '../replay/stage-words';
import { listHarmedThings, listHarmedUsers, type Moment, type Thing } from './stage-tokens';

const MAX_COPIES = 3;
/** From the user who has the best reason to complain. */
const SPEAKER_ORDER: readonly Answer[] = ['ok', 'error', 'nothing', 'refused'];

export interface Prop {
  readonly glyph: GlyphName;
  /** With 0, one is drawn crossed out. */
  readonly count: number;
  readonly label: string;
}

export interface HarmScene {
  /** The users who are upset. The first one speaks. */
  readonly victims: readonly number[];
  readonly says: string | undefined;
  readonly prop: Prop | undefined;
  /** Whether two users have both got the thing that only one may have. */
  readonly isContested?: boolean;
}

export function createProp(moment: Moment, { kind, name, user }: Thing): Prop {
  const { program, looks, state } = moment;
  const look = getOwn(looks, name);
  if (kind === 'effect') {
    const count = countEffects(state, name, user === NO_USER ? undefined : user);
    const label = look?.values?.[count] ?? `${count} × ${shorten(name)}`;
    return { glyph: look?.glyph ?? 'receipt', count: Math.min(MAX_COPIES, count), label };
  }
  const value = lookUp(program, state, name, user);
  // A row that cards count up from nothing stands for that many things.
  const isTally =
    !program.items.get(name)?.start &&
    program.steps.some(({ card }) => 'change' in card && card.change === name);
  const isCountable = isTally && typeof value === 'number' && value >= 0 && value <= MAX_COPIES;
  return {
    glyph: look?.glyph ?? 'document',
    count: isCountable ? value : Number(value !== null),
    label: formatRow(moment, name, value),
  };
}

/** Prefers the users whom the promise names. A user with a look of its own is a machine, and doesn't complain. */
function listVictims(moment: Moment): number[] {
  const { program, looks, state, broken } = moment;
  const getName = (user: number) => program.users[user]?.name ?? '';
  const people = SPEAKER_ORDER.flatMap((answer) =>
    state.users
      .flatMap(({ phase, told }, user) => (phase !== 'new' && told === answer ? user : []))
      .reverse(),
  ).filter((user) => !getOwn(looks, getName(user)));
  if (typeof broken !== 'object') return people.filter((user) => state.users[user]?.told !== 'ok');
  const named = people.filter((user) => listFacts(broken).some((fact) => fact.user === getName(user)));
  const harmed = people.filter((user) => listHarmedUsers(moment).includes(user));
  return [named, harmed].find(({ length }) => length > 0) ?? people;
}

/** Returns null if nothing is broken at this moment. */
export function describeHarm(moment: Moment, reaction: Reaction | undefined): HarmScene | null {
  const { program, state, broken } = moment;
  if (!broken) return null;
  const victims = listVictims(moment);
  if (typeof broken === 'string') {
    const count = Math.min(MAX_COPIES, state.messages.length);
    return {
      victims,
      says: 'Will this ever work?',
      prop: count > 0 ? { glyph: 'mail', count, label: 'stuck' } : undefined,
    };
  }
  const [user = NO_USER] = victims;
  const name = reaction?.about;
  const things: Thing[] = name
    ? [{ kind: program.items.has(name) ? 'item' : 'effect', name, user }]
    : listHarmedThings(moment).toSorted((a, b) => Number(a.user === user) - Number(b.user === user));
  const props = things.map((thing) => createProp(moment, thing));
  return {
    victims,
    says: reaction?.says,
    prop: props.findLast(({ count }) => count !== 1) ?? props.at(-1),
    isContested: name !== undefined && 'never' in broken && victims.length === 2,
  };
}
