/** The scene of the hybrid counter: two servers, each above its wall clock's reading and its log. */

import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import type { Micros, NodeView } from '#/engine/sim';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { formatStamp } from '../time/timestamp';
import { ZERO_TIME } from './timestamps';
import type { ClockDisk, ClockMessages, LogLine } from './types';

const DIAL_PERIOD_US = 1_400_000;
const DIAL_SIZE = 46;

const getLog = (server: NodeView | undefined) => getNodeDisk<ClockDisk>(server).log ?? [];
const formatTime = (us: Micros) => formatStamp({ l: us, c: 0 });
/** Unlike `formatStamp`, it also shows a counter of 0. */
const formatWithCounter = ({ time = ZERO_TIME }: LogLine) => `${formatTime(time.l)} + ${time.c}`;

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const reading = formatTime(run.now + server.offsetUs);
  return [
    ...drawClock(run, node, DIAL_SIZE, DIAL_PERIOD_US),
    { type: 'text', node, at: run.at(node, 0, 56), size: 15, text: `clock ${reading}` },
    ...getLog(server).map(
      (line, row): Mark => ({
        type: 'token',
        node,
        at: [node === 'shop' ? 78 : 282, 139 + 28 * row],
        text: `${line.text} ${formatWithCounter(line)}`,
        size: 15,
        width: 150,
        height: 25,
        look: line.time?.c ? 'solid' : 'tint',
        tone: 'stored',
      }),
    ),
  ];
}

export const counterScene: Scene = {
  size: [360, 240],
  place: () => ({ shop: placeCircle([46, 56], DIAL_SIZE), payment: placeCircle([310, 56], DIAL_SIZE) }),
  draw: (run) => run.view.nodes.flatMap((server) => drawServer(run, server)),

  drawMessage: (message) => ({
    text: formatStamp(asMessage<ClockMessages>(message).body.time ?? ZERO_TIME),
    tone: 'stored',
    size: 15,
  }),

  describeEvent({ trigger, after }) {
    const line = getLog(after.nodes.find(({ id }) => id === trigger.node)).at(-1);
    if (!line?.time) return null;
    if (trigger.type === 'invoked') return `Shop sends an order at ${formatTime(line.clock)} ms.`;
    if (trigger.type !== 'delivered') return null;
    const comparison =
      line.time.c > 0
        ? `but it has already seen ${formatTime(line.time.l)}`
        : 'later than every time that it has seen';
    return `Payment’s clock shows ${formatTime(line.clock)}, ${comparison}. It stamps ${formatWithCounter(line)}.`;
  },
};
