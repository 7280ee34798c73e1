/** The cards of an account: each replica's balance with the withdrawals behind it, and each client's cash. */

import { type Display, type DisplayRun, type Item, list, meter, thing } from '#/engine/contracts/display';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView, RequestRecord } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { getDebit, isPayout, sumDebits } from './bank-facts';
import { createCell, getLatestVersion } from './cell';
import { formatCell } from './describe';
import { getCells } from './stored-cells';
import type { RegisterMessages, ReplicaRecord, ReplicaState } from './types';

const BANKNOTE = 20;

/** Lists the withdrawals that a replica has stored since it last lost its disk. */
function getWithdrawals(
  node: NodeView,
  { history, getName, mark }: DisplayRun,
  initial: number,
): readonly Item[] {
  const pending = history.requests.filter((request) => getDebit(request) > 0);
  const byVersion = new Map<string, Item>();
  const stored = new Set<Item>();
  const wipedAt = history.outages.findLast((outage) => outage.node === node.id && outage.isDiskLost)?.from;
  for (const { name, node: replica, at, value } of history.effects) {
    if (name !== 'register') continue;
    const { cells, served } = value as ReplicaRecord;
    const { writer, versionNumber } = getLatestVersion(cells[''] ?? createCell(initial));
    const version = `${writer} ${versionNumber}`;
    if (versionNumber > 0 && !byVersion.has(version)) {
      // Under the majority policy, a version is stored before its call is recorded as served.
      const isServed = ({ id, node: client }: RequestRecord) => id === `${client}/${served[client]?.serial}`;
      const [request] = pending.splice(Math.max(0, pending.findIndex(isServed)), 1);
      if (!request) continue;
      const text = `${getName(request.node)} took $${getDebit(request)}`;
      byVersion.set(version, { text, status: mark(request, 'plain') });
    }
    const item = byVersion.get(version);
    if (item && replica === node.id && at > (wipedAt ?? -1)) stored.add(item);
  }
  return [...stored];
}

function describeRequest({ outcome, observation }: RequestRecord): Item {
  if (outcome === 'open') return { text: 'waiting', status: 'waiting' };
  if (outcome === 'ok')
    return observation?.value === false
      ? { text: 'declined' }
      : { text: observation?.value === true ? 'in cash' : 'done' };
  return { text: observation?.as === 'error' ? 'error' : 'no answer', status: 'waiting' };
}

export const createBankDisplay = (initial: number): Display => ({
  cards: {
    replica(node, run) {
      const cell = getCells(node)[''] ?? createCell(initial);
      const balance = Number(getLatestVersion(cell).value);
      return {
        icon: 'database',
        role: 'replica',
        isLeader: getNodeState<ReplicaState>(node)?.isLeader ?? false,
        width: 152,
        narrowWidth: 130,
        views: [
          thing({
            glyph: 'banknote',
            count: Math.ceil(balance / BANKNOTE),
            text: `$${formatCell(cell)}`,
            note: 'balance',
          }),
          list({
            rows: 2,
            compactRows: 1,
            items: getWithdrawals(node, run, initial),
            emptyText: 'no withdrawal',
          }),
        ],
      };
    },
    client(node, run) {
      const requests = run.history.requests.filter((request) => request.node === node.id);
      const payouts = requests.filter(isPayout);
      const cash = sumDebits(payouts);
      // The cash shows a wrong payout. Any other wrong answer stays in view here.
      const request =
        requests.findLast((other) => !isPayout(other) && run.mark(other, false)) ?? requests.at(-1);
      const answer: Item = request ? describeRequest(request) : { text: 'no cash' };
      return {
        icon: 'user',
        width: 144,
        narrowWidth: 136,
        views: [
          thing({
            glyph: 'banknote',
            count: Math.ceil(cash / BANKNOTE),
            text: `$${cash}`,
            note: answer.text,
            status: run.mark(request, run.mark(payouts, answer.status ?? (cash > 0 ? 'ok' : 'plain'))),
          }),
        ],
      };
    },
  },
  groundTruth(run) {
    const payouts = run.history.requests.filter(isPayout);
    const paid = sumDebits(payouts);
    const status = paid > initial ? run.mark(payouts, 'plain') : 'plain';
    const text = `$${paid} of $${initial}`;
    return {
      width: 176,
      narrowWidth: 164,
      views: [meter({ label: 'paid out', text, value: paid, max: 1.2 * initial, limit: initial, status })],
    };
  },
  formatMessage(message) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if ('cell' in body) return `balance $${formatCell(body.cell)}`;
    if ('f' in body) return body.f === 'cas' ? `take $${getDebit(body)}` : 'balance?';
    if (kind === 'query') return 'balance?';
    if (kind === 'rejection') return 'error';
    if (kind !== 'answer') return 'stored';
    if (typeof body.value !== 'boolean') return `balance $${formatValue(body.value)}`;
    return body.value ? 'approved' : 'declined';
  },
  isRefusal(message) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    return kind === 'rejection' || (kind === 'answer' && body.value === false);
  },
});
