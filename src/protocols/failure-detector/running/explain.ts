/** Explains an order, and a verdict of the monitor. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { type Exchange, getVerdictStatus, type OrderRecord, type ServerRecord } from './records';

type LaneMark = Explanation['marks'][number];

const TRUTH_TEXTS = { running: 'running', paused: 'paused', crashed: 'down' } as const;
const TRUTH_TONES = { running: 'ok', paused: 'waiting', crashed: 'fault' } as const;

const formatMisses = (count: number) => formatCount(count, 'miss', 'misses');

/** Completes "The order …", "The last question …" or "The last answer …". */
function describeFate(server: string, fate: Exchange['fate']): string {
  return {
    lost: 'was lost on the way',
    cut: 'was lost, because the link was cut',
    down: `was lost, because ${server} had crashed`,
    paused: `had to wait, because ${server} was paused`,
    'under way': 'was still on its way at the timeout',
    arrived: 'arrived',
  }[fate];
}

const describeMiss = ({ id, miss }: ServerRecord): string =>
  miss
    ? ` The last ${miss.leg === 'answer' ? 'answer from' : 'question to'} ${id} ${describeFate(id, miss.fate)}.`
    : '';

const markTruth = ({ id, truth }: ServerRecord, at: Micros): LaneMark => ({
  node: id,
  at,
  label: TRUTH_TEXTS[truth],
  tone: TRUTH_TONES[truth],
});

export function explainVerdict(
  server: ServerRecord,
  servers: readonly ServerRecord[],
  at: Micros,
): Explanation {
  const { id, truth, sinceUs, misses, isCalledDead, question } = server;
  if (truth === 'running' && misses === 0)
    return {
      text: 'Both servers were running, and the monitor counted no misses.',
      entries: listEntries(servers.flatMap((other) => other.question?.messages ?? [])),
      marks: [{ node: 'monitor', at, label: 'both alive', tone: 'ok' }],
    };
  const status = getVerdictStatus(server);
  const verdict = isCalledDead ? 'listed it as dead' : 'didn’t list it as dead';
  const label = isCalledDead ? `“${id} is dead”` : `${id}: ${formatMisses(misses)}`;
  const hasRestarted = status === 'unsynced' && truth !== 'crashed';
  const duration = truth === 'crashed' ? ` for ${formatDuration(at - sinceUs)}` : '';
  const fact = hasRestarted
    ? 'had restarted'
    : `${duration ? 'had been' : 'was'} ${TRUTH_TEXTS[truth]}${duration}`;
  return {
    text: `The monitor counted ${formatMisses(misses)} for ${id}, and ${verdict}. In fact, ${id} ${fact}.${describeMiss(server)}`,
    entries: listEntries(question?.messages ?? []),
    marks: [
      {
        node: 'monitor',
        at,
        label,
        tone: ({ right: 'plain', unsynced: 'waiting', wrong: 'harm' } as const)[status],
      },
      markTruth(server, at),
    ],
  };
}

function explainRejection({ servers, startUs }: OrderRecord): Explanation {
  const counts = servers.map(({ id, misses }) => `${formatMisses(misses)} for ${id}`).join(' and ');
  const truths = servers.every(({ truth }) => truth === 'running')
    ? 'both were running'
    : servers.map(({ id, truth }) => `${id} was ${TRUTH_TEXTS[truth]}`).join(' and ');
  const areLate = servers.every(({ miss }) => miss?.fate === 'under way');
  const cause = areLate ? ' Their last answers were still on their way at the timeout.' : '';
  return {
    text: `The monitor counted ${counts}, so it rejected this order. In fact, ${truths}.${cause}`,
    entries: listEntries(servers.flatMap(({ miss }) => miss?.messages ?? [])),
    marks: [{ node: 'monitor', at: startUs, label: 'rejects order', tone: 'failed' }],
  };
}

function describeRouting({ servers, turn, comeback, isStuck }: OrderRecord, server: string): string {
  const getMisses = (name: string) => formatMisses(servers.find(({ id }) => id === name)?.misses ?? 0);
  if (isStuck && comeback)
    return `One answer had just erased ${server}’s ${formatMisses(comeback.misses)}, so ${server} got orders again.`;
  return server === turn || isStuck
    ? `The monitor counted ${getMisses(server)} for ${server}, and sent it this order.`
    : `It was ${turn}’s turn, but the monitor counted ${getMisses(turn)} for ${turn}.`;
}

export function explainOrder(order: OrderRecord): Explanation {
  const { exchange, startUs, comeback, pausedUs, isStuck, taken } = order;
  if (!exchange) return explainRejection(order);
  const { server, fate, messages } = exchange;
  const sentences = [describeRouting(order, server)];
  const marks: LaneMark[] = [];
  if (pausedUs !== null) {
    const isLost = fate === 'down';
    sentences.push(
      `The order ${describeFate(server, 'paused')}.`,
      ...(isLost ? ['Then a crash erased it.'] : []),
    );
    marks.push({ node: server, at: Math.max(pausedUs, startUs), label: 'paused', tone: 'waiting' });
  } else if (!taken) sentences.push(`The order ${describeFate(server, fate)}.`);
  if (taken) {
    const { atUs: at, isCalledDead } = taken;
    const verdict = isCalledDead ? `, while the monitor called ${server} dead` : '';
    sentences.push(`Server ${server} took the order after ${formatDuration(at - startUs)}${verdict}.`);
    marks.push({ node: server, at, label: 'takes order', tone: isStuck ? 'waiting' : 'ok' });
    if (isCalledDead) marks.push({ node: 'monitor', at, label: 'still says “dead”', tone: 'failed' });
  }
  const flap = isStuck ? comeback : null;
  if (flap) marks.push({ node: 'monitor', at: flap.atUs, label: `uses ${server} again`, tone: 'ok' });
  const entries = listEntries([...(flap?.question.messages ?? []), ...messages]);
  return { text: sentences.join(' '), entries, marks };
}
