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

/** Returns the centre of a row on a node's screen. Row 0 is the title. */
const onScreen = (node: string, row: number): Point => [node === 'phone' ? 76 : 344, 105 + 25 * row];

function drawScreen(node: string, title: string, comments: readonly Token[]): Mark[] {
  const rows = comments.length > 0 ? comments.slice(0, MAX_COMMENTS) : [{ look: 'ghost' } as const];
  return [
    { type: 'token', at: onScreen(node, 1.56), width: 146, height: 104 },
    { type: 'text', at: onScreen(node, 0), text: title, isLight: true },
    ...rows.map(
      (row, i): Mark => ({
        type: 'token',
        at: onScreen(node, i + 1),
        width: 136,
        height: 23,
        size: 16,
        ...row,
      }),
    ),
  ];
}

function drawPhone(run: SceneRun, node: NodeView, comment: Comment | undefined): Mark[] {
  const { at, mark } = run;
  const timer = node.timers.at(-1);
  const rows: Token[] = comment
    ? [
        {
          text: formatComment(comment.orderNumber),
          look: 'tint',
          tone: comment.label === 'sent' ? 'stored' : 'plain',
        },
      ]
    : [];
  const marks: Mark[] = [
    { type: 'text', at: at('phone'), text: 'Phone', size: 16 },
    ...drawScreen('phone', 'you see', rows),
  ];
  const order = Object.values(getNodeState<AppState>(node)?.orders ?? {}).at(-1);
  if (order && order.attempts > 1 && !comment?.falseStatus) {
    const text = `try ${order.attempts}, same key`;
    marks.push({ type: 'text', at: onScreen('phone', 3.1), text, size: 16, isLight: true });
  }
  if (comment) {
    const { label, request, shown, falseStatus } = comment;
    const isFalse = label !== 'sending' && (label === 'sent') !== shown > 0;
    // A corrected label isn't green, so that the false one below it stands out.
    const trueTone = falseStatus ? 'plain' : LABEL_TONES[label];
    const tone = isFalse ? mark(request, LABEL_TONES[label]) : trueTone;
    marks.push({
      type: 'token',
      at: onScreen('phone', 2.1),
      text: label,
      size: 18,
      height: 26,
      look: 'solid',
      tone,
    });
    if (falseStatus && !isFalse) {
      const text = `said “${getStatusLabel(falseStatus)}”`;
      marks.push({
        type: 'text',
        at: onScreen('phone', 3.1),
        text,
        size: 16,
        tone: mark(request, 'plain'),
      });
    }
  }
  if (timer)
    marks.push({ type: 'timer', node: 'phone', dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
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
  const title = entries.length > MAX_COMMENTS ? `friends see ${entries.length}` : 'friends see';
  const isClosed = getNodeDisk<OrdersDisk>(node)['moved at'] !== undefined;
  const repeatRule = params.deduplication === 'never' ? '' : 'detects repeats';
  const rule = isClosed ? 'comments closed' : repeatRule;
  const marks: Mark[] = [
    { type: 'text', at: at('server'), text: 'Server', size: 16 },
    { type: 'text', at: at('server', 32, -40), align: 'end', text: rule, size: 16, isLight: true },
    ...drawScreen('server', title, rows),
  ];
  return marks.map((own) => ({ ...own, node: 'server' }));
}

export const commentScene: Scene = {
  size: [420, 198],
  maxBend: 24,
  place: () => ({
    phone: { at: [42, 50], shape: 'circle', size: [60, 60] },
    server: { at: [384, 50], shape: 'circle', size: [60, 60] },
  }),

  draw(run) {
    const [phone, server] = run.view.nodes as [NodeView, NodeView];
    const comment = measureComments(run.history).all.findLast(({ isForgotten }) => !isForgotten);
    const mood = getNodeDisk<OrdersDisk>(server).ledger?.length ? 'pleased' : 'calm';
    const nora: Mark[] = [
      { type: 'person', at: [246, 174], name: 'Nora', mood, size: 46 },
      { type: 'text', at: [220, 187], text: 'Nora', size: 16, align: 'end', isLight: true, alt: '' },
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
