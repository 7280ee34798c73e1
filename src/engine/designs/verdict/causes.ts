/** The wording of the failures that lead to a problem. */

import { formatList } from '#/engine/text';
import { describeRun, formatOwner, getActor, listAffected, type RunEvent } from '../describe-run';
import { type FailureMove, isFailure, type Move } from '../moves';
import type { Program, Step } from '../program';
import type { FailureKind, User } from '../schema';
import { type FailureSite, getFailureSite } from '../search/state-space';
import { getFlow, getStep, type Message } from '../state';

const PREDICATES: Readonly<Record<FailureKind, string>> = {
  crash: 'crashes',
  'lost request': 'is unreachable',
  outage: 'is unreachable',
  'lost reply': 'loses a reply',
  late: 'is too slow',
  slow: 'is too slow',
  'early expiry': 'expires early',
  eviction: 'is evicted',
};

/** One kind of failure of one part or item, wherever it strikes: "Bank", "is unreachable". */
export interface Cause {
  readonly subject: string;
  readonly predicate: string;
}

/** Returns the part that fails. A network failure counts against the part that was called. */
export function getPart({ flows }: Program, { kind, place }: FailureSite): string | undefined {
  if (typeof place === 'string') return place;
  if ('store' in place) return place.store;
  const isOwn = kind === 'crash' || kind === 'slow' || place.kind === 'reply';
  return isOwn ? flows.find(({ name }) => name === place.flow)?.service : place.part;
}

/** Returns a key for the flow, item or service in which a failure strikes. */
export const getScope = ({ place }: FailureSite): string =>
  JSON.stringify(typeof place === 'object' && 'flow' in place ? [place.flow] : place);

function formatAction(step: Step): string {
  switch (step.kind) {
    case 'statement': {
      const { card, item } = step;
      if ('read' in card) return `reading ${item.name}`;
      if ('write' in card) return `saving ${item.name}`;
      return `${'delete' in card ? 'deleting' : 'changing'} ${item.name}`;
    }
    case 'call':
      return `calling “${step.card.call}”`;
    case 'commit':
      return 'committing';
    case 'publish':
      return 'publishing';
    case 'ack':
      return 'acknowledging';
    case 'reply':
      return 'replying';
  }
}

export function getCause(program: Program, site: FailureSite): Cause {
  const { place, kind } = site;
  const subject = typeof place === 'object' && 'store' in place ? place.name : getPart(program, site);
  return { subject: subject as string, predicate: PREDICATES[kind] };
}

/** Formats alternatives, with one clause for the parts that fail in the same ways. */
export function formatCauses(causes: readonly Cause[]): string {
  const subjectsByText = new Map<string, string[]>();
  for (const subject of new Set(causes.map((cause) => cause.subject))) {
    const predicates = [...new Set(Object.values(PREDICATES))].filter((predicate) =>
      causes.some((cause) => cause.subject === subject && cause.predicate === predicate),
    );
    const text = formatList(predicates, 'or');
    subjectsByText.set(text, [...(subjectsByText.get(text) ?? []), subject]);
  }
  return [...subjectsByText].map(([text, subjects]) => `${formatList(subjects, 'or')} ${text}`).join('; ');
}

/** Names the flow too, if another has a step like this. */
function formatStepAction({ steps }: Program, step: Step): string {
  const isAmbiguous = steps.some(
    (other) => other.flow !== step.flow && formatAction(other) === formatAction(step),
  );
  return formatAction(step) + (isAmbiguous ? ` in “${step.flow}”` : '');
}

const leavesTrace = ({ before, state, step }: RunEvent): boolean =>
  step?.kind === 'reply' ||
  state.rows !== before.rows ||
  state.effects !== before.effects ||
  state.messages !== before.messages;

/** A crash of several executions does its harm where it leaves work half done, so it is told at those steps. */
function formatServiceCrash(program: Program, events: readonly RunEvent[], crash: RunEvent): string {
  const stopped = listAffected(program, crash);
  const earlier = events.slice(0, events.indexOf(crash)).filter(leavesTrace);
  const started = stopped.filter(({ serial }) => earlier.some((event) => getActor(event)?.serial === serial));
  const named = started.length > 0 ? started : stopped;
  const moments = named.map((execution) => {
    const owner = named.length > 1 ? formatOwner(program, execution.user) : '';
    return `before ${formatStepAction(program, getStep(program, execution))}${owner}`;
  });
  const others = stopped
    .filter((execution) => !named.includes(execution))
    .map((execution) => `“${getFlow(program, execution).name}”${formatOwner(program, execution.user)}`);
  const rest = others.length > 0 ? ` (which also stops ${formatList([...new Set(others)])})` : '';
  return `crashes ${formatList([...new Set(moments)])}${rest}`;
}

/** Formats a failure with its moment: "Shop crashes before saving order". */
function formatFailure(program: Program, events: readonly RunEvent[], event: RunEvent): string {
  const site = getFailureSite(program, event.before, event.move as FailureMove);
  const { place, kind } = site;
  const { subject, predicate } = getCause(program, site);
  if (typeof place === 'string') return `${subject} ${formatServiceCrash(program, events, event)}`;
  if ('store' in place) return `${subject} ${predicate}`;
  const action = formatStepAction(program, place);
  if (kind === 'crash') return `${subject} crashes before ${action}`;
  if (kind === 'slow') return `${subject} stalls before ${action}`;
  if (place.kind === 'reply') return 'the reply to the user is lost';
  if (kind === 'lost reply')
    return `${action} ${event.outcome === 'refused' ? 'is refused, and' : 'works, but'} the reply from ${subject} is lost`;
  if (kind === 'late') return `${action} times out, but ${subject} does it later`;
  return `${subject} is unreachable when ${action}`;
}

/** Formats each failure of a run with what follows it: "Shop crashes before replying, and Ann retries". */
export function formatFailures(program: Program, moves: readonly Move[]): string[] {
  const { events } = describeRun(program, moves);
  const failed = events.filter(({ failure }) => failure).flatMap((event) => listAffected(program, event));
  const reactions = events.map(({ move, before }) => {
    if (move.kind === 'deliver') {
      const { id, queue } = before.messages[move.message] as Message;
      return failed.some(({ messageId }) => messageId === id) ? `${queue} delivers the message again` : [];
    }
    if (!('user' in move) || before.users[move.user]?.phase !== 'unsure') return [];
    const { name, retries } = program.users[move.user] as User;
    if (move.kind === 'give up') return `${name} gives up`;
    return `${name} retries${retries === 'new key' ? ' with a new key' : ''}`;
  });
  const starts = events.flatMap(({ move }, index) => (isFailure(move) ? index : []));
  return starts.map((start, i) => {
    const reaction = [...new Set(reactions.slice(start, starts[i + 1]).flat())].join(', and later ');
    return formatFailure(program, events, events[start] as RunEvent) + (reaction && `, and ${reaction}`);
  });
}

/** Lists the failures of a run, in order. */
export const listFailureSites = (program: Program, moves: readonly Move[]): FailureSite[] =>
  describeRun(program, moves).events.flatMap(({ move, before }) =>
    isFailure(move) ? getFailureSite(program, before, move) : [],
  );
