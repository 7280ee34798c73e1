/** Says what each part of a design holds in a state, and which of that is harm. */

import { getActor, type RunEvent } from '#/engine/cards/describe-run';
import { NO_USER, type Program, type Slot } from '#/engine/cards/program';
import { listFactItems, listFacts, matchesFacts, type Property } from '#/engine/cards/promises';
import type { Fact } from '#/engine/cards/schema';
import { countEffects, type State, type StoredRow } from '#/engine/cards/state';
import type { SceneTone, Token } from '#/engine/contracts';
import {
  dropArticle,
  formatKey,
  formatRow,
  getOwn,
  getStepKey,
  shorten,
  type Wording,
} from '../replay/stage-words';

/** Used only for what the broken promise is about. */
export const HARM = 'wrong' as SceneTone;
const MAX_TOKENS = 12;

export interface Moment extends Wording {
  /** The events that have led to the state. */
  readonly events: readonly RunEvent[];
  readonly state: State;
  /** Colours what this property is about. Set it only for the state that breaks it. */
  readonly broken?: Property | undefined;
}

const getOwner = ({ users }: Program, user: number): string =>
  users.length > 1 ? shorten(users[user]?.name ?? '') : '';

function formatOwned(program: Program, user: number, text: string): string {
  const owner = getOwner(program, user);
  return owner ? `${owner}’s ${text}` : text;
}

/** Lists the users for whom the property is broken. */
export function listHarmedUsers({ program, state, broken }: Moment): number[] {
  if (typeof broken !== 'object') return [];
  const owed: readonly Fact[] = 'then' in broken ? broken.then : [];
  const given = listFacts(broken).filter((fact) => !owed.includes(fact));
  const harmed = program.users.flatMap(({ name }, user) => {
    const bind = (facts: readonly Fact[]) => facts.map((fact) => ({ ...fact, user: fact.user ?? name }));
    const isHarmed =
      'atMost' in broken && broken.each
        ? countEffects(state, broken.effect, user) > broken.atMost
        : matchesFacts(program, state, bind(given), bind(owed));
    return isHarmed ? [user] : [];
  });
  return harmed.length > 0 ? harmed : [NO_USER];
}

/** A row or an effect of one user, or of none. */
export interface Thing {
  readonly kind: 'item' | 'effect';
  readonly name: string;
  readonly user: number;
}

const isSameThing = (a: Thing, b: Thing): boolean =>
  a.kind === b.kind && a.name === b.name && (a.user === b.user || [a.user, b.user].includes(NO_USER));

/** A row that is only the condition of an "in the end" promise is no harm. An effect is, because it can't be taken back. */
export function listHarmedThings(moment: Moment): Thing[] {
  const { program, broken } = moment;
  if (typeof broken !== 'object') return [];
  const things = listHarmedUsers(moment).flatMap((harmed) =>
    listFacts(broken).flatMap((fact): Thing[] => {
      const user = fact.user ? program.users.findIndex(({ name }) => name === fact.user) : harmed;
      if ('effect' in fact) return [{ kind: 'effect', name: fact.effect, user }];
      const [name] = listFactItems(fact);
      if (!name || ('then' in broken && !broken.then.includes(fact))) return [];
      return [{ kind: 'item', name, user: program.items.get(name)?.per ? user : NO_USER }];
    }),
  );
  return things.filter((thing) => thing === things.find((other) => isSameThing(thing, other)));
}

const toThing = ({ item, user }: Slot): Thing => ({ kind: 'item', name: item.name, user });

export function formatSlotRow(moment: Moment, slot: number, row: StoredRow): string {
  const { program } = moment;
  const { item, user, key } = program.slots[slot] as Slot;
  const hasManyKeys = item.per === 'key' && program.users[user]?.retries === 'new key';
  const value = row ? formatRow(moment, item.name, row.value) : `${shorten(dropArticle(item.name))} deleted`;
  return formatOwned(program, user, hasManyKeys ? `${value} (${formatKey(user, key)})` : value);
}

export const listLocks = ({ executions }: State) => executions.flatMap(({ locks }) => locks);

/**
 * Whether a row is locked after these events because a card has asked for it. An uncommitted write locks its row too,
 * but a padlock there would look like a safeguard that the design doesn't have.
 */
function isLockedByCard(events: readonly RunEvent[], slot: number): boolean {
  for (const { state } of events.toReversed()) {
    const lock = listLocks(state).find((each) => each.slot === slot);
    if (!lock) return false;
    if (lock.pending === undefined) return true;
  }
  return false;
}

function listRowTokens(moment: Moment, slot: number, isHarmed: boolean): Token[] {
  const { program, state, events } = moment;
  const { item, user, key } = program.slots[slot] as Slot;
  // A first value also fills the rows of keys that the user hasn't made.
  if (key > (state.users[user]?.key ?? 0)) return [];
  const row = state.rows[slot] ?? null;
  const isChanged = (events.at(-1)?.before ?? state).rows[slot] !== row;
  if (!row) return [];
  const text = formatSlotRow(moment, slot, row);
  const glyph = isLockedByCard(events, slot) ? 'lock' : getOwn(moment.looks, item.name)?.glyph;
  if (isHarmed) return [{ text, glyph, tone: HARM, look: 'outline' }];
  return [{ text, glyph, tone: 'stored', look: isChanged && !moment.broken ? 'outline' : 'tint' }];
}

/** Names the key of each call that took effect for a user, in order. */
const listEffectKeys = (moment: Moment, { name, user }: Thing) =>
  moment.events.flatMap((event) => {
    const { step, outcome } = event;
    const actor = getActor(event);
    return step?.kind === 'call' && step.card.call === name && outcome === 'ok' && actor?.user === user
      ? [getStepKey(moment, step, actor)]
      : [];
  });

/** Counts the tokens that are too many to read, and keeps the harm in sight. */
export function limitTokens(tokens: readonly Token[]): readonly Token[] {
  if (tokens.length <= MAX_TOKENS) return tokens;
  const sorted = [...tokens].sort((a, b) => Number(b.tone === HARM) - Number(a.tone === HARM));
  const shown = sorted.slice(0, MAX_TOKENS - 1);
  return [...shown, { text: `${tokens.length - shown.length} more`, look: 'ghost' }];
}

/** Lists the rows, messages or effects of a part that is no service. */
export function listPartTokens(moment: Moment, part: string): Token[] {
  const { program, looks, state, broken } = moment;
  const harmed = listHarmedThings(moment);
  const isHarmed = (thing: Thing) => harmed.some((other) => isSameThing(thing, other));
  const calls = new Set(
    program.steps.filter((step) => step.part === part).map((step) => step.kind === 'call' && step.card.call),
  );
  const isHere = ({ kind, name }: Thing) =>
    kind === 'item' ? program.items.get(name)?.store === part : calls.has(name);
  const effects = state.effects.map((effect): Thing => ({ ...effect, kind: 'effect' })).filter(isHere);
  const exists = (thing: Thing) =>
    effects.some((effect) => isSameThing(thing, effect)) ||
    program.slots.some((slot, i) => state.rows[i] && isSameThing(thing, toThing(slot)));
  return [
    ...program.slots.flatMap((slot, i) =>
      slot.item.store === part ? listRowTokens(moment, i, isHarmed(toThing(slot))) : [],
    ),
    ...state.messages
      .filter(({ queue }) => queue === part)
      .map(
        ({ user }): Token => ({
          text: broken === 'completion' ? `${getOwner(program, user)} stuck`.trim() : getOwner(program, user),
          glyph: 'mail',
          look: 'outline',
          tone: broken === 'completion' ? HARM : 'waiting',
        }),
      ),
    ...effects.map((effect): Token => {
      const copies = effects.filter(({ name, user }) => name === effect.name && user === effect.user);
      const key = listEffectKeys(moment, effect)[copies.indexOf(effect)];
      const text = formatOwned(program, effect.user, `${shorten(effect.name)}${key ? `, ${key}` : ''}`);
      const glyph = getOwn(looks, effect.name)?.glyph;
      if (isHarmed(effect)) return { text, glyph, tone: HARM, look: 'outline' };
      return { text, glyph, tone: broken ? 'plain' : 'ok', look: 'tint' };
    }),
    ...harmed
      .filter((thing) => isHere(thing) && !exists(thing))
      .map(({ name, user }): Token => {
        const glyph = getOwn(looks, name)?.glyph;
        const text = glyph ? 'missing' : formatOwned(program, user, `${shorten(name)}: missing`);
        return { text, glyph, tone: HARM, look: 'ghost' };
      }),
  ];
}
