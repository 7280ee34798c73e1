/** A client saves notes on a server. */

import type { Message, Operation, OperationRecord, Role, View } from '#/sim';
import { of } from '../by-role';
import type { ProtocolModule } from '../module';

/** The server writes first, and answers afterwards. */
const server: Role = {
  init: () => null,
  onMessage(ctx, _state, { from, body }: Message) {
    const { call, note } = body as { call: string; note: string };
    ctx.append('notes', note);
    ctx.send(from, 'saved', call);
  },
};

/** The client waits for an answer until its timer runs out. */
const client: Role = {
  init: () => null,
  onInvoke(ctx, _state, { id, value }: Operation) {
    for (const to of ctx.nodes('server')) ctx.send(to, 'save', { call: id, note: value });
    ctx.after('timeout', Number(ctx.params.timeoutUs), id);
  },
  onMessage(ctx, _state, { body }: Message) {
    ctx.cancel('timeout');
    ctx.complete(String(body), 'ok', { as: 'value', value: 'saved' });
  },
  onTimer(ctx, _state, { data }) {
    ctx.complete(String(data), 'unknown', { as: 'timeout' });
  },
};

const stored = (view: View) => of(view, 'server').flatMap(({ durable }) => (durable.notes ?? []) as string[]);
const known = (calls: readonly OperationRecord[]) => calls.filter(({ outcome }) => outcome === 'ok');

export const notes: ProtocolModule = {
  protocol: {
    name: 'notes',
    roles: { client, server },
    /** The faults under which it keeps its promises. */
    assumes: ['drop', 'delay', 'cut', 'mend', 'rule'],
    params: { timeoutUs: 200_000 },
  },
  /** Names for the end of a run, by which claims and questions speak of it. */
  observers: { stored: (view) => `${stored(view).length} stored` },
  /** The sentence under the picture, at any moment of a run. */
  tellers: {
    saved: {
      outcomes: {
        same: { says: '{stored|note|notes} stored, and the client knows.', tone: 'good' },
        apart: { says: '{stored|note|notes} stored. The client knows of {known}.', tone: 'apart' },
      },
      read({ view, operations }) {
        const numbers = { stored: stored(view).length, known: known(operations).length };
        return { outcome: numbers.stored === numbers.known ? 'same' : 'apart', numbers };
      },
    },
  },
  /** What it promises. The tests try to break each promise. */
  properties: {
    'saved means stored': {
      words: 'A note that the client knows to be saved is on the server.',
      holds: (view, calls) => known(calls).every(({ value }) => stored(view).includes(String(value))),
    },
  },
  leavesOut: ['The server never runs out of space.'],
  choices: {},
};
