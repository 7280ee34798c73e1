/** Says by how much a learner's fault has missed the message that matters. */

import { getLabels } from '#/engine/presentation/labels';
import { readMessages } from '#/engine/presentation/read-trace';
import { matchesPattern, type Pattern } from '#/engine/sim/trace/pattern';
import type { LiveSystem } from '../schema/live-system';
import type { ReasonCase } from '../schema/puzzle';
import { formatGap, getSpan, getStartUs } from './fault-spans';
import type { Judge } from './judge';
import { isLasting } from './live-moves';

/**
 * Returns a sentence such as "Your cut ended 20 ms before the update left."
 * @returns Null unless the message's link and its ends have exactly one fault, which came too early or too late.
 */
export function describeMiss(
  system: LiveSystem,
  { scenario, module, run, context: { moves } }: Judge,
  { on, name }: NonNullable<ReasonCase['missedMessage']>,
): string | null {
  const [first, ...repeats] = readMessages(getLabels(scenario, module), run.trace, run.view).filter(
    ({ sent }) => sent.at >= getStartUs(scenario) && matchesPattern(on as Pattern, sent),
  );
  if (!first?.end) return null;
  const { sent, end } = first;
  const ends = [sent.from, sent.to];
  const [fault, other] = moves
    .filter(isLasting)
    .filter((move) =>
      'a' in move
        ? ends.includes(move.a) && ends.includes(move.b)
        : 'node' in move && ends.includes(move.node),
    );
  if (!fault || other || fault.type === 'lose') return null;
  const { type } = fault;
  const { fromUs, toUs } = getSpan(system, moves, fault);
  const crashesReceiver = type === 'crash' && fault.node === sent.to;

  if (end.type === 'dropped') {
    const isCause = end.reason === type || (crashesReceiver && end.reason === 'receiver down');
    const repeat = repeats.find((message) => message.end?.type === 'delivered');
    if (!isCause || !repeat || toUs === null || repeat.sent.at < toUs) return null;
    return `Your ${type} stopped ${name}, but it was sent again ${formatGap(repeat.sent.at - toUs)} after the ${type} ended.`;
  }
  const departure = { at: sent.at, verb: 'left' };
  const arrival = { at: end.at, verb: 'arrived' };
  // A cut or a delay meets a message anywhere on its way, and a crash only at one end.
  const earliest = crashesReceiver ? arrival : departure;
  const latest = crashesReceiver || type !== 'crash' ? arrival : departure;
  if (toUs !== null && toUs <= earliest.at)
    return `Your ${type} ended ${formatGap(earliest.at - toUs)} before ${name} ${earliest.verb}.`;
  return fromUs >= latest.at
    ? `Your ${type} began ${formatGap(fromUs - latest.at)} after ${name} had ${latest.verb}.`
    : null;
}
