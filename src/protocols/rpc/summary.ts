/** The result sentence for one call: what was charged, compared with what the client knows. */

import type { MessageView, View } from '#/sim';
import { getNodeDisk, getNodeState, getRoleNodes } from '../selectors';
import type { Summarizer, Summary } from '../summarizer';
import type { ClientState } from './client';
import type { RpcDisk } from './types';

const isInFlight = (view: View, kinds: readonly string[]): boolean =>
  view.messages.some(({ kind, status }: MessageView) => kinds.includes(kind) && status !== 'held');

function summarize({ view }: { readonly view: View }): Summary {
  const client = getRoleNodes(view, 'client')[0];
  const state = getNodeState<ClientState>(client);
  const charges = (getNodeDisk<RpcDisk>(getRoleNodes(view, 'server')[0]).ledger ?? []).length;
  const values = { client: client?.id ?? 'client', charges };
  const calls = Object.values(state?.calls ?? {});
  const call = calls.at(-1);
  if (!state) return { outcome: charges === 0 ? 'down, not charged' : 'down, charged', values };
  if (!call) return { outcome: 'nothing asked', values };
  const receipts = calls.filter(({ response }) => response === 'receipt').length;
  if (call.response === null) {
    if (charges > receipts) {
      const isReplyInFlight = isInFlight(view, ['receipt', 'error']);
      if (isInFlight(view, ['charge'])) return { outcome: 'charged, asked again', values };
      return { outcome: isReplyInFlight ? 'charged, answer on its way' : 'charged, silence', values };
    }
    return {
      outcome: call.retry.attempts > 1 ? 'asked again' : 'asked',
      values: { ...values, amount: call.amount },
    };
  }
  if (receipts === charges && call.response === 'receipt') return { outcome: 'charged and known', values };
  if (call.response === 'receipt')
    return { outcome: 'charged more than known', values: { ...values, receipts } };
  if (call.response === 'error reply')
    return { outcome: charges === 0 ? 'declined' : 'charged, error', values };
  return { outcome: charges === 0 ? 'not charged, unknown' : 'charged, unknown', values };
}

export const chargeSummarizer: Summarizer = {
  outcomes: {
    'nothing asked': { text: 'Nothing has been asked yet.', tone: 'plain' },
    asked: { text: 'The {client} has asked for a charge of {amount}.', tone: 'waiting' },
    'asked again': { text: 'The {client} has heard nothing, and asks again.', tone: 'waiting' },
    'charged, answer on its way': { text: 'The card is charged. The answer is on its way.', tone: 'waiting' },
    'charged, silence': { text: 'The card is charged. The {client} doesn’t know.', tone: 'apart' },
    'charged, asked again': {
      text: 'Charged {charges|time|times} so far. Another request is on its way.',
      tone: 'waiting',
    },
    'charged and known': { text: 'Charged {charges|time|times}, and the {client} knows.', tone: 'good' },
    'charged more than known': {
      text: 'Charged {charges|time|times}. The {client} knows of {receipts}.',
      tone: 'bad',
    },
    declined: { text: 'Declined. Nothing was charged, and the {client} knows.', tone: 'good' },
    'charged, error': { text: 'Charged {charges|time|times}. The {client} got an error.', tone: 'apart' },
    'not charged, unknown': { text: 'Not charged. The {client} doesn’t know.', tone: 'apart' },
    'charged, unknown': { text: 'Charged {charges|time|times}. The {client} doesn’t know.', tone: 'apart' },
    'down, not charged': { text: 'Not charged. The {client} is down.', tone: 'plain' },
    'down, charged': { text: 'Charged {charges|time|times}. The {client} is down.', tone: 'apart' },
  },
  summarize,
};
