/** The words for the messages, operations, disk writes and timers of the replicated registers. */

import type { LaneLabels } from '#/engine/contracts';
import {
  defineLabels,
  formatOperand,
  type LabelTables,
  READ_WRITE_OPERATIONS,
  reply,
  TIMEOUT,
  withOperand,
} from '#/engine/contracts/labels';
import type { Json } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { type Cell, createCell } from './cell';
import { getCellFormatter } from './describe';
import type { RegisterDisk, RegisterMessages, RegisterSpec, ReplicaRecord } from './types';

/**
 * Creates a function that labels a disk write on the timeline, such as "100 → 40". For a list, the
 * label is only the new value.
 */
const createChangeLabeler =
  (spec: RegisterSpec): NonNullable<LaneLabels['change']> =>
  ({ key: diskKey, value }, before) => {
    if (diskKey !== 'register') return null;
    const newCells = (value as ReplicaRecord).cells;
    const oldCells = (before as ReplicaRecord | undefined)?.cells ?? {};
    const format = getCellFormatter({ ...spec, showsVersion: false });
    const labels = Object.entries(newCells).flatMap(([key, cell]) => {
      const oldCell: Cell | undefined = oldCells[key];
      if (oldCell && format(oldCell) === format(cell)) return [];
      if (spec.edit === 'add') return [format(cell)];
      return [`${format(oldCell ?? createCell(spec.initial))} → ${format(cell)}`];
    });
    return labels.length === 0 ? null : labels.join(', ');
  };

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

const { read, write } = READ_WRITE_OPERATIONS;

const shared: Pick<LabelTables<RegisterMessages, RegisterDisk>, 'messages' | 'writes' | 'timers'> = {
  messages: {
    read: 'read',
    write: 'write',
    cas: 'compare-and-set',
    add: 'new item',
    choose: 'new plan',
    forward: 'forwarded call',
    answer: reply('answer'),
    rejection: reply('error'),
    replicate: 'update',
    replicated: reply('acknowledgement'),
    query: 'read request',
    value: reply('read reply'),
    store: 'write request',
    stored: reply('write reply'),
  },
  writes: { register: formatRecord },
  timers: {
    'timeout of': TIMEOUT,
    'peer timeout of': TIMEOUT,
    resend: 'retry timer',
    'retry of': 'retry timer',
  },
};

export const createRegisterLabels = (spec: RegisterSpec) =>
  defineLabels<RegisterMessages, RegisterDisk>({
    ...shared,
    title: 'Register',
    operations: READ_WRITE_OPERATIONS,
    lanes: { change: createChangeLabeler(spec) },
  });

export const createBankLabels = (spec: RegisterSpec) =>
  defineLabels<RegisterMessages, RegisterDisk>({
    ...shared,
    title: 'Bank',
    messages: {
      ...shared.messages,
      read: 'balance request',
      write: 'new balance',
      cas: 'withdrawal',
      forward: 'forwarded withdrawal',
      query: 'balance request',
      value: reply('balance'),
      store: 'new balance',
      stored: reply('acknowledgement'),
    },
    operations: { read, write, cas: formatTransfer },
    lanes: { change: createChangeLabeler(spec), call: formatAccountCall },
  });

export const createPriceLabels = (spec: RegisterSpec) =>
  defineLabels<RegisterMessages, RegisterDisk>({
    ...shared,
    title: 'Price',
    messages: {
      ...shared.messages,
      write: 'new price',
      query: 'query',
      value: reply('price'),
      store: 'update',
      stored: reply('acknowledgement'),
    },
    operations: { read, write },
    lanes: { change: createChangeLabeler(spec) },
  });

export const createListLabels = (spec: RegisterSpec) =>
  defineLabels<RegisterMessages, RegisterDisk>({
    ...shared,
    title: 'Shopping list',
    messages: { ...shared.messages, replicate: 'list' },
    operations: { read, add: withOperand('addition') },
    lanes: { change: createChangeLabeler(spec), call: formatEditCall },
  });

export const createPlanLabels = (spec: RegisterSpec) =>
  defineLabels<RegisterMessages, RegisterDisk>({
    ...shared,
    title: 'Dinner plan',
    operations: { read, choose: withOperand('choice') },
    lanes: { change: createChangeLabeler(spec), call: formatEditCall },
  });
