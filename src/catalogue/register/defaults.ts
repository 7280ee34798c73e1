/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const bank = {
  protocol: 'bank',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    read: { short: 'R?', shape: 'square', words: 'balance request' },
    write: { short: 'W', shape: 'square', words: 'new balance' },
    cas: { short: 'TAKE', shape: 'square', words: 'withdrawal' },
    forward: { short: 'FWD', shape: 'square', words: 'forwarded withdrawal' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
    refusal: { short: 'ERR', shape: 'circle', words: 'error' },
    replicate: { short: 'UPD', shape: 'diamond', words: 'update' },
    replicated: { short: 'ACK', shape: 'circle', words: 'acknowledgement' },
    query: { short: 'ASK', shape: 'hexagon', words: 'balance request' },
    value: { short: 'BAL', shape: 'circle', words: 'balance' },
    store: { short: 'PUT', shape: 'diamond', words: 'new balance' },
    stored: { short: 'OK', shape: 'circle', words: 'acknowledgement' },
  },
  observe: 'ends',
} as const;

export const dinnerPlan = {
  protocol: 'dinner-plan',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    read: { short: 'R?', shape: 'square', words: 'question' },
    choose: { short: 'NEW', shape: 'square', words: 'new plan' },
    answer: { short: 'OK', shape: 'circle', words: 'answer' },
    replicate: { short: 'UPD', shape: 'diamond', words: 'update' },
    replicated: { short: 'ACK', shape: 'circle', words: 'acknowledgement' },
  },
  observe: 'values',
} as const;

export const price = {
  protocol: 'price',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    read: { short: '?', shape: 'square', words: 'question' },
    write: { short: 'NEW', shape: 'square', words: 'new price' },
    answer: { short: 'OK', shape: 'circle', words: 'answer' },
    refusal: { short: 'ERR', shape: 'circle', words: 'error' },
    query: { short: 'ASK', shape: 'hexagon', words: 'question to another copy' },
    value: { short: 'HAS', shape: 'circle', words: 'price' },
    store: { short: 'UPD', shape: 'diamond', words: 'update' },
    stored: { short: 'ACK', shape: 'circle', words: 'acknowledgement' },
  },
  observe: 'values',
} as const;

export const register = {
  protocol: 'register',
  faults: faults(toMessages, toNodes, 'set', 'invoke'),
  kinds: {
    read: { short: 'READ', shape: 'square', words: 'read' },
    write: { short: 'W', shape: 'square', words: 'write' },
    forward: { short: 'FWD', shape: 'square', words: 'forwarded read' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
    refusal: { short: 'ERR', shape: 'circle', words: 'error' },
    replicate: { short: 'UPD', shape: 'diamond', words: 'update' },
    replicated: { short: 'ACK', shape: 'circle', words: 'acknowledgement' },
  },
  observe: 'ends',
} as const;

export const shoppingList = {
  protocol: 'shopping-list',
  faults: faults(toMessages, toNodes, 'clock', 'set', 'invoke'),
  kinds: {
    read: { short: 'R?', shape: 'square', words: 'question' },
    add: { short: 'ADD', shape: 'square', words: 'new item' },
    answer: { short: 'OK', shape: 'circle', words: 'answer' },
    replicate: { short: 'LIST', shape: 'diamond', words: 'list' },
    replicated: { short: 'ACK', shape: 'circle', words: 'acknowledgement' },
  },
  observe: 'values',
} as const;
