/** Puts moves, and what follows from them, into words. It needs the scenes, which workers don't load. */

import type { SceneEvent, Token } from '#/engine/contracts/scene';
import { formatNode, getLabels } from '#/engine/presentation/labels';
import { getScene } from '#/engine/presentation/scenes';
import { canonicalJson, type Entry, type EntryOf, extractOperations, type View } from '#/engine/sim';
import { capitalize, formatNamed, formatOrdinal } from '#/engine/text';
import { matchesFilter } from './judge';
import type { NetworkMove, WaitingMessage } from './manual-network';
import type { Play } from './play';

type Message = EntryOf<'sent' | 'delivered'>;

export const createNamer = (play: Play) => (id: string) => capitalize(formatNode(play.network.scenario, id));

/** Returns what a message looks like, or null if the scene hides it. */
export function getToken(play: Play, message: Message): Token | null {
  const { scenario, module } = play.network;
  return getScene(scenario, module).drawMessage(message, {
    params: play.view.params,
    getName: createNamer(play),
    history: { operations: extractOperations(play.trace) },
  });
}

/**
 * Returns "first" or "second" if different messages that wait on one link look the same, and otherwise null.
 * It counts in the order of sending, so that a delivery doesn't renumber the others.
 */
export function getOrdinal(play: Play, { sent, content }: WaitingMessage): string | null {
  const look = canonicalJson(getToken(play, sent));
  const isAlike = (other: Message) =>
    matchesFilter(sent, other) && canonicalJson(getToken(play, other)) === look;
  if (!play.position.waiting.some((other) => other.content !== content && isAlike(other.sent))) return null;
  return formatOrdinal(
    play.trace.filter((entry) => entry.type === 'sent' && entry.id <= sent.id && isAlike(entry)).length,
  );
}

export function formatMessage(play: Play, message: WaitingMessage): string {
  const { scenario, module } = play.network;
  const text = getToken(play, message.sent)?.text;
  const name = text ? `“${text}”` : getLabels(scenario, module).getMessage(message.sent.kind).noun;
  const ordinal = getOrdinal(play, message);
  if (ordinal) return `the ${ordinal} ${name}`;
  return text ? name : `the ${name}`;
}

/** Names one of a play's next moves, as an imperative: "Deliver “yes” from S1 to S2". */
export function formatMove(play: Play, move: NetworkMove): string {
  if (move.type === 'wait') return 'Wait';
  if (move.type === 'action') return move.action.label;
  const [from, to] = [move.message.sent.from, move.message.sent.to].map(createNamer(play));
  return `${move.type === 'drop' ? 'Drop' : 'Deliver'} ${formatMessage(play, move.message)} from ${from} to ${to}`;
}

const isTrigger = (entry: Entry): entry is SceneEvent['trigger'] =>
  ['delivered', 'timer fired', 'invoked', 'restarted'].includes(entry.type);

/**
 * Returns the scene's sentence for each event of the last move, and one for each crash.
 * @param lastEvent The index of the last event to describe.
 */
export function describeEvents(play: Play, lastEvent = play.view.index): readonly string[] {
  const { scenario, module } = play.network;
  const scene = getScene(scenario, module);
  const getName = createNamer(play);
  const sentences = play.views.slice(1).flatMap((after, i) => {
    if (after.index > lastEvent) return [];
    const entries = play.position.entries.filter(({ event }) => event === after.index);
    const trigger = entries.find(isTrigger);
    const crash = entries.find((entry) => entry.type === 'crashed');
    const before = play.views[i] as View;
    return [
      trigger && scene.describeEvent?.({ trigger, entries, before, after, getName }),
      crash &&
        `${formatNamed(scene.nodeNoun ?? 'Server', getName(crash.node as string))} ${crash.disk === 'lost' ? 'loses its disk' : 'crashes'}.`,
    ];
  });
  return [...new Set(sentences.flatMap((sentence) => sentence || []))];
}

/** Says what the last move has caused, and why. Empty at the start, and if the scene says nothing about a delivery. */
export function describeOutcome(play: Play): string {
  const move = play.moves.at(-1);
  if (!move || !play.previous) return '';
  const events = describeEvents(play).join(' ');
  if (events) return events;
  if (move.type === 'wait') return 'Time passes.';
  if (move.type === 'action')
    return `You ${move.action.label.replace(/^./, (letter) => letter.toLowerCase())}.`;
  const lost = `${capitalize(formatMessage(play.previous, move.message))} is lost`;
  if (move.type === 'drop') return `${lost}. Neither side gets an error.`;
  const loss = play.position.entries.find((entry) => entry.type === 'dropped');
  if (loss?.reason === 'cut') return `${lost}, because the link is cut.`;
  return loss?.reason === 'receiver down' ? `${lost}, because ${createNamer(play)(loss.to)} is down.` : '';
}

/** Lists a play's moves with what each has caused. */
export const describeMoves = (play: Play): readonly { readonly move: string; readonly outcome: string }[] =>
  play.path.slice(1).map((step) => ({
    move: formatMove(step.previous as Play, step.moves.at(-1) as NetworkMove),
    outcome: describeOutcome(step),
  }));
