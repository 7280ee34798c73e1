/** Rebuilds what a running shop says from its raw trace, by searching it. It shares no code with the judge. */

import { expect } from 'vitest';
import { type Claim, type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, EntryOf } from '#/engine/sim';
import { formatDuration } from '#/engine/text';

const SERVERS = ['A', 'B'];
const TIMEOUT_US = 400_000;
const FATES: Readonly<Record<string, string>> = {
  'was lost on the way': 'lost',
  'was lost, because the link was cut': 'cut',
  'was lost, because \\w had crashed': 'receiver down',
  'had to wait, because \\w was paused': 'waiting',
  'was still on its way at the timeout': 'under way',
};

export function readShop(trace: readonly Entry[], limits: { limit: number; readinessLimit: number }) {
  const messages = traceMessages(trace);
  const listMessages = (kind: string, server: string) =>
    messages.filter(({ sent }) => sent.kind === kind && [sent.from, sent.to].includes(server as never));
  const servers = new Map(
    SERVERS.map((id) => [
      id,
      {
        questions: listMessages('question', id),
        answers: listMessages('answer', id),
        lifecycle: trace.filter(
          ({ node, type }) => node === id && (type === 'crashed' || type === 'timer set'),
        ),
      },
    ]),
  );
  const get = (id: string) => servers.get(id) ?? expect.unreachable();
  const toTruth = (entry: Entry | undefined) => (entry?.type === 'timer set' ? entry.name : 'down');
  const getTruth = (id: string, { id: index }: Entry) =>
    toTruth(get(id).lifecycle.findLast((e) => e.id <= index));
  const findCrash = (id: string, { id: index }: Entry) =>
    get(id).lifecycle.findLast((e) => e.type === 'crashed' && e.id <= index);
  const findAnswer = (id: string, { sent }: TracedMessage) =>
    get(id).answers.find((answer) => answer.sent.body === sent.body);

  /** Each question whose answer came before the next question resets the count. Each timeout before that adds one. */
  function listCounts(id: string) {
    let misses = 0;
    return get(id).questions.flatMap((question) => {
      const { end, fate } = findAnswer(id, question) ?? {};
      const heard = fate === 'delivered' && end && end.at < question.sent.at + 500_000 ? end : null;
      const timeoutUs = question.sent.at + TIMEOUT_US;
      const counts = heard && heard.at < timeoutUs ? [] : [{ at: timeoutUs, misses: ++misses, erased: 0 }];
      if (!heard) return counts;
      counts.push({ at: heard.at, misses: 0, erased: misses });
      misses = 0;
      return counts;
    });
  }
  const counts = new Map(SERVERS.map((id) => [id, listCounts(id)]));
  const listPast = (id: string, atUs: number) => (counts.get(id) ?? []).filter(({ at }) => at <= atUs);
  const getMisses = (id: string, atUs: number) => listPast(id, atUs).at(-1)?.misses ?? 0;
  const isCalledDead = (id: string, atUs: number) => getMisses(id, atUs) >= limits.limit;

  /** Returns the entry at which a server turned to a delivered message, or crashed first. */
  function findTurn({ sent, end, fate }: TracedMessage): Entry | undefined {
    if (!end || fate !== 'delivered') return undefined;
    if (getTruth(sent.to, end) !== 'paused') return end;
    return get(sent.to).lifecycle.find((e) => e.id > end.id && toTruth(e) !== 'paused');
  }

  function getLastFate(id: string, now: Entry): string {
    const question = get(id).questions.findLast(({ sent }) => sent.id < now.id) ?? expect.unreachable();
    const answer = findAnswer(id, question);
    if (answer && answer.sent.id < now.id)
      return `answer ${answer.end && answer.end.id < now.id ? answer.fate : 'under way'}`;
    if (question.fate !== 'delivered') return `question ${question.fate}`;
    const turn = findTurn(question);
    return `question ${turn?.type === 'crashed' && turn.id < now.id ? 'receiver down' : 'waiting'}`;
  }

  function getVerdictStatus(id: string, now: Entry): string {
    const isDown = getTruth(id, now) === 'down';
    if (!isCalledDead(id, now.at)) return isDown ? 'unsynced' : 'right';
    if (isDown) return 'right';
    const declared = listPast(id, now.at).findLast(({ misses }) => misses === limits.limit)?.at ?? 0;
    const wasDown = get(id).lifecycle.some(
      (e, i, all) => e.type === 'crashed' && e.id < now.id && (all[i + 1]?.at ?? Infinity) >= declared,
    );
    return wasDown ? 'unsynced' : 'wrong';
  }

  function readOrder(now: EntryOf<'invoked'>) {
    const order = messages.find(({ sent }) => sent.kind === 'order' && sent.body === now.value);
    const server: string = order?.sent.to ?? '';
    const turn = order && findTurn(order);
    const takenUs = turn && turn.type !== 'crashed' ? turn.at : Infinity;
    const hasWaited = order?.fate === 'delivered' && turn !== order.end;
    const comeback = listPast(server, now.at).findLast(
      ({ at, erased }) => erased >= limits.readinessLimit && at >= now.at - 3_000_000,
    );
    const isStuck = takenUs > now.at + TIMEOUT_US;
    const isTakenDead = takenUs < Infinity && isCalledDead(server, takenUs);
    const status = order ? (['right', 'unknown'] as const)[Number(isStuck)] : 'error';
    const tags = Object.entries({
      'taken-late': isStuck && takenUs < Infinity,
      'taken-while-dead': isTakenDead,
    }).flatMap(([tag, applies]) => (applies ? tag : []));
    const isStopped = (id: string) => getMisses(id, now.at) >= limits.readinessLimit;
    expect(order ? !isStopped(server) : SERVERS.every(isStopped)).toBe(true);
    const claims: Claim[] = [
      [/, and sent it this order/, () => expect(order).toBeDefined()],
      [/, so it rejected this order/, () => expect(order).toBeUndefined()],
      [
        /It was (\w)’s turn, but/,
        (id) =>
          expect([id, id === server, isStopped(id)]).toEqual([SERVERS[Number(now.value) % 2], false, true]),
      ],
      [
        /One answer had just erased (\w)’s (\d+) misses, so \1 got orders again/,
        (id, count) => expect([id, Number(count)]).toEqual([server, comeback?.erased]),
      ],
      ...Object.entries(FATES)
        .slice(0, -1)
        .map(
          ([text, fate]): Claim => [
            new RegExp(`The order ${text}`),
            () => expect(hasWaited ? 'waiting' : order?.fate).toBe(fate),
          ],
        ),
      [/Then a crash erased it/, () => expect(turn?.type).toBe('crashed')],
      [
        /Server (\w) took the order after ([\d.]+ m?s)/,
        (id, wait) => expect([id, wait]).toEqual([server, formatDuration(takenUs - now.at)]),
      ],
      [/while the monitor called (\w) dead/, (id) => expect([id, isTakenDead]).toEqual([server, true])],
    ];
    return { status, tags, claims };
  }

  function listServerClaims(now: Entry, subject: string): Claim[] {
    const checkMisses = (count: string, id: string) => expect(Number(count)).toBe(getMisses(id, now.at));
    const truths = SERVERS.map((id) => getTruth(id, now));
    return [
      [
        /Both servers were running, and the monitor counted no misses/,
        () =>
          expect([...truths, ...SERVERS.map((id) => getMisses(id, now.at))]).toEqual([
            'running',
            'running',
            0,
            0,
          ]),
      ],
      [/[Tt]he monitor counted (\d+) miss(?:es)? for (\w)/, checkMisses],
      [/and (\d+) misses for (\w)/, checkMisses],
      [
        /and (listed|didn’t list) it as dead/,
        (verb) => expect(verb === 'listed').toBe(isCalledDead(subject, now.at)),
      ],
      [/In fact, both were running/, () => expect(truths).toEqual(['running', 'running'])],
      [/In fact, A was (\w+) and B was (\w+)/, (...said) => expect(said).toEqual(truths)],
      [/In fact, (\w) was (\w+)/, (id, truth) => expect([id, truth]).toEqual([subject, getTruth(id, now)])],
      [
        /In fact, (\w) had been down for ([\d.]+ m?s)/,
        (id, time) =>
          expect([getTruth(id, now), time]).toEqual([
            'down',
            formatDuration(now.at - (findCrash(id, now)?.at ?? 0)),
          ]),
      ],
      [
        /In fact, (\w) had restarted/,
        (id) => expect(findCrash(id, now) && getTruth(id, now)).toMatch(/running|paused/),
      ],
      ...Object.entries(FATES).map(
        ([text, fate]): Claim => [
          new RegExp(`The last (answer|question) (?:from|to) (\\w) ${text}`),
          (leg, id) => expect(getLastFate(id, now)).toBe(`${leg} ${fate}`),
        ],
      ),
      [
        /Their last answers were still on their way at the timeout/,
        () =>
          expect(SERVERS.map((id) => getLastFate(id, now))).toEqual(['answer under way', 'answer under way']),
      ],
    ];
  }

  const invokes = new Map(trace.flatMap((e) => (e.type === 'invoked' ? [[e.op, e] as const] : [])));
  return {
    /** @param node The outcome's: the monitor for an order, and a server for the verdicts. */
    readOutcome(id: string, node: string) {
      const now = invokes.get(id.replace('verdicts at ', '')) ?? expect.unreachable();
      const claims = listServerClaims(now, node);
      if (node === 'monitor') {
        const order = readOrder(now);
        return { ...order, claims: [...claims, ...order.claims] };
      }
      const statuses = SERVERS.map((server) => getVerdictStatus(server, now));
      return {
        status: ['wrong', 'unsynced', 'right'].find((other) => statuses.includes(other)),
        tags: SERVERS.some((server) => getTruth(server, now) === 'down' && isCalledDead(server, now.at))
          ? ['crash-reported']
          : [],
        claims,
      };
    },
    /** The time from the last crash to the last entry in which a server was down, but not called dead. */
    sumUnreportedUs: () =>
      trace.reduce((total, entry, i) => {
        const sum = entry.type === 'crashed' ? 0 : total;
        const us = (trace[i + 1]?.at ?? entry.at) - entry.at;
        const isUnreported = (id: string) => getTruth(id, entry) === 'down' && !isCalledDead(id, entry.at);
        return us > 0 && SERVERS.some(isUnreported) ? sum + us : sum;
      }, 0),
  };
}
