/** The scene of a comment: your phone's screen with its label, beside what friends see on the server. */

import { getMessageText } from '#/engine/contracts/labels';
import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects, isErased } from '#/engine/contracts/spec';
import type { EntryType, NodeView } from '#/engine/sim';
import type { AppState } from './app';
import { type Comment, getStatusLabel, measureComments } from './comment-spec';
import { commentLabels, formatComment } from './labels';
import type { LedgerEntry, OrdersDisk } from './types';

const MAX_COMMENTS = 3;
const LABEL_TONES = { sending: 'waiting', sent: 'ok', 'not sent': 'failed', refused: 'failed' } as const;

const PLACES = { phone: [76, 70], server: [344, 70] } as const;
type Screen = keyof typeof PLACES;

/** Returns the centre of a row on a node's screen. Row 1 is the first under the photo. */
const onScreen = (node: Screen, row: number): Point => [PLACES[node][0], 66 + 25 * row];

function drawScreen(node: Screen, title: string, comments: readonly Token[]): Mark[] {
  // A full list of comments takes the photo's place.
  const isFull = comments.length >= MAX_COMMENTS;
  return [
    { type: 'text', at: onScreen(node, -1.9), text: title },
    ...(isFull ? [] : [{ type: 'glyph', at: onScreen(node, -0.52), glyph: 'photo', size: 54 } as const]),
    ...comments.slice(0, MAX_COMMENTS).map(
      (row, i): Mark => ({
        type: 'token',
        at: onScreen(node, isFull ? i : i + 1),
        width: 132,
        height: 23,
        ...row,
      }),
    ),
  ];
}

function drawPhone(run: SceneRun, node: NodeView, comment: Comment | undefined): Mark[] {
  const { mark } = run;
  const rows: Token[] = comment
    ? [
        {
          text: formatComment(comment.orderNumber),
          look: 'tint',
          tone: comment.label === 'sent' ? 'stored' : 'plain',
        },
      ]
    : [];
  const marks = drawScreen('phone', 'Your phone', rows);
  const order = Object.values(getNodeState<AppState>(node)?.orders ?? {}).at(-1);
  if (order && order.attempts > 1 && !comment?.falseStatus) {
    const text = `try ${order.attempts}, same key`;
    marks.push({ type: 'text', at: onScreen('phone', 3.5), text, size: 16, isLight: true });
  }
  if (comment) {
    const { label, request, shown, falseStatus } = comment;
    const isFalse = label !== 'sending' && (label === 'sent') !== shown > 0;
    // A corrected label isn't green, so that the false one below it stands out.
    const trueTone = falseStatus ? 'plain' : LABEL_TONES[label];
    const tone = isFalse ? mark(request, LABEL_TONES[label]) : trueTone;
    marks.push({
      type: 'token',
      at: onScreen('phone', 2.08),
      text: label,
      glyph: node.timers.length > 0 && label === 'sending' ? 'hourglass' : undefined,
      size: 16,
      height: 26,
      look: 'solid',
      tone,
    });
    if (falseStatus && !isFalse) {
      const text = `said “${getStatusLabel(falseStatus)}”`;
      marks.push({
        type: 'text',
        at: onScreen('phone', 3.5),
        text,
        size: 16,
        tone: mark(request, 'plain'),
      });
    }
  }
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

/** @param hasLabel False if the phone has forgotten its label, so that only the comment can show the harm. */
function drawServer(run: SceneRun, node: NodeView, hasLabel: boolean): Mark[] {
  const { at, mark, history, params } = run;
  const entries = getEffects<LedgerEntry>(history, 'ledger').filter((entry) => !isErased(history, entry));
  const rows = entries.map(
    (entry, i): Token => ({
      text: formatComment(entry.value.orderNumber),
      look: 'tint',
      tone: i > 0 || !hasLabel ? mark(entry, 'stored') : 'stored',
    }),
  );
  const title = entries.length > MAX_COMMENTS ? `Server: ${entries.length} copies` : 'Server';
  const isClosed = getNodeDisk<OrdersDisk>(node)['moved at'] !== undefined;
  const repeatRule = params.deduplication === 'never' ? '' : 'detects repeats';
  const rule = isClosed ? 'comments closed' : repeatRule;
  const marks: Mark[] = [
    { type: 'text', at: at('server', -79, 56), align: 'end', text: rule, size: 14, isLight: true },
    ...drawScreen('server', title, rows),
  ];
  if (rows.length < 2) {
    const text = rows.length > 0 ? 'friends see this' : 'no comments';
    marks.push({ type: 'text', at: onScreen('server', rows.length + 1.1), text, isLight: true });
  }
  return marks.map((own) => ({ ...own, node: 'server' }));
}

export const commentScene: Scene = {
  size: [420, 204],
  maxBend: 24,
  place: () => ({
    phone: { at: PLACES.phone, shape: 'box', size: [148, 136] },
    server: { at: PLACES.server, shape: 'box', size: [148, 136] },
  }),

  draw(run) {
    const [phone, server] = run.view.nodes as [NodeView, NodeView];
    const comment = measureComments(run.history).all.findLast(({ isForgotten }) => !isForgotten);
    const mood = getNodeDisk<OrdersDisk>(server).ledger?.length ? 'pleased' : 'calm';
    const nora: Mark[] = [
      { type: 'arrow', at: [344, 139], to: [344, 157] },
      { type: 'person', at: [344, 182], name: 'Nora', mood, size: 42 },
      { type: 'text', at: [372, 188], text: 'Nora', size: 16, align: 'start', isLight: true, alt: '' },
    ];
    return [...drawPhone(run, phone, comment), ...drawServer(run, server, comment !== undefined), ...nora];
  },

  drawMessage(message, context) {
    const replyTone = message.kind === 'confirmation' ? 'ok' : 'failed';
    const tone = message.kind === 'order' ? 'stored' : replyTone;
    const text = message.kind === 'order' ? 'comment' : getMessageText(commentLabels, message, context);
    return { text, tone, look: 'solid', size: 16 };
  },

  describeEvent({ trigger, entries }) {
    const has = (type: EntryType) => entries.some((entry) => entry.type === type);
    if (trigger.type === 'invoked')
      return trigger.node === 'server'
        ? 'The server now refuses every request.'
        : 'Your phone sends the comment.';
    if (trigger.type === 'timer fired')
      return has('sent') ? 'Your phone times out, and tries again.' : 'Your phone gives up.';
    if (trigger.type !== 'delivered') return null;
    if (trigger.node === 'phone') {
      if (!has('completed')) return 'Your phone is no longer waiting for an answer.';
      return `Your phone says “${trigger.kind === 'confirmation' ? 'sent' : 'refused'}”, and stops trying.`;
    }
    if (has('persisted')) return 'The server posts the comment, and says so.';
    return entries.some((entry) => entry.type === 'sent' && entry.kind === 'confirmation')
      ? 'The server recognises the repeat, and says “I have it” again.'
      : 'The server refuses, without checking whether it has this comment.';
  },
};
