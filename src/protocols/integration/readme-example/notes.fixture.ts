/** A client saves notes on a server. */

import { defineLabels, formatOperand, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { ProtocolModule } from '#/engine/contracts/module';
import type { Scene } from '#/engine/contracts/scene';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec } from '#/engine/contracts/spec';
import { defineProtocol, type OperationRecord, type Role, type View } from '#/engine/sim';
import { formatCount } from '#/engine/text';

interface Messages {
  save: { call: string; note: string };
  saved: { call: string };
}

interface Params {
  timeoutUs: number;
}

interface Disk {
  notes: readonly string[];
}

/** Writes first and replies second. */
const server: Role<null, Messages, Params, Disk> = {
  init: () => null,
  onMessage(ctx, _state, { from, kind, body }) {
    if (kind !== 'save') return;
    ctx.append('notes', body.note);
    ctx.send(from, 'saved', { call: body.call });
  },
};

/** Waits for the reply until the timeout. */
const client: Role<null, Messages, Params, Disk> = {
  init: () => null,
  onInvoke(ctx, _state, { id, value }) {
    for (const to of ctx.nodes('server')) ctx.send(to, 'save', { call: id, note: String(value) });
    ctx.after('timeout', ctx.params.timeoutUs, id);
  },
  onMessage(ctx, _state, { body }) {
    ctx.cancel('timeout');
    ctx.complete(body.call, 'ok', { as: 'value', value: 'saved' });
  },
  onTimer(ctx, _state, { data }) {
    ctx.complete(String(data), 'unknown', { as: 'timeout' });
  },
};

const getNotes = (view: View) =>
  getRoleNodes(view, 'server').flatMap((node) => getNodeDisk<Disk>(node).notes ?? []);
const getConfirmed = (ops: readonly OperationRecord[]) => ops.filter(({ outcome }) => outcome === 'ok');

const notesSpec = defineSpec({
  requests: { noun: ['note', 'notes'] },
  measure(run) {
    const confirmed = getConfirmed(run.operations);
    return {
      confirmed: confirmed.length,
      lost: confirmed.filter(({ value }) => !getNotes(run.view).includes(String(value))),
    };
  },
  safety: {
    'saved means stored': {
      findViolation: ({ lost }) =>
        lost.length > 0
          ? { text: `The server lost ${formatCount(lost.length, 'saved note')}.`, involved: lost }
          : null,
    },
  },
  // That every request is answered needs no property.
  liveness: {},
  describeSuccess: ({ confirmed }) => `The client was told of ${formatCount(confirmed, 'saved note')}.`,
});

const labels = defineLabels<Messages, Disk>({
  title: 'Notes',
  icons: { client: 'browser' },
  messages: { save: 'note', saved: reply('answer', 'saved') },
  operations: { save: (note) => `note ${formatOperand(note)}` },
  writes: { notes: { append: (note) => `stores ${formatOperand(note)}` } },
  timers: { timeout: TIMEOUT },
});

const notesScene: Scene = {
  place: (pick) => ({
    laptop: { at: pick([110, 190], [180, 70]), shape: 'circle', size: [110, 110] },
    server: { at: pick([650, 190], [180, 330]), shape: 'database', size: [110, 110] },
  }),
  draw({ view, history, at, mark }) {
    const text = formatCount(getNotes(view).length, 'note');
    // Red only if the result names one of these operations as harmed.
    const tone = mark(history.operations, 'stored' as const);
    return [
      { type: 'text', node: 'laptop', at: at('laptop'), text: 'Laptop' },
      { type: 'text', node: 'server', at: at('server'), text, tone },
    ];
  },
  drawMessage: ({ kind }) => (kind === 'save' ? { glyph: 'document' } : { text: 'saved', tone: 'ok' }),
};

export const notes: ProtocolModule = {
  protocol: defineProtocol<Messages, Params, Disk>({
    name: 'notes',
    roles: { client, server },
    // The faults under which the properties must hold.
    assumes: ['drop', 'delay', 'cut', 'heal', 'rule'],
    params: { timeoutUs: 200_000 },
  }),
  // Judges every run: for the stage, claims, questions, the fuzzer and the model checker.
  specs: { saved: notesSpec },
  // The words in the log and on the timeline, and the icons and messages of pictures' lanes.
  labels,
  // What the stage draws. A scenario without a scene gets plain boxes.
  scenes: { notes: notesScene },
  limitations: ['The server never runs out of space.'],
  choices: {},
};
