/** The scene of clock synchronization: three clocks, and what each client believes about its own. */

import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Micros, NodeView } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { type DisciplineState, getErrorBoundUs, getOffsetUs } from '../discipline';
import type { Measurement } from '../stopwatch';
import { drawClock, drawStoreMessage, placeCircle } from './marks';

/** By then the clocks have settled, and playback fast-forwards through the other polls. */
const WATCHED_POLLS = 4;

const getDialSize = (pick: SceneRun['pick']) => pick(116, 84);
const formatSigned = (us: Micros): string => `${us < 0 ? '−' : ''}${formatDuration(Math.abs(us))}`;

function drawClient({ at, pick, history, mark }: SceneRun, client: NodeView): Mark[] {
  const node = client.id;
  const last = getNodeState<{ discipline: DisciplineState }>(client)?.discipline.last;
  const measured = history.requests.findLast(
    (call) => call.node === node && call.f === 'measure' && call.outcome === 'ok',
  );
  const wallUs = (measured?.observation?.value as Measurement | undefined)?.wallUs;
  const line = { type: 'text', node, size: pick(17, 14) } as const;
  const estimate = last
    ? `was ${formatSigned(-getOffsetUs(last))} ± ${formatDuration(getErrorBoundUs(last))}`
    : 'not measured';
  const stopwatch = wallUs === undefined ? '' : `stopwatch: ${formatSigned(wallUs)}`;
  return [
    { ...line, at: at(node, 0, pick(80, 62)), text: estimate },
    { ...line, at: at(node, 0, pick(104, 84)), text: stopwatch, tone: mark(measured, 'plain') },
  ];
}

export const syncScene: Scene = {
  place: (pick) => ({
    time: placeCircle(pick([380, 96], [180, 80]), getDialSize(pick)),
    A: placeCircle(pick([120, 240], [84, 290]), getDialSize(pick)),
    B: placeCircle(pick([640, 240], [276, 290]), getDialSize(pick)),
  }),
  draw: (run) => [
    ...run.view.nodes.flatMap(({ id }) => drawClock(run, id, getDialSize(run.pick), 1_000_000)),
    ...getRoleNodes(run.view, 'client').flatMap((client) => drawClient(run, client)),
  ],
  drawMessage: drawStoreMessage,
  omitRepetition: (trace) => trace.filter((entry) => !('nth' in entry) || entry.nth <= WATCHED_POLLS),
};
