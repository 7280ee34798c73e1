import { sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  heal,
  type PlayedRun,
  playRuns,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { getOrderHistories, getRecorded } from '../../order-outcomes';
import { moveSpec } from '../../spec';
import { formatOrderId, type OrderId } from '../../types';
import type { MoveFacts } from './moves-judge';
import { movingKitchen as system } from './moving-kitchen';

const DESIGNS = [{ params: { hasCache: false } }, { params: {} }, { params: { closesWhenQuiet: true } }];
const NODES: Record<string, string> = { Nora: 'nora', Ben: 'ben', Ivy: 'ivy', Elm: 'old', Oak: 'new' };

const flicker = (link: string) => Array.from({ length: 12 }, () => [cut(link), 0.4, heal(link), 0.9]).flat();

// Random play seldom has these: each kind of closing, a move while the book is down, and answers that hit a cut.
const runs = playRuns(system, DESIGNS, 16, [
  [set('drain', 0), 20, set('drain', 2), 20, set('pause', 2100), 40],
  [5.75, cut('ben-book'), 8, heal('ben-book'), 12],
  [5, crash('book'), 8, restart('book'), 20],
  [set('ttl', 8), set('delay', 600), 40, set('drain', 10), 40, set('ttl', 1), 4],
  [...flicker('ben-new'), ...flicker('ben-old'), 12],
]);

const toUs = (seconds: string) => Math.round(Number(seconds) * 1e6);
const isClosing = (entry: Entry) => entry.type === 'timer fired' && entry.name === 'close';
const isMove = (entry: Entry) => entry.type === 'persisted' && entry.key === 'moved at';

function createOracle({ trace, params }: PlayedRun) {
  const messages = traceMessages(trace);
  const calls = trace.filter((entry) => entry.type === 'invoked');
  const [moves, closings] = [trace.filter(isMove), trace.filter(isClosing)];
  const drains = moves.filter(({ event }) =>
    trace.some((entry) => entry.event === event && entry.type === 'timer set' && entry.name === 'close'),
  );
  const ofKind = (kind: string) => messages.filter(({ sent }) => sent.kind === kind);
  const [lookups, addresses, orders] = [ofKind('lookup'), ofKind('address'), ofKind('order')];
  const findReply = (message?: TracedMessage) =>
    message?.fate === 'delivered'
      ? messages.find(({ sent }) => sent.event === message.end?.event)
      : undefined;

  return ({ id, node, startUs, moment }: KeptOutcome) => {
    const own = calls.filter((other) => other.node === node);
    const index = own.findIndex(({ op }) => op === id);
    expect(own[index]?.at).toBe(startUs);
    const lookup = lookups.find(({ sent }) => sent.event === own[index]?.event);
    const order = orders.find(
      ({ sent }) => sent.from === node && (sent.body as OrderId).orderNumber === index + 1,
    );
    const answer = findReply(order);
    const address = addresses.findLast(
      ({ sent, end, fate }) =>
        sent.to === node && fate === 'delivered' && Number(end?.id) < Number(order?.sent.id),
    );
    const street = order?.sent.to;
    const arrival = order?.end as Entry;
    const move = moves.find((entry) => entry.id > Number(address?.sent.id) && entry.id < arrival?.id);
    const closing = closings.find((entry) => entry.id > Number(move?.id) && entry.id < arrival.id);
    const drainUs = Number((closing ?? move)?.at) - Number(move?.at);
    const setting = trace.findLast(
      (entry) =>
        entry.id < arrival?.id &&
        entry.type === 'command' &&
        entry.command.verb === 'set' &&
        entry.command.param === 'gracePeriodUs',
    );
    const isPast = ({ event }: Entry) => event <= moment.view.index;
    const ttl = trace.findLast(
      (entry) =>
        isPast(entry) &&
        entry.type === 'command' &&
        entry.command.verb === 'set' &&
        entry.command.param === 'addressTtlUs',
    );
    const isWrong = answer?.sent.kind === 'wrong address';
    const isBaked = answer?.sent.kind === 'confirmation';
    const tags = {
      right: isBaked && answer.fate === 'delivered',
      wrong: isWrong,
      error: !order,
      unknown: order && !isWrong && answer?.fate !== 'delivered',
      'current-drain':
        isWrong &&
        setting?.type === 'command' &&
        setting.command.verb === 'set' &&
        setting.command.value === drainUs,
      'short-ttl': ttl?.type === 'command' && ttl.command.verb === 'set' && ttl.command.value === 1e6,
    };

    const drainedUs = sum(
      drains.filter(isPast),
      ({ id, at }) => Math.min(closings.find((entry) => entry.id > id)?.at ?? Infinity, moment.view.at) - at,
    );
    expect(
      ['lookups', 'drained'].map(
        (gauge) => system.gauges[gauge]?.read(moment.facts as MoveFacts, moment.view.at).value,
      ),
    ).toEqual([lookups.filter(({ sent }) => isPast(sent)).length, Math.round(drainedUs / 1e6)]);

    const isAddressed = (name: string, to: string) =>
      NODES[name] === node &&
      NODES[to] === street &&
      (address?.sent.body as { address: string } | undefined)?.address === street;
    const claims = [
      claim('(\\w+)’s phone had no address', (name) => NODES[name] === node && lookup),
      claim('Its lookup hit the cut link', () => lookup?.fate === 'cut'),
      claim('Its lookup found the book down', () => lookup?.fate === 'receiver down'),
      claim('The book’s answer hit the cut link', () => findReply(lookup)?.fate === 'cut'),
      claim('so the order never left', () => !order),
      claim(
        'The order for (\\w+) St hit the cut link',
        (to) => NODES[to] === street && order?.fate === 'cut',
      ),
      claim(
        'The confirmation from (\\w+) St hit the cut link',
        (to) => NODES[to] === street && isBaked && answer.fate === 'cut',
      ),
      claim('(\\w+) can’t tell whether a pizza is coming', (name) => NODES[name] === node && tags.unknown),
      claim(
        '(\\w+)’s phone waited for the book’s answer, “(\\w+) St”',
        (name, to) => isAddressed(name, to) && order?.sent.event === address?.end?.event,
      ),
      claim(
        '(\\w+)’s phone used its cached address, “(\\w+) St”',
        (name, to) => isAddressed(name, to) && order?.sent.event === own[index]?.event,
      ),
      claim('Sam was still there', () => isBaked && !move),
      claim(
        'The book sent (\\w+) “(\\w+) St” (\\S+) s before Sam moved',
        (name, to, time) =>
          isAddressed(name, to) &&
          move?.node === street &&
          Number(address?.sent.at) + toUs(time) === move?.at,
      ),
      claim('The order arrived (\\S+) s after the move', (time) => arrival.at - toUs(time) === move?.at),
      claim('while the kitchen was still draining', () => isBaked && !closing),
      claim('when the kitchen had closed at once', () => isWrong && !closing),
      claim('when the kitchen had closed after (\\S+) s', (time) => isWrong && drainUs === toUs(time)),
      claim('when the kitchen had heard nothing for (\\S+) s, and had closed', (time) => {
        const last = orders.flatMap(({ sent, end, fate }) =>
          sent.to === street && fate === 'delivered' && Number(end?.id) < Number(closing?.id)
            ? Number(end?.at)
            : [],
        );
        return params.closesWhenQuiet && Math.max(Number(move?.at), ...last) + toUs(time) === closing?.at;
      }),
    ];
    return { claims, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
  };
}

describe('the judge of a moving kitchen', () => {
  it('finds exactly the misdirected, confirmed and unanswered orders of the whole history', () => {
    for (const run of runs) {
      const snapshot = replayRun(system, moveSpec, run);
      const misdirected = new Set(
        getRecorded(snapshot, 'order misdirected').map(({ value }) => formatOrderId(value)),
      );
      const expected = getOrderHistories(snapshot).flatMap((order) => {
        const start = `${order.from} ${order.placedAt}`;
        if (misdirected.has(formatOrderId(order))) return `${start} wrong`;
        if (order.status === 'confirmed') expect(order.entries).toHaveLength(1);
        return order.status === 'pending' ? [] : `${start} ${order.status}`;
      });
      const names: Record<string, string> = { right: 'confirmed', wrong: 'wrong' };
      const actual = listFinalOutcomes(run).map(
        ({ node, startUs, status }) => `${node} ${startUs} ${names[status] ?? 'timed-out'}`,
      );
      expect(actual.toSorted()).toEqual(expected.toSorted());
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () =>
    checkOutcomes(runs, ['right', 'wrong', 'error', 'unknown', 'current-drain', 'short-ttl'], createOracle));
});
