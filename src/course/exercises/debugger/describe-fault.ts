/** The sentences for faults and repairs. */

import type { Command, LinkRef, LinkRules } from '#/engine/sim';
import { capitalize, formatDuration, formatList, formatPercent } from '#/engine/text';
import { HEALTHY_LATENCY } from '../exercise-run';
import { REPLY_SUFFIX } from '../sandbox/effects';
import type { DebugMessage, DebugStep } from './debug-trace';

export type GetName = (node: string) => string;
type Description = Pick<DebugStep, 'type' | 'text' | 'label'>;

/** Returns `“vote”`, or `the reply to “vote”`. */
export const formatKind = (kind: string): string =>
  kind.endsWith(REPLY_SUFFIX) ? `the reply to “${kind.slice(0, -REPLY_SUFFIX.length)}”` : `“${kind}”`;

export const formatMessage = (
  { from, to, kind }: Pick<DebugMessage, 'from' | 'to' | 'kind'>,
  getName: GetName,
): string => `${capitalize(formatKind(kind))} from ${getName(from)} to ${getName(to)}`;

function formatLinks(links: readonly LinkRef[], getName: GetName) {
  const indexOf = (from: string, to: string) =>
    links.findIndex((link) => link.from === from && link.to === to);
  const pairs = links.flatMap(({ from, to }, i) => {
    const reverse = indexOf(to, from);
    if (indexOf(from, to) < i || (reverse >= 0 && reverse < i)) return [];
    return { from: getName(from), to: getName(to), isBothWays: reverse >= 0 };
  });
  const [first] = pairs;
  if (first && pairs.length === 1) {
    const { from, to, isBothWays } = first;
    return {
      noun: isBothWays ? `the link between ${from} and ${to}` : `the link from ${from} to ${to}`,
      verb: 'is',
    };
  }
  const names = pairs.map(({ from, to, isBothWays }) => `${from}${isBothWays ? '–' : '→'}${to}`);
  return { noun: `the links ${formatList(names)}`, verb: 'are' };
}

/** Returns predicates of "messages". */
function listRuleChanges({
  delayUs,
  loss,
  duplicate,
  reorder,
  latency,
  fifo,
  bandwidth,
}: Partial<LinkRules>) {
  const change = (isFault: boolean, fault: string, repair: string) => ({
    isFault,
    text: isFault ? fault : repair,
  });
  const byChance = (chance: number | undefined, participle: string) =>
    chance !== undefined &&
    change(
      chance > 0,
      `are ${participle} ${formatPercent(chance)} of the time`,
      `are no longer ${participle}`,
    );
  return [
    delayUs !== undefined &&
      change(delayUs > 0, `are delayed by ${formatDuration(delayUs)}`, 'are no longer delayed'),
    byChance(loss, 'lost'),
    byChance(duplicate, 'duplicated'),
    byChance(reorder, 'reordered'),
    latency !== undefined &&
      change(
        Object.entries(HEALTHY_LATENCY).some(
          ([key, value]) => (latency as Record<string, unknown>)[key] !== value,
        ),
        latency.profile === 'uniform'
          ? `take ${formatDuration(latency.minUs)} to ${formatDuration(latency.maxUs)}`
          : 'have an unusual latency',
        'have their usual latency',
      ),
    fifo !== undefined && change(!fifo, 'may overtake each other', 'stay in order'),
    bandwidth !== undefined && change(bandwidth !== null, 'have limited bandwidth', 'have full bandwidth'),
  ].filter((item) => item !== false);
}

/** Returns null for a command that shows in another step, such as a crash or a loss, or that changes nothing. */
export function describeFault(command: Command, getName: GetName): Description | null {
  const fault = (label: string, text: string): Description => ({ type: 'fault', label, text });
  const repair = (label: string, text: string): Description => ({ type: 'repair', label, text });
  switch (command.verb) {
    case 'hold':
      return fault('held', `${formatMessage(command.message, getName)} is held`);
    case 'release':
      return repair('released', `${formatMessage(command.message, getName)} is released`);
    case 'duplicate':
      return fault('duplicated', `${formatMessage(command.message, getName)} is duplicated`);
    case 'delay':
      return fault(
        'delayed',
        `${formatMessage(command.message, getName)} is delayed by ${formatDuration(command.byUs)}`,
      );
    case 'cut':
    case 'heal': {
      const { noun, verb } = formatLinks(command.links, getName);
      const subject = `${capitalize(noun)} ${verb}`;
      return command.verb === 'cut'
        ? fault('link cut', `${subject} cut`)
        : repair('link repaired', `${subject} repaired`);
    }
    case 'rule': {
      const changes = listRuleChanges(command.rules);
      const faults = changes.filter(({ isFault }) => isFault);
      const subject = `Messages on ${formatLinks(command.links, getName).noun}`;
      if (faults.length > 0)
        return fault('unstable link', `${subject} ${formatList(faults.map(({ text }) => text))}`);
      return repair(
        'link repaired',
        `${subject} ${changes.length === 1 ? changes[0]?.text : 'travel normally again'}`,
      );
    }
    case 'pause':
      return fault('paused', `${getName(command.node)} pauses`);
    case 'resume':
      return repair('resumes', `${getName(command.node)} resumes`);
    case 'slow':
      return command.factor > 1
        ? fault('slowed', `${getName(command.node)} becomes ${command.factor}× slower`)
        : repair('full speed', `${getName(command.node)} runs at full speed again`);
    case 'clock': {
      const { offsetUs, stepUs, slewUs, driftPpm } = command;
      const formatShift = (us: number) => `${formatDuration(Math.abs(us))} ${us < 0 ? 'back' : 'forward'}`;
      const formatError = (amount: string, sign: number) =>
        sign === 0 ? 'right' : `${amount} ${sign < 0 ? 'slow' : 'fast'}`;
      const changes = [
        offsetUs !== undefined && `is now ${formatError(formatDuration(Math.abs(offsetUs)), offsetUs)}`,
        stepUs !== undefined && `jumps ${formatShift(stepUs)}`,
        slewUs !== undefined && `gradually moves ${formatShift(slewUs)}`,
        driftPpm !== undefined && `runs ${formatError(`${Math.abs(driftPpm) / 10_000}%`, driftPpm)}`,
      ].filter((text) => text !== false);
      return fault('clock changed', `${getName(command.node)}’s clock ${formatList(changes)}`);
    }
    case 'drop':
    case 'crash':
    case 'disarm':
    case 'restart':
    case 'invoke':
    case 'set':
    case 'repair':
      return null;
  }
}
