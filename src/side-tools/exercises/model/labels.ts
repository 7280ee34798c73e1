/** The wording of an exercise's runs. It is generic, because Faultline doesn't know the learner's protocol. */

import type { Labels, LaneLabels, ListLines, RunAtCursor } from '#/engine/contracts';
import { fitMessage, TIMEOUT, withOperand } from '#/engine/contracts/labels';
import { getEffects } from '#/engine/contracts/spec';
import type { Json, NodeView } from '#/engine/sim';
import type { Exercise, Output } from './exercise';
import type { LearnerState } from './roles';
import { type Envelope, REPLY_SUFFIX, RESERVED_PREFIX } from './sandbox/effects';

const MAX_TEXT_LENGTH = 18;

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

type Lines = ReturnType<ListLines>;

function listOutput(
  name: string,
  output: Output,
  { id, durable }: NodeView,
  { history, mark }: RunAtCursor,
): Lines {
  const entries = (durable[RESERVED_PREFIX + name] ?? []) as readonly Json[];
  const texts = output.showsLatest
    ? ((entries.at(-1) ?? []) as readonly string[])
    : entries.map((entry) => formatEntry(output, entry));
  const writes = getEffects(history, RESERVED_PREFIX + name).filter(({ node }) => node === id);
  // A lost disk takes the earliest entries with it.
  return texts.map((text, i) => ({
    text,
    tone: mark(output.showsLatest ? writes.at(-1) : writes.at(i - texts.length), 'stored'),
  }));
}

/** Lists the calls that have started. A node runs one at a time. */
function listCalls({ id }: NodeView, { history, mark }: RunAtCursor): Lines {
  const requests = history.requests.filter(({ node }) => node === id);
  const firstOpen = requests.findIndex(({ outcome }) => outcome === 'open');
  return requests.slice(0, firstOpen < 0 ? undefined : firstOpen + 1).map((request) => {
    const call = formatCall(request.f, request.value);
    const { outcome, observation } = request;
    if (outcome === 'open') return { text: `${call} …`, tone: mark(request, 'waiting') };
    if (observation?.as !== 'value') return { text: `crashed: ${call}`, tone: mark(request, 'plain') };
    const answer = truncate(formatBriefly(observation.value), 10) || 'done';
    // The answer matters more than the call's argument.
    const text = `${truncate(call, MAX_TEXT_LENGTH - answer.length)} → ${answer}`;
    return { text, tone: mark(request, 'ok') };
  });
}

/** Shares the lines of a node's box among its outputs and calls. Each shows its latest entries. */
export function listLines({ outputs }: Exercise, node: NodeView, run: RunAtCursor, maxLines: number): Lines {
  const state = node.state as LearnerState | null;
  const status = state?.hasFailed ? 'error' : state?.label;
  const head: Lines = status ? [{ text: status, tone: 'plain' }] : [];
  const lists = Object.entries(outputs)
    .filter(([, { nodes }]) => nodes.includes(node.id))
    .map(([name, output]) => ({ label: output.label, lines: listOutput(name, output, node, run) }));
  const calls = listCalls(node, run);
  const callCount = Math.min(calls.length, lists.length > 0 ? 1 : maxLines - head.length);
  const share = Math.floor((maxLines - head.length - callCount) / lists.length);
  const entries = lists.flatMap(({ label, lines }): Lines => {
    if (lines.length === 0) return [{ text: `${label}: empty` }];
    const count = Math.max(1, share - 1);
    const heading = lines.length > count ? `${label} (${lines.length})` : label;
    return [...(share > 1 ? [{ text: heading }] : []), ...lines.slice(-count)];
  });
  return [...head, ...entries, ...calls.slice(calls.length - callCount)];
}

/** A label has only a body's values, and those of `{ term: 1, ok: true }` would mean nothing. */
const needsFieldNames = (body: Json | undefined): boolean =>
  typeof body === 'object' &&
  body !== null &&
  Object.values(body).some((value) => typeof value === 'boolean');

function formatEnvelope(kind: string, { body, error }: Envelope): string {
  if (needsFieldNames(body)) return kind.endsWith(REPLY_SUFFIX) ? 'reply' : truncate(kind);
  if (!kind.endsWith(REPLY_SUFFIX)) return fitMessage(formatCall(kind, body ?? null), truncate(kind));
  if (error !== undefined) return 'error';
  return fitMessage(formatBriefly(body) || (body === undefined ? 'ok' : JSON.stringify(body)), 'reply');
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
  icons: {},
  messageKinds: [],
  operationNames: [
    ...new Set([...exercise.calls.map(([, , name]) => name), ...exercise.extraCalls.map(([, name]) => name)]),
  ],
  getMessage: (kind) => ({
    noun: kind,
    text: (body) => formatEnvelope(kind, body as Envelope),
    isReply: kind.endsWith(REPLY_SUFFIX),
    isRefusal: (body) => (body as Envelope).error !== undefined,
  }),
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
