/** The scene of a card payment: what Nora's browser has, opposite what the service has charged. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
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
  if (payment.outcome === 'failed') return ['declined', 'failed'];
  // Silence isn't a failure: the outcome is unknown.
  return payment.observation?.as === 'error' ? ['error', 'failed'] : ['no answer', 'waiting'];
}

interface Spot {
  readonly at: Point;
  readonly size: number;
}

type Layout = Readonly<Record<keyof typeof WIDE, Spot>>;

const spot = (x: number, y: number, size: number): Spot => ({ at: [x, y], size });

const WIDE = {
  nora: spot(66, 176, 128),
  statement: spot(70, 262, 15),
  browser: spot(183, 176, 88),
  window: spot(183, 176, 54),
  browserName: spot(183, 106, 19),
  receipt: spot(183, 280, 64),
  answer: spot(183, 338, 18),
  service: spot(660, 176, 112),
  card: spot(660, 176, 70),
  serviceName: spot(660, 98, 19),
  charges: spot(660, 282, 84),
  total: spot(660, 338, 18),
};

const NARROW: Layout = {
  nora: spot(58, 72, 108),
  statement: spot(66, 146, 15),
  browser: spot(166, 72, 84),
  window: spot(166, 72, 50),
  browserName: spot(286, 28, 17),
  receipt: spot(286, 74, 52),
  answer: spot(286, 118, 18),
  service: spot(166, 338, 84),
  card: spot(166, 338, 52),
  serviceName: spot(286, 294, 17),
  charges: spot(286, 340, 64),
  total: spot(286, 384, 18),
};

const COMPACT: Layout = {
  nora: spot(120, 148, 64),
  statement: spot(83, 204, 15),
  browser: spot(83, 66, 62),
  window: spot(83, 66, 38),
  browserName: spot(83, 14, 16),
  receipt: spot(48, 135, 42),
  answer: spot(48, 171, 15),
  service: spot(335, 66, 62),
  card: spot(335, 66, 40),
  serviceName: spot(335, 14, 16),
  charges: spot(335, 135, 54),
  total: spot(335, 171, 15),
};

function drawBrowser(run: SceneRun, layout: Layout): Mark[] {
  const { view, mark } = run;
  const node = 'browser';
  const payment = getPayment(run);
  const [text, tone] = describeAnswer(payment);
  const count = payment?.outcome === 'ok' ? 1 : 0;
  const timer = view.nodes[0]?.timers.find(({ name }) => name === getTimeoutTimerName(String(payment?.id)));
  const seesOvercharge = run.hasEnded && getCharges(run).length > 1 && mark(getCharges(run), false);
  const mood = seesOvercharge ? 'upset' : getMood(payment);
  const marks: Mark[] = [
    // Nora belongs to no node, so she stays if her browser crashes.
    { type: 'person', ...layout.nora, name: 'Nora', mood },
    { type: 'glyph', node, ...layout.window, glyph: 'browser' },
    { type: 'text', node, ...layout.browserName, text: 'Browser' },
    { type: 'glyph', node, ...layout.receipt, glyph: 'receipt', count, tone },
    { type: 'text', node, ...layout.answer, text, tone: mark(payment, tone) },
  ];
  if (seesOvercharge) marks.push(drawStatement(formatTotal(run), layout.statement.at));
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks;
}

function drawService(run: SceneRun, layout: Layout): Mark[] {
  const { mark } = run;
  const node = 'payment';
  const charges = getCharges(run);
  const text = `${formatTotal(run)} charged`;
  const tone = mark(charges, charges.length > 0 ? 'stored' : 'plain');
  return [
    { type: 'glyph', node, ...layout.card, glyph: 'card' },
    { type: 'text', node, ...layout.serviceName, text: 'Payment service' },
    ...drawCharges(run, charges, layout.charges.at, layout.charges.size),
    { type: 'text', node, ...layout.total, text, tone },
  ];
}

const placeNode = ({ at, size }: Spot) => ({ at, shape: 'circle', size: [size, size] }) as const;
const place = ({ browser, service }: Layout) => ({
  browser: placeNode(browser),
  payment: placeNode(service),
});
const draw = (run: SceneRun, layout: Layout) => [...drawBrowser(run, layout), ...drawService(run, layout)];

export const chargeScene: Scene = {
  place: (pick) => place(pick(WIDE, NARROW)),
  draw: (run) => draw(run, run.pick(WIDE, NARROW)),

  drawMessage(message) {
    const { kind, body } = asMessage<RpcMessages>(message);
    if (kind === 'charge') return { text: `charge $${body.amount}`, tone: 'stored', look: 'solid', size: 18 };
    return kind === 'receipt'
      ? { glyph: 'receipt', size: 52 }
      : { text: body.code, tone: 'failed', size: 18 };
  },

  describeEvent({ trigger, entries, before }) {
    const has = (type: EntryType) => entries.some((entry) => entry.type === type);
    if (trigger.type === 'invoked') return 'The browser asks for a charge.';
    if (has('persisted')) {
      const isRepeat = before.nodes.some(({ durable }) => durable.ledger !== undefined);
      return isRepeat
        ? 'The service treats the request as a new purchase, and charges the card again.'
        : 'The service charges the card, and sends a receipt.';
    }
    if (trigger.node !== 'browser') return null;
    if (has('late')) return 'The browser is no longer waiting, and ignores this reply.';
    if (trigger.type === 'delivered') return 'The browser has its answer, and stops waiting.';
    if (has('sent')) return 'The browser times out, and asks again.';
    return has('completed') ? 'The browser times out, and gives up.' : null;
  },
};

/** Low enough for a puzzle's frame on a phone, even twice. */
export const compactChargeScene: Scene = {
  ...chargeScene,
  size: [418, 218],
  maxBend: 23,
  place: () => place(COMPACT),
  draw: (run) => [
    // What each side knows is on a card below its node.
    ...['browser', 'payment'].map(
      (node): Mark => ({ type: 'token', at: run.at(node, 0, 80), width: 156, height: 84 }),
    ),
    ...draw(run, COMPACT),
  ],
  drawMessage(message, run) {
    const token = chargeScene.drawMessage(message, run);
    return { ...token, size: token?.glyph ? 32 : 16 };
  },
};
