/** Follows the requests of a run that keeps running, with their messages. It keeps only those that may still change. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Entry, EntryOf, Json, Micros } from '#/engine/sim';
import { type Cell, createCell, isAfter } from '../cell';
import type { Ballot, RegisterMessages, ReplicaRecord } from '../types';

export type Completion = Extract<Entry, { readonly outcome: unknown }>;

export interface LoggedRequest {
  readonly id: string;
  readonly client: string;
  /** The replica that it was sent to. */
  readonly home: string;
  readonly f: string;
  readonly value: Json;
  readonly startUs: Micros;
  /** Each replica's cell when it began. */
  readonly cells: Readonly<Record<string, Cell>>;
  readonly messages: LoggedMessage[];
  /** Those of its messages whose receiver had already promised a newer ballot. */
  readonly ignored: LoggedMessage[];
  completion: Completion | null;
}

/** No message of a request is sent once this many later ones have begun. */
const KEPT_REQUESTS = 16;

export class RequestLog {
  /** By replica. A new object after each change. */
  cells: Readonly<Record<string, Cell>>;
  private requests: readonly LoggedRequest[] = [];
  /** A message doesn't refer to its request, so that a judge can keep it without all that the request refers to. */
  private readonly ledger = new Ledger(() => null);
  private readonly promises: Record<string, Ballot | undefined> = {};

  /** @param homes Each client's replica. */
  constructor(
    replicas: readonly string[],
    private readonly homes: Readonly<Record<string, string>>,
    initial: Json,
  ) {
    this.cells = Object.fromEntries(replicas.map((id) => [id, createCell(initial)]));
  }

  /** The message whose delivery began the current event, if one did. */
  get delivered(): LoggedMessage | undefined {
    return this.ledger.trigger;
  }

  findRequest = (id: string): LoggedRequest | undefined =>
    this.requests.findLast((request) => request.id === id);

  /** @returns The message that the entry sends, if it sends one. */
  add(entry: Entry): LoggedMessage | null {
    const message = this.ledger.read(entry);
    if (message && entry.type === 'sent') return this.addSent(message);
    if (message && entry.type === 'delivered') this.addDelivered(message);
    else if (entry.type === 'invoked') this.addRequest(entry);
    else if (entry.type === 'persisted') this.addRecord(entry.node ?? '', entry.value as ReplicaRecord);
    else if (entry.type === 'completed') (this.findRequest(entry.op) as LoggedRequest).completion = entry;
    return null;
  }

  private addRequest({ op: id, node, f, value, at: startUs }: EntryOf<'invoked'>): void {
    const client = node ?? '';
    const home = this.homes[client] ?? '';
    const request = {
      id,
      client,
      home,
      f,
      value,
      startUs,
      cells: this.cells,
      messages: [],
      ignored: [],
      completion: null,
    };
    this.requests = [...this.requests.slice(1 - KEPT_REQUESTS), request];
  }

  private addSent(message: LoggedMessage): LoggedMessage {
    const { body } = asMessage<RegisterMessages>(message.sent);
    if ('call' in body) this.findRequest(body.call)?.messages.push(message);
    return message;
  }

  private addDelivered(message: LoggedMessage): void {
    const { kind, body } = asMessage<RegisterMessages>(message.sent);
    if (kind !== 'query' && kind !== 'value' && kind !== 'store') return;
    const promise = this.promises[message.sent.to];
    if (promise && body.ballot && isAfter(promise, body.ballot))
      this.findRequest(body.call)?.ignored.push(message);
  }

  private addRecord(replica: string, { cells, promised }: ReplicaRecord): void {
    const cell = cells[''];
    this.promises[replica] = promised;
    if (cell && cell !== this.cells[replica]) this.cells = { ...this.cells, [replica]: cell };
  }
}

export const findMessage = ({ messages }: LoggedRequest, kind: string): LoggedMessage | undefined =>
  messages.find(({ sent }) => sent.kind === kind);

/** Whether a message had been delivered before an entry. */
export const isDeliveredBefore = ({ end }: LoggedMessage, { id }: Entry): boolean =>
  end?.type === 'delivered' && end.id < id;
