/** The words for the messages, operations, disk writes and timers of the replicated registers. */

import type { LaneLabels } from '#/engine/contracts';
import {
  defineLabels,
  fitMessage,
  formatOperand,
  type LabelTables,
  READ_WRITE_OPERATIONS,
  refusal,
  reply,
  TIMEOUT,
  withOperand,
} from '#/engine/contracts/labels';
import type { Json } from '#/engine/sim';
import { formatCount, formatValue } from '#/engine/text';
import { getDebit } from './bank-facts';
import type { Cell } from './cell';
import { formatCell, formatListCell, formatResult, formatStamp } from './describe';
import type { ClientRequest, RegisterDisk, RegisterMessages, ReplicaRecord } from './types';

const EDIT_PREFIXES: Readonly<Record<string, string>> = { choose: '', add: '+ ', remove: '− ' };

/** Labels an edit with the new plan, or the item added or removed. */
export const formatEditCall: NonNullable<LaneLabels['call']> = ({ f, value }) =>
  Object.hasOwn(EDIT_PREFIXES, f) ? `${EDIT_PREFIXES[f]}${formatValue(value)}` : null;

/** Labels a compare-and-set on an account as a withdrawal or deposit. */
const formatAccountCall: NonNullable<LaneLabels['call']> = ({ f, value }, result) => {
  const change = Array.isArray(value) ? value : (value as { value?: Json } | null)?.value;
  if (f !== 'cas' || !Array.isArray(change)) return null;
  const amount = Number(change[0]) - Number(change[1]);
  if (result?.as === 'error') return 'gets an error';
  if (result?.as !== 'value') return amount > 0 ? `wants $${amount}` : `pays $${-amount}`;
  if (amount < 0) return result.value === false ? 'refused' : `paid $${-amount}`;
  return result.value === false ? 'gets nothing' : `gets $${amount}`;
};

/** Formats a replica's write as its keys and their latest values, such as "stores feed “hello”". */
function formatRecord({ cells }: ReplicaRecord): string {
  const values = Object.entries(cells).map(
    ([key, { versions }]) => `${key && `${key} `}${formatOperand(versions.map(({ value }) => value))}`,
  );
  return values.length === 0 ? 'notes which call it has served' : `stores ${values.join(', ')}`;
}

/** Deposits and withdrawals are compare-and-set operations on the balance. */
function formatTransfer(change: Json): string {
  const [before, after] = [change].flat();
  const withdrawn = Number(before) - Number(after);
  return withdrawn > 0 ? `withdrawal of ${withdrawn}` : `deposit of ${-withdrawn}`;
}

type CellMessage = { readonly cell: Cell };

const formatStore = ({ cell }: CellMessage) => fitMessage(`store ${formatCell(cell)}`, 'store');
const formatHeld = ({ cell }: CellMessage) => fitMessage(`has ${formatCell(cell)}`, 'value');
const formatBalance = ({ cell }: CellMessage) => `balance $${formatCell(cell)}`;
const formatPlans = ({ cell }: CellMessage) =>
  cell.versions.length > 1
    ? formatCount(cell.versions.length, 'plan')
    : `${formatCell(cell)} ${formatStamp(cell)}`;

const formatRequest = ({ f, value }: ClientRequest) =>
  f === 'read' ? f : fitMessage(`${f} ${formatValue(value)}`, f);
const formatBankRequest = (request: ClientRequest) =>
  request.f === 'cas' ? `take $${getDebit(request)}` : 'balance?';

function formatBankAnswer({ value }: RegisterMessages['answer']): string {
  if (typeof value !== 'boolean') return `balance $${formatValue(value)}`;
  return value ? 'approved' : 'declined';
}

const { read, write } = READ_WRITE_OPERATIONS;

const shared: Pick<
  LabelTables<RegisterMessages, RegisterDisk>,
  'icons' | 'messages' | 'writes' | 'timers'
> = {
  icons: { replica: 'database', client: 'user' },
  messages: {
    read: 'read',
    write: { noun: 'write', text: formatRequest },
    cas: { noun: 'compare-and-set', text: formatRequest },
    add: { noun: 'new item', text: formatRequest },
    choose: { noun: 'new plan', text: formatRequest },
    forward: { noun: 'forwarded call', text: formatRequest },
    answer: reply('answer', ({ value }) => fitMessage(`ok: ${formatResult(value)}`, 'ok')),
    rejection: refusal('error'),
    replicate: { noun: 'update', text: formatStore },
    replicated: reply('acknowledgement', 'stored'),
    query: { noun: 'read request', text: 'query' },
    value: reply('read reply', formatHeld),
    store: { noun: 'write request', text: formatStore },
    stored: reply('write reply', 'stored'),
  },
  writes: { register: formatRecord },
  timers: {
    'timeout of': TIMEOUT,
    'peer timeout of': TIMEOUT,
    resend: 'retry timer',
    'retry of': 'retry timer',
  },
};

export const registerLabels = defineLabels<RegisterMessages, RegisterDisk>({
  ...shared,
  title: 'Register',
  operations: READ_WRITE_OPERATIONS,
});

export const bankLabels = defineLabels<RegisterMessages, RegisterDisk>({
  ...shared,
  title: 'Bank',
  messages: {
    ...shared.messages,
    read: { noun: 'balance request', text: 'balance?' },
    write: 'new balance',
    answer: {
      noun: 'answer',
      text: formatBankAnswer,
      isReply: true,
      isRefusal: ({ value }) => value === false,
    },
    replicate: { noun: 'update', text: formatBalance },
    cas: { noun: 'withdrawal', text: formatBankRequest },
    forward: { noun: 'forwarded withdrawal', text: formatBankRequest },
    query: { noun: 'balance request', text: 'balance?' },
    value: reply('balance', formatBalance),
    store: { noun: 'new balance', text: formatBalance },
    stored: reply('acknowledgement', 'stored'),
  },
  operations: { read, write, cas: formatTransfer },
  lanes: { call: formatAccountCall },
});

export const priceLabels = defineLabels<RegisterMessages, RegisterDisk>({
  ...shared,
  title: 'Price',
  messages: {
    ...shared.messages,
    write: { noun: 'new price', text: formatRequest },
    query: 'query',
    value: reply('price', formatHeld),
    store: { noun: 'update', text: formatStore },
    stored: reply('acknowledgement', 'stored'),
  },
  operations: { read, write },
});

export const listLabels = defineLabels<RegisterMessages, RegisterDisk>({
  ...shared,
  title: 'Shopping list',
  icons: { replica: 'phone', client: 'user' },
  messages: {
    ...shared.messages,
    replicate: { noun: 'list', text: ({ cell }) => fitMessage(formatListCell(cell), 'list') },
    replicated: reply('acknowledgement', 'received'),
  },
  operations: { read, add: withOperand('addition') },
  lanes: { call: formatEditCall },
});

export const planLabels = defineLabels<RegisterMessages, RegisterDisk>({
  ...shared,
  title: 'Dinner plan',
  icons: { replica: 'phone', client: 'user' },
  messages: {
    ...shared.messages,
    replicate: { noun: 'update', text: formatPlans },
    replicated: reply('acknowledgement', 'received'),
  },
  operations: { read, choose: withOperand('choice') },
  lanes: { call: formatEditCall },
});
