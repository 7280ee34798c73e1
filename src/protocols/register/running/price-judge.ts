/** Judges a price that keeps changing. A read is stale if it misses a price that was confirmed or shown before it began. */

import { asMessage } from '#/engine/contracts/selectors';
import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { capitalize, formatDuration, formatList } from '#/engine/text';
import { second } from '#/engine/units';
import { type Cell, getLatestVersion, mergeLatest, readCell } from '../cell';
import type { RegisterMessages } from '../types';
import { describeMissedUpdate, describeSilence, describeTimeout, listReplies } from './read-round';
import { type Completion, findMessage, type LoggedRequest, RequestLog } from './request-log';

export const FIRST_PRICE = '$10';
const CITY_NAMES: Readonly<Record<string, string>> = {
  singapore: 'Singapore',
  dublin: 'Dublin',
  york: 'New York',
};
const HOMES = { leo: 'singapore', bob: 'dublin', ann: 'york' };
/** A write is drawn with a read only if it is this recent, or the read would be a sliver. */
const MAX_DRAWN_US = 1.5 * second;

/** `stale despite overlap`: R + W > N when the read began. */
export type PriceTag = Status | 'stale despite overlap';

export interface PriceFacts {
  readonly copies: Readonly<Record<string, { readonly price: string; readonly isOld: boolean }>>;
  /** Each person's latest request. The status is null while they wait. */
  readonly people: Readonly<
    Record<string, { readonly status: Status | null; readonly text: string; readonly waitUs?: number }>
  >;
}

interface ShownPrice {
  readonly cell: Cell;
  readonly client: string;
  readonly startUs: number;
  readonly messages: readonly LoggedMessage[];
}

/** What a read met. */
interface Read {
  /** The last write that was confirmed before it began. */
  readonly confirmed: LoggedRequest | null;
  /** The newest price that a read had shown before it began. */
  readonly shown: ShownPrice | null;
  readonly hasOverlap: boolean;
  /** Its own city's copy when it arrived there. */
  ownCell?: Cell;
}

const getName = (id: string) => CITY_NAMES[id] ?? capitalize(id);
const listNames = (ids: readonly string[]) => formatList(ids.map(getName));
const getVersion = (cell: Cell | undefined) => (cell ? getLatestVersion(cell).versionNumber : 0);
const getCell = (sent: EntryOf<'sent'>) => (sent.body as RegisterMessages['value']).cell;

function getWrittenVersion(write: LoggedRequest | null): number {
  const store = write && findMessage(write, 'store');
  return store ? getVersion(getCell(store.sent)) : 0;
}

/** Lists the cities that counted for an answer, its own first. */
const listQuorum = (request: LoggedRequest, answer: Entry): string[] => [
  request.home,
  ...listReplies(request, answer).flatMap(({ peer, obstacle }) => (obstacle ? [] : peer)),
];

/** Returns the newest copy among those that counted for a read. */
function findReadCell(request: LoggedRequest, { ownCell }: Read, answer: Entry): Cell {
  const quorum = listQuorum(request, answer);
  return request.messages
    .filter(({ sent }) => sent.kind === 'value' && quorum.includes(sent.from))
    .reduce((newest, { sent }) => mergeLatest(newest, getCell(sent)), ownCell as Cell);
}

/** Prices repeat after a long time, and the right price from an old copy is still right. */
const lacks = (cell: Cell, write: LoggedRequest | null) =>
  getVersion(cell) < getWrittenVersion(write) && readCell(cell) !== write?.value;

const goesBack = (cell: Cell, shown: ShownPrice | null): shown is ShownPrice =>
  shown !== null && getVersion(cell) < getVersion(shown.cell) && readCell(cell) !== readCell(shown.cell);

const markCopies = ({ cells, startUs: at }: LoggedRequest): Explanation['marks'] =>
  Object.entries(cells).map(([node, cell]) => ({ node, at, label: String(readCell(cell)), tone: 'stored' }));

function explainStaleRead(
  request: LoggedRequest,
  write: LoggedRequest,
  answer: Entry,
  cell: Cell,
  hasOverlap: boolean,
): Explanation {
  const quorum = listQuorum(request, answer);
  const written = listQuorum(write, (findMessage(write, 'answer') as LoggedMessage).sent);
  const updates = write.messages.filter(({ sent }) => sent.kind === 'store' && quorum.includes(sent.to));
  const causes = updates.map(
    (update) =>
      `the update to ${getName(update.sent.to)} ${describeMissedUpdate(update, getName(update.sent.to))}`,
  );
  const isDrawn = request.startUs - write.startUs <= MAX_DRAWN_US;
  const earlier = isDrawn
    ? write.messages.filter(({ sent }) => sent.kind !== 'stored' || written.includes(sent.from))
    : [];
  return {
    text: `${getName(request.client)} read ${readCell(cell)}, although Leo had already heard that ${write.value} was saved. That write had W ${written.length}${hasOverlap ? ' at the time' : ''}, so it waited only for ${listNames(written)}, and the read used only ${listNames(quorum)}. ${capitalize(causes.join(', and '))}.${hasOverlap ? ' A larger W protects only later writes.' : ''}`,
    entries: listEntries([...earlier, ...request.messages]),
    marks: [
      ...markCopies(isDrawn ? write : request),
      { node: request.home, at: answer.at, label: 'stale', tone: 'harm' },
    ],
  };
}

function explainBackwardRead(
  request: LoggedRequest,
  shown: ShownPrice,
  answer: Entry,
  cell: Cell,
  hasOverlap: boolean,
): Explanation {
  const newer = readCell(shown.cell);
  const isDrawn = request.startUs - shown.startUs <= MAX_DRAWN_US;
  return {
    text: `${getName(request.client)} read ${readCell(cell)}, although ${getName(shown.client)}’s earlier read had shown the newer ${newer}. No single copy could give both answers. Leo hadn’t heard “saved” for ${newer}, so R + W promises nothing about it, and the read used only ${listNames(listQuorum(request, answer))}.${hasOverlap ? ` It would be safe if ${getName(shown.client)}’s read had waited for a read repair.` : ''}`,
    entries: listEntries([...(isDrawn ? shown.messages : []), ...request.messages]),
    marks: [
      // A dot on the earlier reader's copy would seem to be when the price arrived there.
      ...markCopies(request).filter(({ node }) => listQuorum(request, answer).includes(node)),
      { node: request.home, at: answer.at, label: 'stale', tone: 'harm' },
    ],
  };
}

function describeFreshRead(request: LoggedRequest, read: Read, answer: Entry, wait: string): string {
  const cell = findReadCell(request, read, answer);
  const start = `${getName(request.client)} read ${readCell(cell)} after ${wait}, from the ${listQuorum(request, answer).length > 1 ? 'copies' : 'copy'} in ${listNames(listQuorum(request, answer))}.`;
  if (getVersion(cell) > getWrittenVersion(read.confirmed))
    return `${start} Leo hadn’t heard “saved” for that price when the read began. A read may show such a write, but then later reads must too.`;
  if (lacks(read.ownCell as Cell, read.confirmed))
    return `${start} ${getName(request.home)} had only ${readCell(read.ownCell as Cell)}, so the fresh price came from another city.`;
  return `${start} No newer price had been confirmed or shown when the read began.`;
}

function describeFailure(request: LoggedRequest): string {
  const rejection = findMessage(request, 'rejection');
  const cause = rejection
    ? describeTimeout(request, rejection.sent, getName)
    : describeSilence(request, getName(request.home));
  if (request.f === 'read') return `${cause}. So ${getName(request.client)} got no price.`;
  const fate = findMessage(request, 'store')
    ? `In fact, Singapore saved ${request.value}, and nothing undoes that, so customers may see it.`
    : 'In fact, nothing was saved.';
  return `${cause}. So Leo can’t know what happened. ${fate}`;
}

function explainRequest(request: LoggedRequest, read: Read | undefined): Explanation {
  const { completion, messages, startUs } = request;
  const answer = findMessage(request, 'answer')?.sent;
  const drawn = { entries: listEntries(messages), marks: markCopies(request) };
  if (!answer || !completion) {
    const rejection = findMessage(request, 'rejection')?.sent;
    const ending = rejection
      ? { node: request.home, at: rejection.at, label: 'timeout' }
      : { node: request.client, at: completion?.at ?? startUs, label: 'no answer' };
    return {
      ...drawn,
      text: describeFailure(request),
      marks: [...drawn.marks, { ...ending, tone: 'waiting' }],
    };
  }
  const wait = formatDuration(completion.at - startUs);
  if (!read) {
    const others = listQuorum(request, answer).slice(1);
    const waited =
      others.length > 0 ? `waited until ${listNames(others)} had stored it too` : 'waited for no other city';
    return {
      ...drawn,
      text: `Singapore stored ${request.value}, and ${waited}. So Leo heard “saved” after ${wait}.`,
    };
  }
  const cell = findReadCell(request, read, answer);
  if (read.confirmed && lacks(cell, read.confirmed))
    return explainStaleRead(request, read.confirmed, answer, cell, read.hasOverlap);
  if (goesBack(cell, read.shown))
    return explainBackwardRead(request, read.shown, answer, cell, read.hasOverlap);
  return { ...drawn, text: describeFreshRead(request, read, answer, wait) };
}

export function createPriceJudge(
  cities: readonly string[],
  params: Params,
  report: (outcome: Outcome<PriceTag>) => void,
): RunningJudge<PriceFacts> {
  const log = new RequestLog(cities, HOMES, FIRST_PRICE);
  const reads = new WeakMap<LoggedRequest, Read>();
  const quorums: Record<string, unknown> = { ...params };
  let confirmed: LoggedRequest | null = null;
  let shown: ShownPrice | null = null;
  let people: PriceFacts['people'] = {};

  function onInvoked(request: LoggedRequest): void {
    const hasOverlap = Number(quorums.readQuorum) + Number(quorums.writeQuorum) > cities.length;
    if (request.f === 'read') reads.set(request, { confirmed, shown, hasOverlap });
    people = {
      ...people,
      [request.client]: { status: null, text: request.f === 'read' ? 'reading…' : `saving ${request.value}` },
    };
  }

  function onCompleted(request: LoggedRequest, { outcome, observation, at }: Completion): void {
    const read = reads.get(request);
    const answer = findMessage(request, 'answer')?.sent;
    const cell = read && answer && outcome === 'ok' && findReadCell(request, read, answer);
    const isStale = cell && (lacks(cell, read.confirmed) || goesBack(cell, read.shown));
    if (cell && getVersion(cell) > getVersion(shown?.cell)) {
      const { client, startUs, messages } = request;
      shown = { cell, client, startUs, messages };
    }
    // A read changes nothing, so one without an answer has surely failed.
    let status: Status = read ? 'error' : 'unknown';
    if (outcome === 'ok') status = isStale ? 'wrong' : 'right';
    if (outcome === 'ok' && !read) confirmed = request;
    const tags: PriceTag[] = [status];
    if (isStale && read.hasOverlap) tags.push('stale despite overlap');
    const result = `${read ? 'read' : 'saved'} ${observation.value}`;
    const person =
      outcome === 'ok' ? { status, text: result, waitUs: at - request.startUs } : { status, text: status };
    people = { ...people, [request.client]: person };
    report({
      id: request.id,
      node: request.client,
      startUs: request.startUs,
      endUs: at,
      status,
      listTags: () => tags,
      explain: () => explainRequest(request, read),
    });
  }

  return {
    onEntry(entry) {
      log.add(entry);
      if (entry.type === 'invoked') onInvoked(log.findRequest(entry.op) as LoggedRequest);
      else if (entry.type === 'completed') onCompleted(log.findRequest(entry.op) as LoggedRequest, entry);
      else if (entry.type === 'command' && entry.command.verb === 'set')
        quorums[entry.command.param] = entry.command.value;
      else if (entry.type === 'delivered') {
        const { kind, body } = asMessage<RegisterMessages>(entry);
        const read = kind === 'read' && reads.get(log.findRequest(body.call) as LoggedRequest);
        if (read) read.ownCell = log.cells[entry.to] as Cell;
      }
    },
    getFacts() {
      const cells = Object.entries(log.cells);
      const newest = Math.max(...cells.map(([, cell]) => getVersion(cell)));
      const copies = cells.map(([id, cell]) => [
        id,
        { price: String(readCell(cell)), isOld: getVersion(cell) < newest },
      ]);
      return { copies: Object.fromEntries(copies), people };
    },
  };
}
