/** Drags arrows in every Live puzzle, and checks the first sentence of the result against the raw trace. */

import { groups } from 'd3-array';
import { assert, expect, test } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { getLabels } from '#/engine/presentation/labels';
import type { Entry, EntryOf, MessageName } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzles } from './course-puzzles.fixture';
import { getStartUs } from './fault-spans';
import { getLiveResult, judgeTry, readTryDiagram } from './live';
import { getLiveMoveId, getMessageId, type LiveMove, type MessageFault } from './live-moves';

type LateMove = MessageFault & { readonly type: 'late' };

interface Subject {
  readonly name: string;
  readonly system: LivePuzzle;
  readonly module: ProtocolModule;
}

const ARRIVAL =
  /^The (?<subject>.+) reached (?<receiver>.+?) (?<delay>[\d.]+ (?:ms|s|min)) late(?<rest>.*)\.$/;
const LOSS = /^The (?<subject>.+) was delayed by (?<delay>.+), and didn’t reach (?<receiver>.+)\.$/;

const subjects: Subject[] = (await loadCoursePuzzles()).flatMap(({ puzzle, module }) =>
  module && puzzle.kind === 'live' ? { name: puzzle.id, system: puzzle, module } : [],
);

/** Drags the first arrow of each kind on each link a little, to the end, and to a receiver that crashes before that. */
function listDrags({ system, module }: Subject): (readonly [LateMove, ...LiveMove[]])[] {
  const untilUs = system.timeline?.untilUs ?? 0;
  const arrows = (readTryDiagram(system, module, [])?.arrows ?? []).flatMap(({ message, fate, from, to }) =>
    message && fate === 'delivered' && from >= getStartUs(system.scenario) && to < untilUs
      ? { message, to }
      : [],
  );
  return groups(arrows, ({ message }) => getMessageId({ ...message, nth: 0 })).flatMap(([, [arrow]]) => {
    assert(arrow);
    const { message, to } = arrow;
    const drag = (share: number): LateMove => ({
      type: 'late',
      message,
      delayUs: 1000 * Math.ceil((share * (untilUs - to)) / 1000),
    });
    return [
      [drag(0.2)],
      [drag(1)],
      [drag(1), { type: 'crash', node: message.to, span: { fromUs: to, toUs: null } }],
    ];
  });
}

const isOnSameLink = (a: Omit<MessageName, 'copy'>, b: Omit<MessageName, 'copy'>) =>
  a.from === b.from && a.to === b.to && a.kind === b.kind;

/** Returns the form of the sentence, once it has passed its checks. */
function checkSentence({ system, module }: Subject, move: LateMove, trace: readonly Entry[], text: string) {
  const { scenario, timeline } = system;
  const { message } = move;
  const listNames = (id: string) => [
    timeline?.lanes[id],
    scenario.nodes.find((node) => node.id === id)?.label ?? id,
  ];
  const deliveries = trace.filter((entry): entry is EntryOf<'delivered'> => entry.type === 'delivered');
  const arrival = deliveries.find((entry) => getMessageId(entry) === getMessageId(message));
  const { subject, receiver, delay, rest } = (arrival ? ARRIVAL : LOSS).exec(text)?.groups ?? {};
  expect(subject).toContain(getLabels(scenario, module).getMessage(message.kind).noun);
  expect(listNames(message.to)).toContain(receiver);
  expect(delay).toBe(formatDuration(move.delayUs));
  if (
    deliveries.some(
      ({ from, to, kind }) => kind === message.kind && to === message.to && from !== message.from,
    )
  )
    expect(listNames(message.from).some((name) => subject?.endsWith(` from ${name}`))).toBe(true);
  if (!arrival) return 'lost';

  const earlier = deliveries.filter(({ at }) => at < arrival.at);
  const overtakers = earlier.filter((entry) => isOnSameLink(entry, message) && entry.nth > message.nth);
  const hasRepeat = overtakers.some(({ body }) => JSON.stringify(body) === JSON.stringify(arrival.body));
  expect(rest === ', but a repeat of it came first').toBe(hasRepeat);
  if (hasRepeat) return 'repeated';
  const [, repliers] = /^, after (.+) had answered$/.exec(rest ?? '') ?? [];
  if (!repliers) {
    expect(rest).toBe(overtakers.length > 0 ? ', and a later one overtook it' : '');
    return rest ? 'overtaken' : 'only late';
  }

  // The round began with the late message, or with the request that it answers.
  const findSent = (name: Omit<MessageName, 'copy'>) =>
    trace.find((entry) => entry.type === 'sent' && getMessageId(entry) === getMessageId(name));
  const findRequest = (reply: Omit<MessageName, 'copy'>) => {
    const received = deliveries.find(({ event }) => event === findSent(reply)?.event);
    return received && findSent(received);
  };
  const { isReply } = getLabels(scenario, module).getMessage(message.kind);
  const start = isReply ? findRequest(message) : findSent(message);
  const replies = earlier.filter(
    (entry) => entry.to === start?.node && findRequest(entry)?.event === start.event,
  );
  for (const name of repliers.split(/, | and /))
    expect(replies.flatMap(({ from }) => listNames(from))).toContain(name);
  return 'answered by others';
}

test('a result first says what became of the dragged message', () => {
  const forms = new Set<string>();
  for (const subject of subjects)
    for (const moves of listDrags(subject)) {
      const judge = judgeTry(subject.system, subject.module, moves);
      const { reason, caseReason } = getLiveResult(subject.system, judge);
      const text = reason.slice(0, reason.length - caseReason.length).trim();
      try {
        forms.add(checkSentence(subject, moves[0], judge.run.trace, text));
      } catch (cause) {
        throw new Error(`In ${subject.name}, “${reason}” after ${moves.map(getLiveMoveId).join(', ')}`, {
          cause,
        });
      }
    }
  expect([...forms].sort()).toEqual(['answered by others', 'lost', 'only late', 'overtaken', 'repeated']);
});
