/** What the harmed person says at the end. The promise chooses the subject, and the state supplies the words. */

import { getTimes, isTrue, listFacts, lookUp } from '#/engine/designs/promises';
import type { Answer, DesignPromise, Fact } from '#/engine/designs/schema';
import { countEffects } from '#/engine/designs/state';
import { formatTimes } from '#/engine/text';
import { listHarmedUsers, type Moment } from './stage-tokens';
import { createValueFormat, dropArticle, getOwn, shorten } from './stage-words';

export interface Speech {
  readonly user: number;
  readonly text: string;
}

/** From the user who has the best reason to complain. */
const SPEAKER_ORDER: readonly Answer[] = ['ok', 'error', 'nothing', 'refused'];

function describeFact({ program, looks, state }: Moment, fact: Fact, speaker: number): string {
  const user = fact.user ? program.users.findIndex(({ name }) => name === fact.user) : speaker;
  const name = shorten(fact.user ?? '');
  const formatItem = (item: string) => {
    const owner = user === speaker ? 'my' : `${name}’s`;
    return program.items.get(item)?.per
      ? `${owner} ${shorten(dropArticle(item))}`
      : shorten(item.replace(`${program.users[speaker]?.name}’s `, 'my '));
  };
  if ('told' in fact) {
    const told = state.users[user]?.told;
    return `But ${user === speaker ? 'I' : name} ${told === 'nothing' ? 'got no answer' : `was told “${told}”`}.`;
  }
  if ('askedAfter' in fact) return 'But this is the wrong order.';
  if ('duplicated' in fact)
    return `But ${formatItem(fact.duplicated)} ${isTrue(program, state, fact, user) ? 'has a' : 'has no'} duplicate.`;
  if ('effect' in fact) {
    const verb = { never: 'never happened', once: 'has happened', 'more than once': 'happened again' }[
      getTimes(state, fact.effect, user)
    ];
    return `But “${shorten(fact.effect)}” ${verb}${user === speaker ? '' : ` for ${name}`}.`;
  }
  const item = 'unsaved' in fact ? fact.unsaved : fact.item;
  const value = lookUp(program, state, item, user);
  if (value === null) return `But ${formatItem(item)} isn’t saved.`;
  if ('is' in fact && (fact.is === 'missing' || fact.is === 'present'))
    return `Why is ${formatItem(item)} there?`;
  return `But ${formatItem(item)} says “${shorten(createValueFormat(looks)(item, value))}”.`;
}

/** Describes two users who have got what only one may have. */
function describeClash(facts: readonly Fact[]): string | undefined {
  const [first, second] = facts;
  if (facts.length !== 2 || !first?.user || !second?.user || first.user === second.user) return undefined;
  if (facts.every((fact) => 'told' in fact && fact.told === 'ok')) return 'We were both told ok.';
  if (
    'item' in first &&
    facts.every((fact) => 'item' in fact && fact.item === first.item && fact.is === 'present')
  )
    return `We both got ${shorten(first.item)}.`;
  return undefined;
}

function describePromise(moment: Moment, promise: DesignPromise, user: number): string | undefined {
  const { program, state } = moment;
  if ('atMost' in promise) {
    const count = countEffects(state, promise.effect, promise.each ? user : undefined);
    return `But “${shorten(promise.effect)}” happened ${formatTimes(count)}.`;
  }
  const isForbidden = 'never' in promise || 'forbid' in promise;
  const facts = ('then' in promise ? promise.then : listFacts(promise)).filter(
    (fact) => isTrue(program, state, fact, user) === isForbidden,
  );
  const things = facts.filter((fact) => !('told' in fact || 'askedAfter' in fact));
  const fact =
    things.find((each) => 'duplicated' in each || ('times' in each && each.times === 'more than once')) ??
    things.findLast((each) => !each.user || each.user === program.users[user]?.name) ??
    facts.at(-1);
  return (isForbidden ? describeClash(facts) : undefined) ?? (fact && describeFact(moment, fact, user));
}

/** Returns null if nothing is broken, or if no user has taken part. */
export function getSpeech(moment: Moment): Speech | null {
  const { program, state, broken } = moment;
  if (!broken) return null;
  const stuck = state.users.findIndex(({ phase }) => phase === 'waiting' || phase === 'unsure');
  if (broken === 'completion' && stuck >= 0)
    return { user: stuck, text: `I have to ${program.users[stuck]?.retries ? 'retry' : 'wait'} for ever.` };

  const named = typeof broken === 'object' ? listFacts(broken).map(({ user }) => user) : [];
  const harmed = broken === 'completion' ? state.messages.map(({ user }) => user) : listHarmedUsers(moment);
  const active = SPEAKER_ORDER.flatMap((answer) =>
    state.users
      .flatMap(({ phase, told }, user) => (phase !== 'new' && told === answer ? [user] : []))
      .reverse(),
  );
  // A user with a look of its own is a machine.
  const candidates = active.filter(
    (user) => harmed.includes(user) && !getOwn(moment.looks, program.users[user]?.name ?? ''),
  );
  const user =
    candidates.find((each) => named.includes(program.users[each]?.name)) ?? candidates[0] ?? active[0];
  if (user === undefined) return null;
  if (broken === 'completion') return { user, text: 'This never finishes.' };
  const text = broken === 'success' ? 'I never get an ok.' : describePromise(moment, broken, user);
  return text ? { user, text } : null;
}
