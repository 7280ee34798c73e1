/**
 * Formats trace entries as sentences, for the log and screen readers. A sentence describes
 * only its own entry, never its consequences.
 */

import { formatCommand, getCommandNames } from '#/engine/presentation/format-command';
import type { FormatContext } from '#/engine/presentation/labels';
import { formatNode } from '#/engine/presentation/labels';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import {
  type Command,
  describeCommand,
  type Entry,
  type EntryOf,
  type Observation,
  type Outcome,
} from '#/engine/sim';
import { capitalize, formatOrdinal, formatTime } from '#/engine/text';
import {
  formatCall,
  formatKind,
  formatMessage,
  formatMessageRoute,
  formatSkew,
  summarizeValue,
  toPossessive,
} from './format-names';

/** Formats progress along a link, from 0 to 1, such as "halfway" or "close to payment". */
function formatLinkPosition(scenario: Scenario, progress: number, to: string): string {
  if (progress <= 0.02) return 'as it leaves';
  if (progress < 0.35) return 'soon after it leaves';
  if (progress <= 0.65) return 'halfway';
  return progress < 0.98 ? `close to ${formatNode(scenario, to)}` : `at ${formatNode(scenario, to)}`;
}

function formatDrop(entry: EntryOf<'dropped'>, context: FormatContext): string {
  const { scenario } = context;
  const route = formatMessageRoute(context, entry);
  const position = formatLinkPosition(scenario, entry.progress, entry.to);
  switch (entry.reason) {
    case 'lost':
      return `${route} is lost ${position}`;
    case 'cut':
      return `${route} is lost ${position}, because the link is cut`;
    case 'queue full':
      return `${route} is dropped, because the queue of the link is full`;
    case 'receiver down':
      return `${route} arrives, but ${formatNode(scenario, entry.to)} is down and it is lost`;
    case 'dropped manually':
      return `${route} is dropped manually ${position}`;
  }
}

/** Formats what the client observed. */
function formatObservation(observation: Observation): string {
  switch (observation.as) {
    case 'value':
      if (observation.value === true || observation.value === null || observation.value === undefined)
        return 'done';
      return observation.value === false ? 'refused' : `the reply is ${summarizeValue(observation.value)}`;
    case 'error':
      return `an error${observation.value === undefined ? '' : ` (${summarizeValue(observation.value)})`}`;
    case 'timeout':
      return 'no reply in time';
    case 'crash':
      return 'the client crashed';
  }
}

/** Formats what is known about an operation, which may differ from what the client observed. */
export function formatOutcome(outcome: Outcome): string {
  if (outcome === 'ok') return 'succeeded';
  return outcome === 'failed' ? 'failed' : 'outcome unknown';
}

/** Formats a completion such as "Bob’s withdrawal of 60: outcome unknown (no reply in time)". */
function formatCompletion(entry: EntryOf<'completed' | 'late'>, context: FormatContext): string {
  const { request, node, outcome, observation } = entry;
  const call = request
    ? formatCall(context, { node, ...request })
    : `a call of ${formatNode(context.scenario, node ?? '')}`;
  return `${call}: ${outcome === 'ok' ? formatObservation(observation) : `${formatOutcome(outcome)} (${formatObservation(observation)})`}`;
}

function formatCrashTiming(entry: EntryOf<'crashed'>): string {
  if (entry.afterEffect === null) return '';
  if (entry.afterEffect === 0) return ' before its first effect';
  return ` after its ${formatOrdinal(entry.afterEffect)} effect`;
}

function formatCrash(entry: EntryOf<'crashed'>, nodeName: string): string {
  const timing = formatCrashTiming(entry);
  return `${nodeName} crashes${timing}${entry.disk === 'lost' ? ', and its disk is lost' : ''}`;
}

function formatCommandEntry({ command, rejection }: EntryOf<'command'>, context: FormatContext): string {
  if (rejection !== null) {
    return `the command to ${formatCommand(command, context)} has no effect: ${rejection.replace(/\.$/, '')}`;
  }
  return describeCommand(command, getCommandNames(context)).effect;
}

/** Returns the sentence without its capital and full stop, so that it can follow "At 84 ms". */
export function formatEntryClause(entry: Entry, context: FormatContext): string {
  const { scenario, labels } = context;
  const nodeName = entry.node === null ? '' : formatNode(scenario, entry.node);
  switch (entry.type) {
    case 'started':
      return `${nodeName} starts as ${entry.role}`;
    case 'sent':
      return `${nodeName} sends ${formatMessage(context, entry)} to ${formatNode(scenario, entry.to)}`;
    case 'delivered':
      return `${nodeName} receives ${formatMessage(context, entry)} from ${formatNode(scenario, entry.from)}`;
    case 'dropped':
      return formatDrop(entry, context);
    case 'duplicated':
      return `a copy of ${formatMessage(context, { ...entry, copy: entry.sourceCopy })} is sent: copy ${entry.copy + 1}`;
    case 'held':
      return `${formatMessageRoute(context, entry)} is held on its link`;
    case 'released':
      return `${formatMessageRoute(context, entry)} is released`;
    case 'delayed':
      return `${formatMessageRoute(context, entry)} is delayed by ${formatTime(entry.byUs)}`;
    case 'timer set':
      return `${toPossessive(nodeName)} ${labels.getTimer(entry.name).noun} starts: ${formatTime(entry.delayUs)}`;
    case 'timer fired':
      return `${toPossessive(nodeName)} ${labels.getTimer(entry.name).noun} ${labels.getTimer(entry.name).firedVerb}`;
    case 'timer cancelled':
      return `${toPossessive(nodeName)} ${labels.getTimer(entry.name).noun} is cancelled`;
    case 'persisted':
      return `${nodeName} ${labels.formatWrite(entry)}`;
    case 'crashed':
      return formatCrash(entry, nodeName);
    case 'restarted':
      return `${nodeName} restarts`;
    case 'paused':
      return `${nodeName} pauses`;
    case 'resumed':
      return `${nodeName} goes on`;
    case 'slowed':
      return entry.factor === 1
        ? `${nodeName} runs at full speed again`
        : `${nodeName} runs ${entry.factor} times slower`;
    case 'clock changed':
      if (entry.slewUs !== undefined) {
        return `the clock of ${nodeName} begins to slew by ${formatSkew(entry.slewUs)}, at ${entry.slewPpm ?? 0} parts per million`;
      }
      if (entry.jumpUs !== 0) return `the clock of ${nodeName} jumps by ${formatSkew(entry.jumpUs)}`;
      return entry.driftPpm === 0
        ? `the clock of ${nodeName} runs at the right speed`
        : `the clock of ${nodeName} now drifts by ${entry.driftPpm} parts per million`;
    case 'command':
      return formatCommandEntry(entry, context);
    case 'invoked':
      return `${formatCall(context, entry)} starts`;
    case 'completed':
      return formatCompletion(entry, context);
    case 'late':
      return `a reply to an earlier call of ${nodeName} arrives too late: ${formatObservation(entry.observation)}`;
    case 'queued':
      if (entry.itemType === 'call') return `${nodeName} is busy or down, and a call waits`;
      if (entry.itemType === 'timer')
        return `${nodeName} is paused, and its ${labels.getTimer(entry.name).noun} waits`;
      return `${nodeName} is not ready, and a message waits: ${formatKind(context, entry.name)}`;
    case 'chose':
      return `${nodeName} makes a random choice`;
    case 'note':
      return entry.text.replace(/\.$/, '');
  }
}

/** Matches a clause that starts with a common word, which is capitalized, rather than with a name. */
const COMMON_FIRST_WORD = /^(?:the|a|an|by|call|chance|\d+) /;

/** Returns a sentence such as "payment receives charge request 1 from browser." */
export function formatEntry(entry: Entry, context: FormatContext): string {
  const clause = formatEntryClause(entry, context);
  const shouldCapitalize = COMMON_FIRST_WORD.test(clause) || 'kind' in entry;
  return addFullStop(
    shouldCapitalize && !startsWithId(clause, context.scenario) ? capitalize(clause) : clause,
  );
}

/** A node id keeps its case, even at the start of a sentence. */
const startsWithId = (clause: string, scenario: Scenario): boolean =>
  scenario.nodes.some((n) => n.label === undefined && clause.startsWith(`${n.id} `));

/** Adds a full stop, unless the text ends with an ellipsis. */
function addFullStop(clause: string): string {
  return clause.endsWith('…') ? clause : `${clause}.`;
}

/** Commands whose effect has an entry of its own, which describes it better. */
const HAS_EFFECT_ENTRY: Readonly<Record<Command['verb'], boolean>> = {
  drop: true,
  hold: true,
  release: true,
  duplicate: true,
  delay: true,
  cut: false,
  heal: false,
  rule: false,
  crash: false,
  disarm: false,
  restart: true,
  pause: true,
  resume: true,
  slow: true,
  clock: true,
  set: false,
  repair: false,
  invoke: true,
};

const MINOR_ENTRY_TYPES = new Set<Entry['type']>(['started', 'timer set', 'timer cancelled', 'chose']);

/** Returns true if the log shows an entry by default. */
export function isNotable(entry: Entry): boolean {
  if (entry.type === 'command') {
    if (entry.rejection !== null) return true;
    const { command } = entry;
    return (
      !HAS_EFFECT_ENTRY[command.verb] && !(command.verb === 'crash' && command.afterEffect === undefined)
    );
  }
  return !MINOR_ENTRY_TYPES.has(entry.type);
}
