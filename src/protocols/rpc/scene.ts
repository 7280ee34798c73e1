/** The scene of a card payment: what Nora's browser has, opposite what the service has charged. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { EntryType, RequestRecord } from '#/engine/sim';
import { getTimeoutTimerName } from './client';
import { drawCharges, drawStatement } from './draw-charges';
import type { Charge, RpcMessages } from './types';

const getPayment = ({ history }: SceneRun) => history.requests.findLast(({ id }) => id !== null);
const getCharges = ({ history }: SceneRun) => getEffects<Charge>(history, 'ledger');
const formatTotal = (run: SceneRun) =>
  `$${getCharges(run).reduce((sum, { value }) => sum + value.amount, 0)}`;

function describeAnswer(payment: RequestRecord | undefined): readonly [string, SceneTone] {
  if (!payment) return ['not sent', 'plain'];
  if (payment.outcome === 'open') return ['waiting', 'waiting'];
  if (payment.outcome === 'ok') return ['receipt', 'ok'];
  if (payment.outcome === 'failed') return ['declined', 'plain'];
  return [payment.observation?.as === 'error' ? 'error' : 'no answer', 'waiting'];
}

function drawBrowser(run: SceneRun): Mark[] {
  const { view, at, pick, mark } = run;
  const node = 'browser';
  const payment = getPayment(run);
  const [text, tone] = describeAnswer(payment);
  const count = payment?.outcome === 'ok' ? 1 : 0;
  const timer = view.nodes[0]?.timers.find(({ name }) => name === getTimeoutTimerName(String(payment?.id)));
  const seesOvercharge = run.hasEnded && getCharges(run).length > 1 && mark(getCharges(run), false);
  const mood = seesOvercharge ? 'upset' : getMood(payment);
  const marks: Mark[] = [
    // Nora belongs to no node, so she stays if her browser crashes.
    { type: 'person', at: pick([66, 176], [58, 72]), name: 'Nora', mood, size: pick(128, 108) },
    { type: 'glyph', node, at: at(node), glyph: 'browser', size: pick(54, 50) },
    {
      type: 'text',
      node,
      at: pick(at(node, 0, -70), at(node, 120, -44)),
      text: 'Browser',
      size: pick(19, 17),
    },
    {
      type: 'glyph',
      node,
      at: pick(at(node, 0, 104), at(node, 120, 2)),
      glyph: 'receipt',
      size: pick(64, 52),
      count,
      tone,
    },
    {
      type: 'text',
      node,
      at: pick(at(node, 0, 162), at(node, 120, 46)),
      text,
      size: 18,
      tone: mark(payment, tone),
    },
  ];
  if (seesOvercharge) marks.push(drawStatement(formatTotal(run), pick([70, 262], [66, 146])));
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks;
}

function drawService(run: SceneRun): Mark[] {
  const { at, pick, mark } = run;
  const node = 'payment';
  const charges = getCharges(run);
  const text = `${formatTotal(run)} charged`;
  const tone = mark(charges, charges.length > 0 ? 'stored' : 'plain');
  return [
    { type: 'glyph', node, at: at(node), glyph: 'card', size: pick(70, 52) },
    {
      type: 'text',
      node,
      at: pick(at(node, 0, -78), at(node, 120, -44)),
      text: 'Payment service',
      size: pick(19, 17),
    },
    ...drawCharges(run, charges, pick(at(node, 0, 106), at(node, 120, 2)), pick(84, 64)),
    { type: 'text', node, at: pick(at(node, 0, 162), at(node, 120, 46)), text, size: 18, tone },
  ];
}

export const chargeScene: Scene = {
  place: (pick) => ({
    browser: { at: pick([183, 176], [166, 72]), shape: 'circle', size: pick([88, 88], [84, 84]) },
    payment: { at: pick([660, 176], [166, 338]), shape: 'circle', size: pick([112, 112], [84, 84]) },
  }),

  draw: (run) => [...drawBrowser(run), ...drawService(run)],

  drawMessage(message) {
    const { kind, body } = asMessage<RpcMessages>(message);
    if (kind === 'charge') return { text: `charge $${body.amount}`, tone: 'stored', look: 'solid', size: 18 };
    return kind === 'receipt'
      ? { glyph: 'receipt', size: 52 }
      : { text: body.code, tone: 'waiting', size: 18 };
  },

  describeEvent({ trigger, entries, before }) {
    const has = (type: EntryType) => entries.some((entry) => entry.type === type);
    if (trigger.type === 'invoked') return 'The browser asks for a charge.';
    if (has('persisted')) {
      const isRepeat = before.nodes.some(({ durable }) => durable.ledger !== undefined);
      return isRepeat
        ? 'The service takes the request for a new purchase, and charges the card again.'
        : 'The service charges the card, and sends a receipt.';
    }
    if (trigger.node !== 'browser') return null;
    if (has('late')) return 'The browser is no longer waiting, and ignores this reply.';
    if (trigger.type === 'delivered') return 'The browser has its answer, and stops waiting.';
    if (has('sent')) return 'The browser times out, and asks again.';
    return has('completed') ? 'The browser times out, and gives up.' : null;
  },
};
