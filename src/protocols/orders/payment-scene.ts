/** The scene of a payment with an idempotency key: Nora's tries, opposite the service's charges and saved keys. */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { EntryType, NodeView } from '#/engine/sim';
import { drawCharges, drawStatement } from '../rpc/draw-charges';
import { type AppState, getTimeoutTimerName } from './app';
import { getRequests, isConfirmed, measureOrders } from './order-outcomes';
import { createMarks, getCustomerMood } from './scenes/order-marks';
import type { LedgerEntry, OrdersDisk, OrdersMessages } from './types';

function drawPhone(run: SceneRun, node: NodeView): Mark[] {
  const { at, mark, history } = run;
  const { text, person, token } = createMarks(run, 'phone');
  const { histories, fulfilled: paid } = measureOrders(history);
  const order = Object.values(getNodeState<AppState>(node)?.orders ?? {}).at(-1);
  const timer = node.timers.find(({ name }) => name === getTimeoutTimerName(order?.orderNumber ?? 0));
  const hasReceipt = order !== undefined && isConfirmed(order);
  let status = '';
  if (hasReceipt) status = 'receipt';
  else if (timer) status = 'waiting';
  else if (order) status = 'no receipt';
  const unconfirmedTone = timer ? 'waiting' : 'failed';
  const tone = mark(getRequests(histories), hasReceipt ? 'ok' : unconfirmedTone);
  const seesOvercharge = run.hasEnded && mark(getEffects(history, 'ledger'), false);
  const mood = seesOvercharge ? 'upset' : getCustomerMood(histories);
  const marks = [
    person([0, -9], 'Nora', mood, 52),
    text([0, 25], 'Nora', { size: 15 }),
    text([0, 64], status, { size: 17, tone }),
  ];
  if (order)
    marks.push(text([0, 86], `key ${order.orderNumber}, try ${order.attempts}`, { size: 15, isLight: true }));
  if (seesOvercharge) marks.push(drawStatement(`$${paid}`, at('phone', 16, -62)));
  if (timer && history.requests.some(({ f }) => f === 'pay again' || f === 'resend'))
    marks.push(
      token([-42, -66], 'Error? I’ll press Pay again', { align: 'start', size: 15, tail: at('phone') }),
    );
  if (timer)
    marks.push({ type: 'timer', node: 'phone', dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

/** Returns what the service made of the latest request, until its next crash. */
function getDecision({ getRecentEntries, history, now, params }: SceneRun): Token | null {
  const entries = getRecentEntries(now).filter(({ node }) => node === 'till');
  const last = entries.findLast(({ type }) => type === 'delivered' || type === 'crashed');
  if (last?.type !== 'delivered') return null;
  if (params.deduplication === 'never') return { text: 'I don’t check keys' };
  const { body } = asMessage<Pick<OrdersMessages, 'order'>>(last);
  const isKnown = entries.some(({ type, event }) => type === 'sent' && event === last.event);
  const keys = new Set(getEffects<LedgerEntry>(history, 'ledger').map(({ value }) => value.orderNumber));
  if (keys.size > 1) return { text: `I didn’t know key ${[...keys].at(-1)}`, tone: 'waiting' };
  if (isKnown) return { text: `I know key ${body.orderNumber}`, tone: keys.size > 0 ? 'ok' : 'waiting' };
  const reply = entries.findLast(({ type, id }) => type === 'sent' && id > last.id);
  const isRolledBack =
    reply && !entries.some(({ type, event }) => type === 'persisted' && event === reply.event);
  if (isRolledBack) return { text: 'No second charge', tone: 'ok' };
  return { text: `I didn’t know key ${body.orderNumber}` };
}

function formatKeys(keys: readonly number[]): string {
  if (keys.length > 1) return `${keys.length} keys`;
  if (keys.length > 0) return `key ${keys[0]}`;
  return 'no key';
}

function drawService(run: SceneRun, node: NodeView): Mark[] {
  const { at, mark, history, params } = run;
  const { fulfilled: paid, confirmedUnfulfilled } = measureOrders(history);
  const charges = getEffects<LedgerEntry>(history, 'ledger');
  const isAtomic = params.deduplication === 'with the work';
  const disk = getNodeDisk<OrdersDisk>(node);
  const keys = [
    ...new Set(((isAtomic ? disk.ledger : disk.keys) ?? []).map(({ orderNumber }) => orderNumber)),
  ];
  const keyText = formatKeys(keys);
  const tone = mark([...charges, ...getRequests(confirmedUnfulfilled)], paid > 0 ? 'stored' : 'plain');
  // The two writes stand in the order in which the service makes them.
  const [chargesY, keysY] = params.deduplication === 'before the work' ? [22, -44] : [-40, 42];
  const decision = getDecision(run);
  // Each of the service's timers is a request that has passed the check of its key.
  const jobs = node.timers.length;
  const isFirstCharge = jobs > 0 && charges.length === 0;
  // What is on disk belongs to no node, so that it doesn't fade in a crash.
  const marks: Mark[] = [
    { type: 'text', node: 'till', at: at('till', 0, -76), text: 'Payments', size: 16 },
    ...(isFirstCharge ? [] : drawCharges(run, charges, at('till', 0, chargesY), 59)),
    { type: 'text', at: at('till', 0, chargesY + 36), text: `$${paid} charged`, size: 16, tone },
    ...(keys.length === 2 ? [-23, 23] : [0]).map(
      (offset, _, places): Mark => ({
        type: 'glyph',
        at: at('till', offset, keysY),
        glyph: 'key',
        size: 42,
        count: keys.length / places.length,
      }),
    ),
    {
      type: 'text',
      at: at('till', 0, keysY + 28),
      text: `${keyText} saved`,
      size: 16,
      tone: keys.length > 0 ? 'stored' : 'plain',
    },
  ];
  if (jobs > 0)
    marks.push(
      { type: 'body', node: 'till', tone: 'stored' },
      {
        type: 'token',
        node: 'till',
        at: at('till', 0, chargesY + (isFirstCharge ? 0 : 57)),
        text: jobs > 1 ? `charging… ×${jobs}` : 'charging…',
        tone: 'stored',
        look: 'solid',
        size: 15,
        height: 22,
      },
    );
  if (decision)
    marks.push({
      type: 'token',
      node: 'till',
      at: at('till', 70, -121),
      align: 'end',
      size: 15,
      tail: at('till'),
      ...decision,
    });
  return marks;
}

function describeService({ trigger, entries, after }: SceneEvent): string | null {
  const has = (type: EntryType) => entries.some((entry) => entry.type === type);
  const writes = (key: string) => entries.some((entry) => entry.type === 'persisted' && entry.key === key);
  if (trigger.type === 'restarted') return 'It restarts with only what it had saved.';
  if (trigger.type === 'delivered') {
    if (has('sent')) return 'Payments finds the key, so it charges nothing and only sends a receipt.';
    if (writes('keys'))
      return has('crashed') ? 'Payments saves the key.' : 'Payments saves the key, and starts the charge.';
    return has('crashed') ? 'The request arrives.' : 'Payments finds no saved key, so it starts a charge.';
  }
  if (!writes('ledger'))
    return has('sent') ? 'The second charge has the same key, so the database cancels it.' : null;
  const charges = getNodeDisk<OrdersDisk>(after.nodes.find(({ id }) => id === 'till')).ledger ?? [];
  if (charges.length > 1) return 'The card is charged again.';
  return writes('keys') || after.params.deduplication === 'with the work'
    ? 'Payments finishes the charge, and saves the key.'
    : 'Payments finishes the charge.';
}

export const paymentScene: Scene = {
  size: [380, 242],
  maxBend: 20,
  place: () => ({
    phone: { at: [50, 141], shape: 'circle', size: [80, 80] },
    till: { at: [306, 141], shape: 'box', size: [144, 192] },
  }),

  draw(run) {
    const [phone, till] = run.view.nodes as [NodeView, NodeView];
    return [...drawPhone(run, phone), ...drawService(run, till)];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    if (kind !== 'order' || !('amount' in body)) return { glyph: 'receipt', size: 28 };
    const tone = body.orderNumber === 1 ? 'stored' : 'waiting';
    return { text: `pay $${body.amount}, key ${body.orderNumber}`, tone, look: 'solid', size: 15 };
  },

  describeEvent(event) {
    const { trigger, entries } = event;
    if (trigger.node === 'till') return describeService(event);
    if (trigger.type === 'invoked') return 'Nora pays.';
    if (trigger.type === 'delivered') return 'Nora has a receipt, so her phone sends nothing more.';
    return entries.some(({ type }) => type === 'sent')
      ? 'Nora’s phone times out, and retries.'
      : 'Nora’s phone times out, and gives up.';
  },
};
