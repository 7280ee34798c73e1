/** Judges a database whose users leave after a while: who gets an answer in time, and which work is wasted. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { TIMEOUT_TIMER, WORK_TIMER } from '../../calls';
import type { CascadeMessages } from '../../types';
import { explainQuery } from './explain-query';
import { GAP_US, getWaitUs, type Query } from './query';

/** A request and all its messages have ended by the time that this many more users have come. */
const KEPT_CALLS = 40;

/**
 * `late`: the answer arrived after its user had left. Then `backlog`: it had waited in the queue, although the work was
 * set to exactly one gap before the user came.
 */
export type DeadlinesTag = Status | 'late' | 'backlog';

export interface HeldQuery {
  readonly call: number;
  readonly hasLeft: boolean;
}

export interface DeadlinesFacts {
  /** The request at work, and then the queue. */
  readonly held: readonly HeldQuery[];
  /** How the latest user's wait ended. */
  readonly status: Status;
  /** The requests that the database finished, but whose users left without the answer. */
  readonly wastedCount: number;
  /** The requests that the database skipped, because they had too little time left. */
  readonly skippedCount: number;
}

function listCauses(query: Query): DeadlinesTag[] {
  const { turn, reply, request, leftUs } = query;
  if (!turn || reply?.end?.type !== 'delivered' || reply.sent.kind !== 'answer' || leftUs === null) return [];
  const isBacklog = turn.workUs === GAP_US && turn.workSinceUs <= request.sent.at && getWaitUs(query) > 0;
  return isBacklog ? ['late', 'backlog'] : ['late'];
}

/** Creates a judge for a database with one worker, which takes the oldest request first. */
export function createDeadlinesJudge(
  params: Params,
  report: (outcome: Outcome<DeadlinesTag>) => void,
): RunningJudge<DeadlinesFacts> {
  const marginUs = params.propagatesDeadline ? Number(params.minRemainingUs) : null;
  const ledger = new Ledger(() => null);
  const queries = new Map<number, Query>();
  let held: Query[] = [];
  let invokedId = '';
  let work = { us: 0, sinceUs: 0 };
  let counts = { status: 'right' as Status, wastedCount: 0, skippedCount: 0 };

  function endQuery(query: Query, status: Status, endUs: Micros): void {
    counts = { ...counts, status };
    report({
      id: query.id,
      node: 'users',
      startUs: query.request.sent.at,
      endUs,
      status,
      listTags: () => [status, ...listCauses(query)],
      explain: () => explainQuery(query, marginUs),
    });
  }

  /** Runs when the work is finished and when the user leaves, which happen in either order. */
  function countWaste({ reply, leftUs }: Query): void {
    if (reply?.sent.kind === 'answer' && leftUs !== null)
      counts = { ...counts, wastedCount: counts.wastedCount + 1 };
  }

  function takeTurn(query: Query, atUs: Micros): void {
    query.turn = { atUs, workUs: work.us, workSinceUs: work.sinceUs };
  }

  function onSent(message: LoggedMessage): void {
    const { sent } = message;
    const {
      kind,
      body: { call },
    } = asMessage<CascadeMessages>(sent);
    if (kind === 'request') {
      queries.delete(call - KEPT_CALLS);
      queries.set(call, {
        id: invokedId,
        call,
        request: message,
        turn: null,
        crash: null,
        leftUs: null,
      });
      return;
    }
    const query = queries.get(call) as Query;
    query.reply = message;
    held = held.filter((other) => other !== query);
    countWaste(query);
    // Only a full queue rejects a request as it arrives.
    if (kind === 'answer' || query.request.end?.event === sent.event) return;
    counts = { ...counts, skippedCount: counts.skippedCount + 1 };
    takeTurn(query, sent.at);
  }

  function onMessageEnd(message: LoggedMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    const { kind, body } = asMessage<CascadeMessages>(message.sent);
    const query = queries.get(body.call) as Query;
    if (end.type === 'dropped') return;
    if (kind === 'request') held.push(query);
    else if (query.leftUs === null) endQuery(query, kind === 'answer' ? 'right' : 'error', end.at);
  }

  function onTimeout({ name, at }: Entry & { name: string }): void {
    const query = queries.get(Number(name.slice(TIMEOUT_TIMER.length))) as Query;
    query.leftUs = at;
    countWaste(query);
    endQuery(query, 'unknown', at);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message?.end) onMessageEnd(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'invoked') invokedId = entry.op;
      else if (entry.type === 'timer set' && entry.name.startsWith(WORK_TIMER))
        takeTurn(held[0] as Query, entry.at);
      else if (entry.type === 'timer fired' && entry.node === 'users') onTimeout(entry);
      else if (entry.type === 'crashed') for (const query of held.splice(0)) query.crash = entry;
      else if (
        entry.type === 'command' &&
        entry.command.verb === 'set' &&
        entry.command.param === 'databaseWorkUs'
      )
        work = { us: Number(entry.command.value), sinceUs: entry.at };
    },
    getFacts: () => ({
      ...counts,
      held: held.map(({ call, leftUs }) => ({ call, hasLeft: leftUs !== null })),
    }),
  };
}
