/** What one call has come to: what was charged, against what the caller knows of it. */

import type { MessageView, View } from '#/sim';
import { of } from '../by-role';
import type { Reading, Teller } from '../telling';
import type { ClientState } from './client';
import { chargesOf } from './server';

const isOnItsWay = (view: View, kinds: readonly string[]): boolean =>
  view.messages.some(({ kind, status }: MessageView) => kinds.includes(kind) && status !== 'held');

function read({ view }: { readonly view: View }): Reading {
  const client = of(view, 'client')[0];
  const state = client?.state as unknown as ClientState | null;
  const charges = chargesOf(of(view, 'server')[0]?.durable ?? {}).length;
  const numbers = { client: client?.id ?? 'client', charges };
  const calls = Object.values(state?.calls ?? {});
  const call = calls.at(-1);
  if (!state) return { outcome: charges === 0 ? 'down, not charged' : 'down, charged', numbers };
  if (!call) return { outcome: 'nothing asked', numbers };
  const receipts = calls.filter(({ saw }) => saw === 'receipt').length;
  if (call.saw === null) {
    if (charges > receipts) {
      const told = isOnItsWay(view, ['receipt', 'error']);
      if (isOnItsWay(view, ['charge'])) return { outcome: 'charged, asked again', numbers };
      return { outcome: told ? 'charged, answer on its way' : 'charged, silence', numbers };
    }
    return {
      outcome: call.retry.tries > 1 ? 'asked again' : 'asked',
      numbers: { ...numbers, amount: call.amount },
    };
  }
  if (receipts === charges && call.saw === 'receipt') return { outcome: 'charged and known', numbers };
  if (call.saw === 'receipt')
    return { outcome: 'charged more than known', numbers: { ...numbers, receipts } };
  if (call.saw === 'error reply') return { outcome: charges === 0 ? 'declined' : 'charged, error', numbers };
  return { outcome: charges === 0 ? 'not charged, unknown' : 'charged, unknown', numbers };
}

export const charged: Teller = {
  outcomes: {
    'nothing asked': { says: 'Nothing has been asked yet.', tone: 'plain' },
    asked: { says: 'The {client} has asked for a charge of {amount}.', tone: 'waiting' },
    'asked again': { says: 'The {client} has heard nothing, and asks again.', tone: 'waiting' },
    'charged, answer on its way': { says: 'The card is charged. The answer is on its way.', tone: 'waiting' },
    'charged, silence': { says: 'The card is charged. The {client} doesn’t know.', tone: 'apart' },
    'charged, asked again': {
      says: 'Charged {charges|time|times} so far. Another request is on its way.',
      tone: 'waiting',
    },
    'charged and known': { says: 'Charged {charges|time|times}, and the {client} knows.', tone: 'good' },
    'charged more than known': {
      says: 'Charged {charges|time|times}. The {client} knows of {receipts}.',
      tone: 'bad',
    },
    declined: { says: 'Declined. Nothing was charged, and the {client} knows.', tone: 'good' },
    'charged, error': { says: 'Charged {charges|time|times}. The {client} got an error.', tone: 'apart' },
    'not charged, unknown': { says: 'Not charged. The {client} doesn’t know.', tone: 'apart' },
    'charged, unknown': { says: 'Charged {charges|time|times}. The {client} doesn’t know.', tone: 'apart' },
    'down, not charged': { says: 'Not charged. The {client} is down.', tone: 'plain' },
    'down, charged': { says: 'Charged {charges|time|times}. The {client} is down.', tone: 'apart' },
  },
  read,
};
