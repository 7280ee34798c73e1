/** The scene of a card payment: what the browser has, opposite what the service has charged. */

import type { Mark, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { EntryType, RequestRecord } from '#/engine/sim';
import { getTimeoutTimerName } from './client';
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

/** Draws a node's name, and the one thing that it has, with a word. */
function drawSide(
  run: SceneRun,
  node: string,
  name: string,
  thing: Partial<Mark>,
  text: string,
  tone?: SceneTone,
) {
  const { at, pick } = run;
  return [
    { type: 'text', node, at: pick(at(node, 0, -98), at(node, 150, -42)), text: name, size: 19 },
    { type: 'glyph', node, at: pick(at(node, 0, 124), at(node, 150, 6)), size: pick(68, 54), ...thing },
    { type: 'text', node, at: pick(at(node, 0, 178), at(node, 150, 50)), text, size: 18, tone },
  ] as Mark[];
}

export const chargeScene: Scene = {
  place: (pick) => ({
    browser: { at: pick([110, 156], [110, 68]), shape: 'circle', size: pick([136, 136], [96, 96]) },
    payment: { at: pick([650, 156], [110, 338]), shape: 'circle', size: pick([136, 136], [96, 96]) },
  }),

  draw(run) {
    const { view, at, pick, mark } = run;
    const payment = getPayment(run);
    const charges = getCharges(run);
    const [answer, answerTone] = describeAnswer(payment);
    const timer = view.nodes[0]?.timers.find(({ name }) => name === getTimeoutTimerName(String(payment?.id)));
    const receipt = { glyph: 'receipt', count: payment?.outcome === 'ok' ? 1 : 0, tone: answerTone } as const;
    const money = { glyph: 'banknote', count: charges.length } as const;
    const chargeTone = mark(charges, charges.length > 0 ? 'stored' : 'plain');
    return [
      { type: 'glyph', node: 'browser', at: at('browser'), glyph: 'browser', size: pick(80, 58) },
      ...(timer
        ? [{ type: 'timer', node: 'browser', dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt } as const]
        : []),
      ...drawSide(run, 'browser', 'Browser', receipt, answer, mark(payment, answerTone)),
      { type: 'glyph', node: 'payment', at: at('payment'), glyph: 'card', size: pick(80, 58) },
      ...drawSide(run, 'payment', 'Payment service', money, `${formatTotal(run)} charged`, chargeTone),
    ];
  },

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

  summarize: (run) => `${formatTotal(run)} charged, ${describeAnswer(getPayment(run))[0]}`,
};
