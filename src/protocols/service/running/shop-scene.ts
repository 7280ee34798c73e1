/** The scene of a running shop: two crowds of visitors, the shop's threads, and a switch on its wire to Payments. */

import type { Mark, Mood, SceneRun, SceneTone } from '#/engine/contracts';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { ANSWER, drawNote, drawText } from '../load-marks';
import type { ServiceParams } from '../params';
import { BREAKER_MODES, drawSwitch } from '../scenes/breaker-switch';
import type { ServerState } from '../server';
import type { ServiceMessages } from '../types';
import type { ShopFacts } from './shop-judge';
import { type Ending, THREADS } from './visit';

const THREAD_PITCH = 31;

const PAYMENT_TEXTS: Readonly<Record<Ending, string>> = {
  answer: 'told “paid”',
  full: 'refused',
  open: 'refused',
  late: 'unknown',
  silence: 'no answer',
};

/** Draws the person who stands for a crowd, with how its latest visit ended. */
export function drawCrowd(
  node: string,
  name: string,
  text: string,
  isServed: boolean,
  { at, getName }: SceneRun,
): Mark[] {
  const mood: Mood = isServed ? 'calm' : 'annoyed';
  const tone: SceneTone = isServed ? 'ok' : 'waiting';
  return [
    drawText(node, at(node, 0, -32), getName(node), { size: 15 }),
    { type: 'person', node, at: at(node), name, mood, size: 46 },
    drawText(node, at(node, 0, 33), text, { size: 14, tone }),
  ];
}

function drawThreads({ threads }: ShopFacts, { at }: SceneRun): Mark[] {
  const node = 'shop';
  return [
    ...threads.flatMap((isBlocked, index): Mark[] => {
      const place = at(node, -51 + THREAD_PITCH * (index % 2), -16 + THREAD_PITCH * Math.floor(index / 2));
      const box = { type: 'token', node, at: place, width: 27, height: 27 } as const;
      return isBlocked
        ? [
            { ...box, tone: 'waiting', look: 'tint' },
            { type: 'glyph', node, at: place, glyph: 'hourglass', size: 18, tone: 'waiting' },
          ]
        : [box];
    }),
    drawNote(node, at(node, -35, 41), 'threads', {
      alt: `${threads.filter(Boolean).length} of ${THREADS} threads wait for Payments`,
    }),
    { type: 'glyph', node, at: at(node, -60, 67), glyph: 'hourglass', size: 15, tone: 'waiting' },
    drawNote(node, at(node, -50, 67), '= waits for a reply', { align: 'start', alt: '' }),
  ];
}

function drawBreaker({ view, at }: SceneRun): Mark[] {
  const node = 'shop';
  const mode = getNodeState<ServerState>(view.nodes.find(({ id }) => id === node))?.caller?.breaker.mode;
  if (!mode || !getRunParams<ServiceParams>(view).breaker) return [];
  const style = { size: 14, tone: BREAKER_MODES[mode].tone };
  return [
    ...drawSwitch(node, at(node, 20, 3), mode),
    drawText(node, at(node, 38, 27), 'breaker', style),
    drawText(node, at(node, 38, 42), mode, style),
  ];
}

export const shopScene: RunningSystem<ShopFacts>['scene'] = {
  size: [400, 200],

  place: () => ({
    readers: { at: [38, 44], shape: 'none', size: [44, 44] },
    buyers: { at: [38, 156], shape: 'none', size: [44, 44] },
    shop: { at: [182, 108], shape: 'box', size: [152, 164] },
    payments: { at: [363, 108], shape: 'box', size: [72, 64] },
  }),

  draw(facts, run) {
    const { at } = run;
    const { readers = 'answer', buyers = 'answer' } = facts.endings;
    return [
      ...drawCrowd(
        'readers',
        'Bob',
        readers === 'answer' ? 'see menu' : 'no menu',
        readers === 'answer',
        run,
      ),
      ...drawCrowd('buyers', 'Nora', PAYMENT_TEXTS[buyers], buyers === 'answer', run),
      ...[-50, 0, 50].map(
        (dx): Mark => ({ type: 'glyph', node: 'shop', at: at('shop', dx, -40), glyph: 'awning', size: 51 }),
      ),
      { type: 'token', node: 'shop', at: at('shop', 0, -68), text: 'Sam’s shop', size: 15, height: 21 },
      ...drawThreads(facts, run),
      ...drawBreaker(run),
      { type: 'glyph', node: 'payments', at: at('payments', 0, -9), glyph: 'card', size: 34 },
      drawText('payments', at('payments', 0, 18), 'Payments', { size: 14 }),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind === 'request') return { glyph: body.heavy ? 'card' : 'pizza', size: 18 };
    if (kind === 'lookup') return { glyph: 'card', size: 18 };
    return kind === 'rejection' ? { tone: 'waiting', look: 'solid', size: 9 } : ANSWER;
  },
};
