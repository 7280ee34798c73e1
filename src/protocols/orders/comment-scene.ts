/** The scene of a comment: your phone's screen with its label, beside what friends see on the server. */

import { getMessageText } from '#/engine/contracts/labels';
import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeDisk } from '#/engine/contracts/selectors';
import { getEffects, isErased } from '#/engine/contracts/spec';
import type { EntryType, NodeView } from '#/engine/sim';
import { type Comment, getStatusLabel, measureComments } from './comment-spec';
import { commentLabels, formatComment } from './labels';
import type { LedgerEntry, OrdersDisk } from './types';

const MAX_COMMENTS = 3;
const LABEL_TONES = { sending: 'waiting', sent: 'ok', 'not sent': 'plain', refused: 'plain' } as const;

/** Returns a place on a node's screen, from its top centre. */
const onScreen = ({ pick }: SceneRun, node: string, dy: number): Point => [
  node === 'phone' ? pick(130, 88) : pick(630, 272),
  pick(146, 160) + dy,
];

/** Draws Nora's photo with comments below it. */
function drawScreen(run: SceneRun, node: string, title: string, comments: readonly Token[]): Mark[] {
  const { pick } = run;
  const width = pick(212, 146);
  const rows = comments.length > 0 ? comments.slice(0, MAX_COMMENTS) : [{ look: 'ghost' } as const];
  return [
    { type: 'token', at: onScreen(run, node, 114), width: width + 20, height: 228 },
    { type: 'text', at: onScreen(run, node, 20), text: title, isLight: true },
    { type: 'glyph', at: onScreen(run, node, 66), glyph: 'photo', size: 68 },
    ...rows.map(
      (row, i): Mark => ({
        type: 'token',
        at: onScreen(run, node, 124 + 38 * i),
        width,
        height: 33,
        size: pick(19, 17),
        ...row,
      }),
    ),
  ];
}

function drawPhone(run: SceneRun, { timers }: NodeView, comment: Comment | undefined): Mark[] {
  const { at, pick, mark } = run;
  const timer = timers.at(-1);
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
    { type: 'text', at: at('phone'), text: 'Phone', size: pick(19, 17) },
    ...drawScreen(run, 'phone', 'you see', rows),
  ];
  if (comment) {
    const { label, request, shown, falseStatus } = comment;
    const isFalse = label !== 'sending' && (label === 'sent') !== shown > 0;
    const tone = isFalse ? mark(request, LABEL_TONES[label]) : LABEL_TONES[label];
    marks.push({
      type: 'token',
      at: onScreen(run, 'phone', 182),
      text: label,
      size: 24,
      look: 'solid',
      tone,
    });
    if (falseStatus && !isFalse) {
      const text = `was “${getStatusLabel(falseStatus)}”`;
      marks.push({
        type: 'text',
        at: onScreen(run, 'phone', 214),
        text,
        size: 15,
        tone: mark(request, 'plain'),
      });
    }
  }
  if (timer)
    marks.push(
      { type: 'timer', node: 'phone', dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt },
      { type: 'text', at: at('phone', 0, pick(-64, -60)), text: 'timeout', size: 15, isLight: true },
    );
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawServer(run: SceneRun, node: NodeView): Mark[] {
  const { at, pick, mark, history, params } = run;
  const entries = getEffects<LedgerEntry>(history, 'ledger').filter((entry) => !isErased(history, entry));
  const rows = entries.map(
    (entry, i): Token => ({
      text: formatComment(entry.value.orderNumber),
      look: 'tint',
      tone: i > 0 ? mark(entry, 'stored') : 'stored',
    }),
  );
  const title = entries.length > MAX_COMMENTS ? `friends see ${entries.length}` : 'friends see';
  const isClosed = getNodeDisk<OrdersDisk>(node)['moved at'] !== undefined;
  const repeatRule = params.deduplication === 'never' ? '' : 'ignores repeats';
  const rule = isClosed ? 'refuses all' : repeatRule;
  const marks: Mark[] = [
    { type: 'text', at: at('server'), text: 'Server', size: pick(19, 17) },
    { type: 'text', at: at('server', 0, pick(-64, -60)), text: rule, size: 15, isLight: true },
    ...drawScreen(run, 'server', title, rows),
  ];
  return marks.map((own) => ({ ...own, node: 'server' }));
}

export const commentScene: Scene = {
  place: (pick) => ({
    phone: { at: pick([130, 84], [54, 88]), shape: 'circle', size: pick([88, 88], [78, 78]) },
    server: { at: pick([630, 84], [304, 88]), shape: 'circle', size: pick([88, 88], [78, 78]) },
  }),

  draw(run) {
    const [phone, server] = run.view.nodes as [NodeView, NodeView];
    const comment = measureComments(run.history).all.findLast(({ isForgotten }) => !isForgotten);
    return [...drawPhone(run, phone, comment), ...drawServer(run, server)];
  },

  drawMessage(message, context) {
    const replyTone = message.kind === 'confirmation' ? 'ok' : 'waiting';
    const tone = message.kind === 'order' ? 'stored' : replyTone;
    return { text: getMessageText(commentLabels, message, context), tone, look: 'solid' };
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
