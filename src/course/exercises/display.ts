/** The cards and labels of an exercise. They are generic, because the lab doesn't know the learner's protocol. */

import type { Card, Display, DisplayRun, Labels, LaneLabels } from '#/engine/contracts';
import { fitMessage, type Item, type ListView, list } from '#/engine/contracts/display';
import { TIMEOUT, withOperand } from '#/engine/contracts/labels';
import { getEffects } from '#/engine/contracts/spec';
import type { Json, NodeView } from '#/engine/sim';
import type { Exercise, Output } from './exercise';
import { LEARNER_ROLE, type LearnerState } from './roles';
import { type Envelope, REPLY_SUFFIX, RESERVED_PREFIX } from './sandbox/effects';

const MAX_TEXT_LENGTH = 18;
const MAX_LABEL_LENGTH = 10;

const truncate = (text: string, length = MAX_TEXT_LENGTH) =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

/** Formats a value without its field names. A UUID is cut to four digits. */
export function formatBriefly(value: Json | undefined): string {
  if (value === null || value === undefined) return '';
  if (typeof value !== 'object') return String(value).replace(/\b([\da-f]{4})[\da-f]{4}-[\da-f-]{27}/g, '$1');
  const parts = Object.values(value).slice(0, 8).map(formatBriefly);
  // Without the comma, “1 7” would read as one number.
  return parts
    .filter(Boolean)
    .join(Array.isArray(value) ? ',' : ' ')
    .replace(/(\d) (?=\d)/g, '$1, ');
}

const formatEntry = (output: Output, value: Json): string =>
  truncate(output.format?.(value as never) ?? formatBriefly(value));

const formatCall = (name: string, body: Json): string => `${name} ${formatBriefly(body)}`.trim();

function getOutputView(
  name: string,
  output: Output,
  { id, durable }: NodeView,
  rows: number,
  { history, mark }: DisplayRun,
): ListView {
  const entries = (durable[RESERVED_PREFIX + name] ?? []) as readonly Json[];
  const texts = output.showsLatest
    ? ((entries.at(-1) ?? []) as readonly string[]).map((text) => truncate(text))
    : entries.map((entry) => formatEntry(output, entry));
  const writes = getEffects(history, RESERVED_PREFIX + name).filter(({ node }) => node === id);
  // A lost disk takes the earliest entries with it.
  const items = texts.map(
    (text, i): Item => ({
      text,
      status: mark(output.showsLatest ? writes.at(-1) : writes.at(i - texts.length), undefined),
    }),
  );
  return list({ label: output.label, hasCompactLabel: true, rows, items, emptyText: 'empty' });
}

function getCallsView(
  { id }: NodeView,
  { history, mark }: DisplayRun,
  rows: number,
  isOptional: boolean,
): ListView {
  const requests = history.requests.filter(({ node }) => node === id);
  const firstOpen = requests.findIndex(({ outcome }) => outcome === 'open');
  const items = requests.map(({ f, value, outcome, observation }, i): Item => {
    const text = truncate(formatCall(f, value));
    if (outcome === 'open') return i > firstOpen ? { text, note: 'queued' } : { text, status: 'waiting' };
    if (observation?.as !== 'value') return { text, note: 'crashed', status: 'gone' };
    const note = `→ ${truncate(formatBriefly(observation.value), 10) || 'done'}`;
    // A narrow card omits a note that doesn't fit, and the answer matters more than the call's name.
    const isCrowded = text.length + note.length > MAX_TEXT_LENGTH && observation.value !== null;
    return { text: (isCrowded && truncate(formatBriefly(value))) || text, note };
  });
  const marked = items.map((item, i): Item => ({ ...item, status: mark(requests[i], item.status) }));
  return list({ label: 'Calls', rows, items: marked, emptyText: 'no calls', isOptional });
}

/** A label has only a body's values, and those of `{ term: 1, ok: true }` would mean nothing. */
const needsFieldNames = (body: Json | undefined): boolean =>
  typeof body === 'object' &&
  body !== null &&
  Object.values(body).some((value) => typeof value === 'boolean');

export function createDisplay(exercise: Exercise): Display {
  const isCrowded = exercise.nodes.length === 5 || (exercise.nodes.length > 2 && !exercise.links);
  const rows = exercise.nodes.length === 2 ? 4 : exercise.nodes.length === 5 ? 2 : 3;
  const getCard = (node: NodeView, run: DisplayRun): Card => {
    const { icon = 'server', service } = exercise.nodes.find(({ id }) => id === node.id) ?? {};
    const outputs = Object.entries(exercise.outputs)
      .filter(([, { nodes }]) => nodes.includes(node.id))
      .map(([name, output]) => getOutputView(name, output, node, output.rows ?? rows, run));
    const hasCalls = outputs.length === 0 || exercise.calls.some(([, id]) => id === node.id);
    const state = node.state as LearnerState | null;
    const label = state?.hasFailed ? 'error' : truncate(state?.label ?? '', MAX_LABEL_LENGTH);
    return {
      icon,
      role: service ? 'lab' : label,
      width: isCrowded ? 152 : 196,
      narrowWidth: exercise.nodes.length === 5 ? 132 : 156,
      views: [
        ...outputs,
        ...(hasCalls ? [getCallsView(node, run, outputs.length > 0 ? 1 : rows, outputs.length > 0)] : []),
      ],
    };
  };
  const roles = [LEARNER_ROLE, ...exercise.nodes.map(({ id }) => id)];
  return {
    cards: Object.fromEntries(roles.map((role) => [role, getCard])),
    formatMessage({ kind, body: envelope }) {
      const { body, error } = envelope as Envelope;
      if (needsFieldNames(body)) return kind.endsWith(REPLY_SUFFIX) ? 'reply' : truncate(kind);
      if (!kind.endsWith(REPLY_SUFFIX)) return fitMessage(formatCall(kind, body ?? null), truncate(kind));
      if (error !== undefined) return 'error';
      return fitMessage(formatBriefly(body) || (body === undefined ? 'ok' : JSON.stringify(body)), 'reply');
    },
    isRefusal: ({ body }) => (body as Envelope).error !== undefined,
  };
}

const createLaneLabels = ({ outputs }: Exercise): LaneLabels => ({
  call({ f, value }, observation) {
    const answer = observation?.as === 'value' ? formatBriefly(observation.value) : '';
    return truncate(formatCall(f, value)) + (answer && ` → ${truncate(answer, 10)}`);
  },
  change({ key, value }) {
    const output = key.startsWith(RESERVED_PREFIX) && outputs[key.slice(RESERVED_PREFIX.length)];
    return output ? formatEntry(output, value) || 'empty' : null;
  },
});

/** The learner chooses the names of messages and disk keys, so they are shown as they are. */
export const createLabels = (exercise: Exercise): Labels => ({
  title: exercise.title,
  topic: null,
  messageKinds: [],
  operationNames: [
    ...new Set([...exercise.calls.map(([, , name]) => name), ...exercise.extraCalls.map(([, name]) => name)]),
  ],
  getMessage: (kind) => ({ label: kind, isReply: kind.endsWith(REPLY_SUFFIX) }),
  formatOperation: ({ f, value }) => withOperand(f)(value),
  formatWrite: ({ key }) =>
    key.startsWith(RESERVED_PREFIX)
      ? `adds an entry to “${key.slice(RESERVED_PREFIX.length)}”`
      : `writes ${key} to its disk`,
  // The sandbox names a timer after the function that set it, with a number: "sleep 2".
  getTimer: (name) =>
    name.startsWith('timeout ') ? TIMEOUT : { noun: `${name} timer`, firedVerb: 'goes off' },
  lanes: createLaneLabels(exercise),
});
