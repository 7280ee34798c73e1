/** Judges a running shop: what becomes of each order, and whether the monitor's verdicts were true when it came. */

import { greatest } from 'd3-array';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import type { PeerVerdict } from '../types';
import { explainOrder, explainVerdict } from './explain';
import { type Exchange, type Fate, getVerdictStatus, type OrderRecord, type ServerRecord } from './records';
import { getTurn, ORDER_TIMER, SERVERS, TICK_TIMERS } from './roles';

/** Longer than the longest pause and a round trip. */
const KEPT_US = 8 * second;
/** A server flaps if an order gets stuck there that is sent this soon after its orders have started again. */
const FLAP_US = 3 * second;
const DROP_FATES: Readonly<Record<EntryOf<'dropped'>['reason'], Fate>> = {
  lost: 'lost',
  cut: 'cut',
  'receiver down': 'down',
  'queue full': 'lost',
  'dropped manually': 'lost',
};

/**
 * Of an order: `taken-late`: it got stuck, and its server took it in the end. `taken-while-dead`: its server took it
 * while it was called dead.
 * Of the verdicts: `crash-reported`: a server was down, and called dead.
 */
export type ShopTag = Status | 'taken-late' | 'taken-while-dead' | 'crash-reported';

export interface ShopFacts {
  readonly servers: readonly ServerRecord[];
  readonly falseAlarmCount: number;
  /** The time from the latest crash up to `atUs` in which some server was down, but not called dead. */
  readonly unreported: { readonly totalUs: Micros; readonly atUs: Micros };
}

export const isUnreported = ({ truth, isCalledDead }: ServerRecord) => truth === 'crashed' && !isCalledDead;

const isReported = ({ truth, isCalledDead }: ServerRecord) => truth === 'crashed' && isCalledDead;

export const getUnreportedUs = ({ servers, unreported }: ShopFacts, nowUs: Micros): Micros =>
  unreported.totalUs + (servers.some(isUnreported) ? nowUs - unreported.atUs : 0);

/** One bar stands for both verdicts, and tells of the server with the most news. */
const rankNews = (server: ServerRecord): number =>
  ['right', 'unsynced', 'wrong'].indexOf(getVerdictStatus(server)) * 4 +
  Number(server.misses > 0) * 2 +
  Number(server.truth !== 'running');

function listOrderTags({ isStuck, taken }: OrderRecord): ShopTag[] {
  const tags: ShopTag[] = isStuck && taken ? ['taken-late'] : [];
  return taken?.isCalledDead ? [...tags, 'taken-while-dead'] : tags;
}

export function createShopJudge(
  params: Params,
  report: (outcome: Outcome<ShopTag>) => void,
): RunningJudge<ShopFacts> {
  /** Questions by their server and ID, and orders by their ID. */
  const exchanges = new Map<string, Exchange>();
  const ledger = new Ledger(getExchange);
  let orders: OrderRecord[] = [];
  let facts: ShopFacts = {
    servers: SERVERS.map((id) => ({
      id,
      truth: 'running',
      sinceUs: 0,
      misses: 0,
      isCalledDead: false,
      isFalseAlarm: false,
      question: null,
      miss: null,
      comeback: null,
    })),
    falseAlarmCount: 0,
    unreported: { totalUs: 0, atUs: 0 },
  };

  const getServer = (id: string | null) => facts.servers.find((server) => server.id === id) as ServerRecord;

  function update(id: string, atUs: Micros, change: Partial<ServerRecord>): void {
    facts = {
      ...facts,
      unreported: { totalUs: getUnreportedUs(facts, atUs), atUs },
      servers: facts.servers.map((server) => (server.id === id ? { ...server, ...change } : server)),
    };
  }

  function reportOrder(order: OrderRecord, status: Status, endUs: Micros): void {
    const { id, startUs } = order;
    const listTags = () => [status, ...listOrderTags(order)];
    report({ id, node: 'monitor', startUs, endUs, status, listTags, explain: () => explainOrder(order) });
  }

  function onInvoked({ op: id, value, at }: EntryOf<'invoked'>): void {
    for (const [key, { sentUs }] of exchanges) if (sentUs < at - KEPT_US) exchanges.delete(key);
    const { servers } = facts;
    orders = orders.filter(({ startUs }) => startUs >= at - KEPT_US);
    orders.push({
      id,
      startUs: at,
      turn: getTurn(Number(value)),
      servers,
      exchange: null,
      comeback: null,
      pausedUs: null,
      isStuck: false,
      taken: null,
    });
    const server = greatest(servers, rankNews) as ServerRecord;
    const status = getVerdictStatus(server);
    report({
      id: `verdicts at ${id}`,
      node: server.id,
      startUs: at,
      endUs: at,
      status,
      listTags: () => (servers.some(isReported) ? [status, 'crash-reported'] : [status]),
      explain: () => explainVerdict(server, servers, at),
    });
  }

  /** A paused server answers in a later event, so only the ID joins an answer to its question. */
  function getExchange({ kind, from, to, body, at }: EntryOf<'sent'>): Exchange {
    const leg = kind as Exchange['leg'];
    const server = leg === 'answer' ? from : to;
    const key = leg === 'order' ? `order ${body}` : `${server} ${body}`;
    const exchange = exchanges.get(key) ?? { server, sentUs: at, messages: [], leg, fate: 'under way' };
    exchanges.set(key, exchange);
    return exchange;
  }

  function onSent(message: LoggedMessage<Exchange>): void {
    const { sent, subject: exchange } = message;
    const { server } = exchange;
    const leg = sent.kind as Exchange['leg'];
    exchange.messages.push(message);
    exchange.leg = leg;
    exchange.fate = 'under way';
    if (leg === 'question') update(server, sent.at, { question: exchange });
    if (leg !== 'order') return;
    const order = orders.at(-1) as OrderRecord;
    const { comeback } = getServer(server);
    order.exchange = exchange;
    if (comeback && sent.at - comeback.atUs <= FLAP_US) order.comeback = comeback;
  }

  /** The monitor gets an answer, or a server turns to a question or an order. */
  function receive(exchange: Exchange, atUs: Micros): void {
    const { id, truth, sinceUs, question, misses, comeback, isCalledDead } = getServer(exchange.server);
    const order = orders.find((other) => other.exchange === exchange);
    exchange.fate = exchange.leg !== 'answer' && truth === 'paused' ? 'paused' : 'arrived';
    if (order && exchange.fate === 'paused') order.pausedUs = sinceUs;
    else if (order) {
      order.taken = { atUs, isCalledDead };
      reportOrder(order, order.isStuck ? 'unknown' : 'right', atUs);
    } else if (exchange.leg === 'answer' && exchange === question) {
      const wasStopped = misses >= Number(params.readinessLimit);
      update(id, atUs, {
        misses: 0,
        miss: null,
        comeback: wasStopped ? { atUs, misses, question } : comeback,
      });
    }
  }

  function onMessage(message: LoggedMessage<Exchange>): void {
    const { subject: exchange, end } = message;
    if (!end) onSent(message);
    else if (end.type === 'dropped') exchange.fate = DROP_FATES[end.reason];
    else receive(exchange, end.at);
  }

  function setTruth({ node, at }: Entry, truth: ServerRecord['truth']): void {
    const { id, truth: previous, isFalseAlarm } = getServer(node);
    if (truth === previous) return;
    update(id, at, { truth, sinceUs: at, isFalseAlarm: isFalseAlarm && truth !== 'crashed' });
    if (truth === 'crashed') facts = { ...facts, unreported: { totalUs: 0, atUs: at } };
    for (const exchange of exchanges.values()) {
      if (exchange.server !== id || exchange.fate !== 'paused') continue;
      if (truth === 'crashed') exchange.fate = 'down';
      else receive(exchange, at);
    }
  }

  function onVerdict({ peer, status }: PeerVerdict, atUs: Micros): void {
    const isCalledDead = status === 'dead';
    const isFalseAlarm = isCalledDead && getServer(peer).truth !== 'crashed';
    update(peer, atUs, { isCalledDead, isFalseAlarm });
    facts = { ...facts, falseAlarmCount: facts.falseAlarmCount + Number(isFalseAlarm) };
  }

  function onTimer(name: string, at: Micros): void {
    const order = orders.at(-1);
    if (name === ORDER_TIMER && order && !order.taken) {
      order.isStuck = true;
      reportOrder(order, 'unknown', at);
    }
    const server = facts.servers.find(({ id }) => name === `wait for ${id}`);
    if (server?.question)
      update(server.id, at, { misses: server.misses + 1, miss: { ...server.question, atUs: at } });
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message) onMessage(message);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'completed' && entry.outcome === 'failed')
        reportOrder(orders.at(-1) as OrderRecord, 'error', entry.at);
      else if (entry.type === 'timer fired') onTimer(entry.name, entry.at);
      else if (entry.type === 'persisted' && entry.append)
        onVerdict(entry.value as unknown as PeerVerdict, entry.at);
      else if (entry.type === 'crashed') setTruth(entry, 'crashed');
      else if (entry.type === 'timer set' && entry.node !== 'monitor')
        setTruth(entry, entry.name === TICK_TIMERS.paused ? 'paused' : 'running');
    },
    getFacts: () => facts,
  };
}
