/** The scene of the running shop. It draws the judge's facts, because the tiers change their jobs in place. */

import type { Mark, Point, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { capitalize } from '#/engine/text';
import { ms } from '#/engine/units';
import { ANSWER, drawBelt, drawNote, drawText, ERROR, REQUEST, RETRY } from '../../service/load-marks';
import { DATABASE_WIDTH, drawDatabase } from '../draw-database';
import { drawCrowd, getRequestToken, SERVICE_GLYPHS } from '../scene';
import type { CascadeMessages } from '../types';
import { DATABASE, SERVICES, USERS } from './call-log';
import { isBacklogged, listRecent, SHOP_PARAMS, type ShopFacts } from './shop-judge';

const ROWS = { upper: 38, tiles: 107, lower: 126, footer: 144, legend: 176 };
const BELT = { left: 2 + DATABASE_WIDTH, right: 250 };
const PITCH = (BELT.right - BELT.left - 6) / SHOP_PARAMS.queueCapacity;
const LEGEND: readonly (readonly [x: number, token: Token, label: string])[] = [
  [130, REQUEST, 'first try'],
  [220, RETRY, 'retry'],
];

function drawService(node: string, { budgets }: ShopFacts, at: SceneRun['at']): Mark[] {
  const name = drawText(node, at(node, 0, 13), capitalize(node), { size: 14 });
  const budget = budgets?.[node];
  if (!budget)
    return [
      name,
      { type: 'glyph', node, at: at(node, 0, -9), size: 25, glyph: SERVICE_GLYPHS[node] ?? 'office' },
    ];
  const count = Math.floor(budget.milliTokens / 1000);
  return [
    name,
    drawNote(node, at(node, 0, -6), `budget: ${count}`, { tone: count > 0 ? 'plain' : 'waiting' }),
  ];
}

function getSpeed({ workUs, wasSlow }: ShopFacts) {
  if (workUs > SHOP_PARAMS.databaseWorkUs)
    return { words: ['slow:', `${workUs / ms} ms`], tone: 'fault' } as const;
  return wasSlow ? ({ words: ['fast', 'again'], tone: 'ok' } as const) : undefined;
}

const drawRequest = (isRetry: boolean, at: Point): Mark => ({
  type: 'token',
  node: DATABASE,
  at,
  tone: (isRetry ? RETRY : REQUEST).tone,
  look: 'solid',
  glyph: isRetry ? 'retry' : 'request',
  size: 0.6 * PITCH,
  width: PITCH - 2,
  height: 26,
  alt: '',
});

/** Draws the requests that wait for the database. */
function drawQueue({ requests }: ShopFacts): Mark[] {
  const queue = requests.slice(1);
  const retryCount = queue.filter(({ isRetry }) => isRetry).length;
  return [
    ...drawBelt(DATABASE, [BELT.left, ROWS.lower], BELT.right - BELT.left),
    ...queue.map(({ isRetry }, i) => drawRequest(isRetry, [BELT.left + 6 + (i + 0.5) * PITCH, ROWS.tiles])),
    drawNote(DATABASE, [BELT.right, ROWS.footer], `Queue (max. ${SHOP_PARAMS.queueCapacity})`, {
      align: 'end',
      alt: `queue, first tries: ${queue.length - retryCount}, retries: ${retryCount}`,
    }),
  ];
}

const placeService = (at: Point) => ({ at, shape: 'box', size: [76, 50] }) as const;

export const shopScene: RunningSystem<ShopFacts>['scene'] = {
  size: [400, 186],
  place: () => ({
    users: { at: [55, ROWS.upper], shape: 'none', size: [106, 40] },
    web: placeService([202, ROWS.upper]),
    orders: placeService([358, ROWS.upper]),
    stock: placeService([358, ROWS.lower]),
    database: { at: [BELT.right / 2 + 1, ROWS.lower], shape: 'none', size: [BELT.right - 2, 58] },
  }),

  draw(facts, { at, view }) {
    const count = (timesUs: readonly number[]) => listRecent(timesUs, view.at).length;
    const { served, failed } = facts.timesUs;
    // Or else angry users would stand beside the call that ends an outage.
    const isServing = (served.at(-1) ?? -1) > (failed.at(-1) ?? -1);
    const isRunning = view.nodes.some(({ id, status }) => id === DATABASE && status === 'running');
    return [
      ...drawCrowd(at, USERS, {
        pleased: isBacklogged(facts) ? 0 : count(served),
        annoyed: isServing ? 0 : count(failed),
      }),
      ...SERVICES.flatMap((node) => drawService(node, facts, at)),
      ...drawDatabase(
        [BELT.left - DATABASE_WIDTH / 2, ROWS.lower],
        undefined,
        isRunning ? getSpeed(facts) : undefined,
      ),
      ...drawQueue(facts),
      ...LEGEND.flatMap(([x, token, label]): Mark[] => [
        { type: 'token', at: [x, ROWS.legend], ...token },
        drawNote(undefined, [x + 10, ROWS.legend], label, { align: 'start', alt: '' }),
      ]),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<CascadeMessages>(message);
    if (kind === 'request') return getRequestToken(body);
    return kind === 'answer' ? ANSWER : ERROR;
  },
};
