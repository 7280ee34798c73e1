/** Find all events that are concurrent with one. A response is their ids in time order, such as "q,t", or "none". */

import { sum } from 'd3-array';
import { formatList } from '#/engine/text';
import { type ClockScript, countMessages, findChain, type StampedEvent, stampEvents } from './clock-script';
import type { Skill, SkillAnswer, SkillStep, Solution } from './skill-step';

export interface ConcurrentCase extends ClockScript {
  readonly kind: 'concurrent-events';
  /** The index of the event that the others are compared with. */
  readonly marked: number;
  /** If true, only the vector timestamps show what happened before what. */
  readonly hidesMessages: boolean;
}

export const CONCURRENCY_MISTAKES = {
  trustsNumbers: 'Did you take a smaller number for “happened before”?',
  ignoresMessages: 'Did you take every event on another line?',
  missesChain: 'Did you miss a chain of several messages?',
} as const;

/** Returns the marked event, and each other one with the chain that connects the two, if there is one. */
function relateEvents(concurrentCase: ConcurrentCase) {
  const events = stampEvents(concurrentCase);
  const marked = events[concurrentCase.marked] as StampedEvent;
  const others = events
    .filter((event) => event !== marked)
    .map((event) => ({
      chain: findChain(events, event, marked) ?? findChain(events, marked, event),
      ...event,
    }));
  return { marked, others };
}

type RelatedEvent = ReturnType<typeof relateEvents>['others'][number];

export const formatConcurrentResponse = (eventIds: readonly string[]): string => eventIds.join() || 'none';

const getIds = (events: readonly StampedEvent[]) => events.map(({ id }) => id);

function explainMiss(
  { clock, nodes, hidesMessages }: ConcurrentCase,
  marked: StampedEvent,
  event: RelatedEvent,
): string {
  if (event.chain) {
    const [first, last] = event.index < marked.index ? [event, marked] : [marked, event];
    const reason = hidesMessages
      ? `no counter in ${first.stamp} is larger than in ${last.stamp}`
      : `follow ${getIds(event.chain).join(' → ')}`;
    return `You chose ${event.id}, but ${first.id} happened before ${last.id}: ${reason}.`;
  }
  if (clock !== 'vector')
    return `You left out ${event.id}, but no path leads from it to ${marked.id}, or back.`;
  const findLead = (a: StampedEvent, b: StampedEvent) =>
    nodes.find((_, i) => (a.row[i] ?? 0) > (b.row[i] ?? 0))?.[0];
  return `You left out ${event.id}. It is ahead in ${findLead(event, marked)} and ${marked.id} is ahead in ${findLead(marked, event)}, so neither happened before the other.`;
}

function getStep(concurrentCase: ConcurrentCase, accepted: readonly string[]): SkillStep | null {
  if (accepted.length > 0) return null;
  const { marked, others } = relateEvents(concurrentCase);
  const grade = (isChosen: (event: RelatedEvent) => boolean, mistake?: string): SkillAnswer => {
    const ids = getIds(others.filter(isChosen));
    const answer = { id: formatConcurrentResponse(ids), text: formatList(ids) || 'no event' };
    const wrong =
      others.find((event) => isChosen(event) && event.chain) ??
      others.find((event) => !isChosen(event) && !event.chain);
    if (!wrong) return { ...answer, isCorrect: true, because: '' };
    const chain = concurrentCase.hidesMessages ? null : wrong.chain;
    const blamed = (chain ?? [wrong]).map(({ index }) => index);
    return {
      ...answer,
      isCorrect: false,
      mistake,
      because: explainMiss(concurrentCase, marked, wrong),
      blamed,
    };
  };
  const answers = [
    grade(({ chain }) => !chain),
    grade(({ row }) => sum(row) === sum(marked.row), CONCURRENCY_MISTAKES.trustsNumbers),
    grade(({ node }) => node !== marked.node, CONCURRENCY_MISTAKES.ignoresMessages),
    grade(({ chain }) => !chain || countMessages(chain) > 1, CONCURRENCY_MISTAKES.missesChain),
  ];
  return {
    text: `Choose every event that is concurrent with ${marked.id}.`,
    options: answers.filter(({ id }, i) => answers.findIndex((other) => other.id === id) === i),
    gradeOther(response) {
      const answer = grade(({ id }) => response.split(',').includes(id));
      return answer.id === response ? answer : null;
    },
  };
}

function getSolution(concurrentCase: ConcurrentCase): Solution {
  const { marked, others } = relateEvents(concurrentCase);
  const list = (test: (event: RelatedEvent) => unknown) =>
    formatList(getIds(others.filter(test))) || 'no event';
  const past = list(({ chain, index }) => chain && index < marked.index);
  const future = list(({ chain, index }) => chain && index > marked.index);
  const headline = `Concurrent with ${marked.id}: ${list(({ chain }) => !chain)}`;
  const reason = others.every(({ chain }) => chain)
    ? 'A path connects every other event'
    : 'No path connects them';
  const text = `${reason} with ${marked.id}. The shaded past of ${marked.id} holds ${past}, and its future holds ${future}.`;
  return { headline, proofs: [{ text }], key: [headline] };
}

export const concurrentEvents: Skill<ConcurrentCase> = { getStep, getSolution };
