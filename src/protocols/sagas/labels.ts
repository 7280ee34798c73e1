/** The words for the messages, operations, disk writes and timers of a saga. */

import { defineLabels, refusal, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { CoordinatorDisk } from './coordinator';
import type { SagaMessages } from './params';
import type { ServiceDisk } from './service';

type TransactionState = NonNullable<ServiceDisk[string]>;

const STEP_PHRASES: Readonly<Record<TransactionState, string>> = {
  done: 'books it',
  rejected: 'notes that it is full',
  compensated: 'notes that the trip is cancelled',
};

export const sagaLabels = defineLabels<SagaMessages, CoordinatorDisk & ServiceDisk>({
  title: 'Sagas',
  icons: { coordinator: 'globe', flight: 'plane', hotel: 'hotel' },
  messages: {
    transaction: { noun: 'booking request', text: 'book' },
    compensation: { noun: 'cancellation', text: 'cancel' },
    done: reply('confirmation', 'booked'),
    rejected: refusal('refusal', 'full'),
    compensated: reply('cancellation reply', 'cancelled'),
  },
  operations: { book: 'trip' },
  // A service has a key for each saga.
  writes({ key, value }) {
    if (key === 'log')
      return `writes “${(value as unknown as CoordinatorDisk['log'][number]).status}” to its log`;
    return value === null ? 'cancels it' : STEP_PHRASES[value as TransactionState];
  },
  timers: { 'wait for': TIMEOUT, 'retry for': 'retry timer' },
  lanes: {
    call: (_call, observation) =>
      observation === null ? 'a trip' : String(observation.value ?? 'no answer'),
  },
});
