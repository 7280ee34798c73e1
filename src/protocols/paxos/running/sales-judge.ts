/** Follows each seat. It is sold once a name is chosen, and unsold once its sale is over and no accept is under way. */

import { Ledger, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatCount, formatDuration, formatList } from '#/engine/text';
import type { Proposal } from '../types';
import { ACCEPTORS, SALE_US, type SaleMessages, type SaleParams, SERVERS, type Server } from './roles';

/**
 * `by-ann`, `by-bob`: whose ballot sold the seat. `one-leader`, `two-leaders`: how many servers led then.
 * `duel`: unsold, although both servers ran and reached a majority, and both were rejected.
 */
export type SaleTag = Status | `by-${Server}` | 'one-leader' | 'two-leaders' | 'duel';

export interface SaleFacts {
  readonly seat: number;
  readonly chosen: readonly string[];
  readonly isUnsold: boolean;
  readonly unsoldCount: number;
  readonly ballotCount: number;
}

interface Sale {
  readonly invoked: EntryOf<'invoked'>;
  readonly messages: LoggedMessage[];
  /** The accept requests that an acceptor has saved. */
  readonly acceptances: LoggedMessage[];
  readonly crashes: EntryOf<'crashed'>[];
  /** The proposer of each ballot. */
  readonly ballots: (string | null)[];
  closedCount: number;
  /** The server that became leader after the sale had begun. */
  lateLeader?: Server;
}

const REJECTED = 'was rejected for a higher ballot';

const getProposal = ({ sent }: LoggedMessage) => sent.body as Proposal;
const isWith = ({ sent }: LoggedMessage, node: string) => sent.from === node || sent.to === node;
const isDropped = ({ end }: LoggedMessage) => end?.type === 'dropped';
const isRejection = ({ sent, end }: LoggedMessage) => sent.kind === 'rejection' && end?.type === 'delivered';

/** Says why one server got no name chosen. */
function describeFailure(
  { messages, crashes, lateLeader }: Sale,
  server: Server,
  isFollower: boolean,
): string {
  const own = messages.filter((message) => isWith(message, server));
  if (own.some((message) => message.sent.kind === 'open' && isDropped(message)))
    return 'was down when the sale began';
  if (crashes.some(({ node }) => node === server)) return 'crashed during the sale';
  if (isFollower) return 'was a follower, which doesn’t propose';
  const missed = ACCEPTORS.filter((node) => own.some((other) => isWith(other, node) && isDropped(other)));
  if (missed.length > 1) return `lost contact with ${formatList(missed)}`;
  if (own.some(isRejection)) return REJECTED;
  return server === lateLeader ? 'took over during the sale, and ran out of time' : 'ran out of time';
}

export function createSalesJudge(
  { hasLeader }: SaleParams,
  report: (outcome: Outcome<SaleTag>) => void,
): RunningJudge<SaleFacts> {
  let sale: Sale | undefined;
  let facts: SaleFacts = { seat: 0, chosen: [], isUnsold: false, unsoldCount: 0, ballotCount: 0 };
  const leads: Record<Server, boolean> = { ann: hasLeader, bob: false };
  const ledger = new Ledger(() => null);

  function decide(
    { invoked }: Sale,
    endUs: Micros,
    tags: [Status, ...SaleTag[]],
    shown: readonly LoggedMessage[],
    explanation: Omit<Explanation, 'entries'>,
  ): void {
    const { op: id, node, at: startUs } = invoked;
    const explain = () => ({ ...explanation, entries: listEntries(shown) });
    report({ id, node, startUs, endUs, status: tags[0], listTags: () => tags, explain });
  }

  function onAccepted(current: Sale, accept: LoggedMessage, at: Micros): void {
    const { n, value } = getProposal(accept);
    current.acceptances.push(accept);
    const voters = current.acceptances
      .filter((other) => getProposal(other).n === n)
      .map(({ sent }) => sent.to);
    if (2 * voters.length < ACCEPTORS.length || facts.chosen.includes(value)) return;
    const [earlier] = facts.chosen;
    facts = { ...facts, chosen: [...facts.chosen, value] };
    const tags: [Status, ...SaleTag[]] = [earlier ? 'wrong' : 'right', `by-${accept.sent.from as Server}`];
    if (leads.ann || leads.bob) tags.push(leads.ann && leads.bob ? 'two-leaders' : 'one-leader');
    const result = earlier ? `although “${earlier}” was already chosen` : 'so that name is chosen';
    const shown = current.messages.filter((message) => voters.some((node) => isWith(message, node)));
    decide(current, at, tags, shown, {
      text: `${formatList(voters.toSorted())} accepted “${value}” in ballot #${n}, ${result}.`,
      marks: [{ node: accept.sent.to, at, label: `“${value}” chosen`, tone: earlier ? 'harm' : 'ok' }],
      omitsRepeats: true,
    });
  }

  function onUnsold(current: Sale, at: Micros): void {
    const { messages, ballots, crashes, invoked } = current;
    facts = { ...facts, isUnsold: true, unsoldCount: facts.unsoldCount + 1 };
    const isFollower = hasLeader && !(leads.bob && ballots.includes('bob'));
    const [ann, bob] = SERVERS.map((node) => describeFailure(current, node, isFollower && node === 'bob'));
    const isDuel = ann === REJECTED && bob === REJECTED;
    // A duel looks alike at every acceptor, so the lanes have only one of them.
    const witness = isDuel ? messages.find(isRejection)?.sent.from : undefined;
    const shown = messages.filter((message) =>
      witness ? isWith(message, witness) : message.sent.from !== 'shop' || isDropped(message),
    );
    decide(current, at, isDuel ? ['error', 'duel'] : ['error'], shown, {
      text: isDuel
        ? `Ann and Bob got each other’s ballots rejected. They began ${formatCount(ballots.length, 'ballot')} in ${formatDuration(SALE_US)}, and no name was chosen.`
        : `Ann’s server ${ann}. Bob’s server ${bob}.`,
      marks: [
        ...crashes.map(({ node, at }) => ({ node: node ?? '', at, label: 'crash', tone: 'fault' as const })),
        ...(isFollower ? [{ node: 'bob', at, label: 'follower', tone: 'plain' as const }] : []),
        { node: 'shop', at: invoked.at + SALE_US, label: 'unsold', tone: 'waiting' },
      ],
      omitsRepeats: isDuel,
    });
  }

  function onMessage(current: Sale, message: LoggedMessage): void {
    if (message.sent.kind === 'heartbeat') leads.bob &&= message.end?.type !== 'delivered';
    else if (!message.end) current.messages.push(message);
    else if (message.sent.kind === 'close') current.closedCount++;
    else if (message.sent.kind === 'open')
      facts = { ...facts, ...(message.sent.body as SaleMessages['open']), chosen: [], isUnsold: false };
  }

  return {
    getFacts: () => facts,
    onEntry(entry) {
      const message = ledger.read(entry);
      const { node, at } = entry;
      if (entry.type === 'invoked') {
        sale = { invoked: entry, messages: [], acceptances: [], crashes: [], ballots: [], closedCount: 0 };
      }
      const isTakeover = entry.type === 'timer fired' && entry.name === 'takeover';
      if (isTakeover) leads.bob = true;
      if (entry.type === 'restarted' && node === 'ann') leads.ann = hasLeader;
      if (entry.type === 'crashed' && (node === 'ann' || node === 'bob')) {
        leads[node as Server] = false;
        if (sale?.closedCount === 0) sale.crashes.push(entry);
      }
      if (!sale) return;
      if (isTakeover) sale.lateLeader = 'bob';
      if (message) onMessage(sale, message);
      if (entry.type === 'persisted' && entry.key === 'ballot') {
        sale.ballots.push(node);
        facts = { ...facts, ballotCount: facts.ballotCount + 1 };
      }
      // An empty list only clears the previous seat.
      const isAcceptance =
        entry.type === 'persisted' && entry.key === 'accepted' && !Array.isArray(entry.value);
      if (isAcceptance && ledger.trigger) onAccepted(sale, ledger.trigger, at);
      if (sale.closedCount < SERVERS.length || facts.isUnsold || facts.chosen.length > 0) return;
      // What an acceptor does with an accept shows only in the entries after its delivery.
      const isAnswered = isAcceptance || entry.type === 'sent';
      const isPending = ({ sent, end }: LoggedMessage) =>
        sent.kind === 'accept' &&
        (!end || (end.type === 'delivered' && end.event === entry.event && !isAnswered));
      if (!sale.messages.some(isPending)) onUnsold(sale, at);
    },
  };
}
