/** Says what became of a message that the learner has made late. */

import { formatMessageName, formatNode, getLabels } from '#/engine/presentation/labels';
import { readMessages, type TracedMessage } from '#/engine/presentation/read-trace';
import { canonicalJson } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import type { LiveSystem } from '../schema/live-system';
import type { Judge } from './judge';
import { type LaneArrow, type LaneDiagram, readLaneDiagram } from './lane-diagram';
import { getMessageId } from './live-moves';

/** Lists the messages of the same kind and link that were sent after `late`, and arrived before it. */
function listOvertakers(messages: readonly TracedMessage[], late: TracedMessage) {
  const { from, to, kind, nth } = late.sent;
  return messages
    .filter(({ fate, endAt }) => fate === 'delivered' && endAt < late.endAt)
    .map(({ sent }) => sent)
    .filter((sent) => sent.from === from && sent.to === to && sent.kind === kind && sent.nth > nth);
}

/** Lists the nodes whose replies arrived before `late` did, if it is a request or a reply in one of the drawn rounds. */
function listEarlierRepliers({ bundles }: LaneDiagram, late: LaneArrow | undefined): string[] {
  if (!late) return [];
  const round = bundles.find((trips) => trips.some((trip) => trip.includes(late))) ?? [];
  return round.flatMap(([, reply]) => (reply.message && reply.to < late.to ? reply.message.from : []));
}

/** Adds the arrow's label to the noun, unless one repeats the other, or the label has quotes of its own. */
function formatName(noun: string, label = ''): string {
  const isClumsy = noun.includes(label) || label.includes(noun) || label.includes('“');
  return isClumsy ? noun : formatMessageName(noun, label);
}

/**
 * Returns a sentence such as "The order “#1” reached Sam 2 s late, but a repeat of it came first." Of several late
 * messages, it is about the one that was added last. It states only the order of events, and blames nothing.
 * @returns Null if no message was made late, and in a harder goal, whose own sentences are about its late messages.
 */
export function describeLateMessage({ timeline, start }: LiveSystem, judge: Judge): string | null {
  const { scenario, module, run, context } = judge;
  const move = context.moves.findLast((move) => move.type === 'late');
  if (!move || !timeline || start) return null;
  const { trace, view } = run;
  const id = getMessageId(move.message);
  const labels = getLabels(scenario, module);
  const messages = readMessages(labels, trace, view);
  const late = messages.find(({ sent }) => getMessageId(sent) === id);
  if (!late || !trace.some((entry) => entry.type === 'delayed' && getMessageId(entry) === id)) return null;

  const { lanes } = timeline;
  function getName(node: string): string {
    const lane = lanes[node];
    const isOwnLane = Object.values(lanes).filter((other) => other === lane).length === 1;
    return lane && isOwnLane ? lane : formatNode(scenario, node);
  }

  const { from, to, kind, body } = late.sent;
  const diagram = readLaneDiagram(timeline, { scenario, module, judge, trace, view });
  const arrow = diagram.arrows.find(({ message }) => message && getMessageId(message) === id);
  const name = formatName(labels.getMessage(kind).noun, arrow?.token.text);
  const hasOtherSenders = messages.some(
    ({ sent }) => sent.kind === kind && sent.to === to && sent.from !== from,
  );
  const subject = hasOtherSenders ? `The ${name} from ${getName(from)}` : `The ${name}`;
  const delay = formatDuration(move.delayUs);
  if (late.fate !== 'delivered')
    return `${subject} was delayed by ${delay}, and didn’t reach ${getName(to)}.`;

  const arrival = `${subject} reached ${getName(to)} ${delay} late`;
  const overtakers = listOvertakers(messages, late);
  if (overtakers.some((sent) => canonicalJson(sent.body) === canonicalJson(body)))
    return `${arrival}, but a repeat of it came first.`;
  const repliers = listEarlierRepliers(diagram, arrow);
  if (repliers.length > 0) return `${arrival}, after ${formatList(repliers.map(getName))} had answered.`;
  return overtakers.length > 0 ? `${arrival}, and a later one overtook it.` : `${arrival}.`;
}
