/** The scene of a scenario that has none of its own: boxes in a ring, each with a name and a few lines of text. */

import {
  type Mark,
  type NodePlace,
  type Point,
  type ProtocolModule,
  type Scene,
  type SceneRun,
  STAGE_SIZES,
} from '#/engine/contracts';
import { getMessageText } from '#/engine/contracts/labels';
import { getRingPoint } from '#/engine/contracts/scene';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { NodeView } from '#/engine/sim';
import { truncateText } from '#/engine/text-metrics';
import { getLabels } from './labels';

/** The wide and the narrow size of a box, for up to this many nodes. */
const BOX_SIZES: readonly (readonly [maxCount: number, wide: Point, narrow: Point])[] = [
  [2, [210, 180], [250, 128]],
  [4, [200, 130], [136, 128]],
  [5, [164, 94], [108, 84]],
  [Number.POSITIVE_INFINITY, [124, 58], [80, 54]],
];
/** Leaves room for a tag above a box. */
const MARGIN: Point = [4, 13];
const NAME_HEIGHT = 30;
const LINE_HEIGHT = 19;
const TEXT_SIZE = 14;
const HEAVY_TRAFFIC_SAMPLE = 5;

/** Places boxes on a ring that is stretched to fill the stage. With an odd number, the first is at the top. */
function placeBoxes(ids: readonly string[], pick: SceneRun['pick']): Record<string, NodePlace> {
  const [, wide, narrow] = BOX_SIZES.find(([max]) => ids.length <= max) as (typeof BOX_SIZES)[number];
  const [size, stage] = pick<readonly [Point, Point]>([wide, STAGE_SIZES.wide], [narrow, STAGE_SIZES.narrow]);
  const ringTurn = ids.length % 2 === 0 ? -0.5 / ids.length : 0;
  const firstTurn = ids.length === 2 ? pick(-0.25, 0) : ringTurn;
  const ring = ids.map((_, i) => getRingPoint([0, 0], [1000, 1000], firstTurn + i / ids.length));
  const stretch = (point: Point, axis: 0 | 1) => {
    const values = ring.map((other) => other[axis]);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const share = max === min ? 0.5 : (point[axis] - min) / (max - min);
    const inset = MARGIN[axis] + size[axis] / 2;
    return Math.round(inset + share * (stage[axis] - 2 * inset));
  };
  return Object.fromEntries(
    ring.map((point, i) => [ids[i], { at: [stretch(point, 0), stretch(point, 1)], shape: 'box', size }]),
  );
}

/** Draws a node's name and lines, which are cut off to fit. Its box is red if the result names it. */
function drawBox(run: SceneRun, view: NodeView, { size }: NodePlace): Mark[] {
  const node = view.id;
  const [width, height] = size;
  const maxLines = Math.floor((height - NAME_HEIGHT - 4) / LINE_HEIGHT);
  const drawText = (alt: string, dy: number, size: number, isLight = false) => {
    const text = truncateText(alt, width - 8, size, !isLight);
    return { type: 'text', node, at: run.at(node, 0, dy - height / 2), text, alt, size, isLight } as const;
  };
  const subjects = [...run.history.requests, ...run.history.effects].filter((item) => item.node === node);
  const harm = run.mark(subjects, null);
  return [
    ...(harm ? [{ type: 'body', node, tone: harm } as const] : []),
    drawText(run.getName(node), 19, width > 130 ? 17 : TEXT_SIZE),
    ...listFacts(view)
      .slice(0, maxLines)
      .map(({ text, tone }, i) => ({
        ...drawText(text, NAME_HEIGHT + (i + 0.5) * LINE_HEIGHT, TEXT_SIZE, !tone),
        tone,
      })),
  ];
}

const listFacts = ({ label, facts }: NodeView): { text: string; tone?: 'stored' }[] => [
  ...(label ? [{ text: label, tone: 'stored' } as const] : []),
  ...facts.map(({ name, value }) => ({ text: `${name}: ${value}` })),
];

/** Words nodes and messages as the protocol's roles and labels do. */
export function createDefaultScene(scenario: Scenario, module: ProtocolModule): Scene {
  const labels = getLabels(scenario, module);
  const countLinks = (id: string) =>
    scenario.links.filter(({ between }) => between.some((end) => end === id)).length;
  const ids = scenario.nodes.flatMap(({ id, host }) => (host === undefined ? id : []));
  // A hub goes to the top, between the two nodes that talk to it.
  const hub =
    ids.length === 3 ? ids.find((id) => ids.some((other) => countLinks(other) < countLinks(id))) : undefined;
  // The ring runs clockwise, so the other two are reversed to read from left to right.
  if (hub !== undefined) ids.splice(0, 3, hub, ...ids.filter((id) => id !== hub).reverse());
  return {
    place: (pick) => placeBoxes(ids, pick),
    draw(run) {
      const places = placeBoxes(ids, run.pick);
      return run.view.nodes.flatMap((node) => {
        const place = places[node.id];
        return place ? drawBox(run, node, place) : [];
      });
    },
    drawMessage(message, context) {
      const { isReply, isRefusal } = labels.getMessage(message.kind);
      const usualTone = isReply ? 'ok' : 'stored';
      const tone = isRefusal?.(message.body) ? 'plain' : usualTone;
      if (module.meter || module.isRoutine?.(message)) return { tone, size: 9 };
      const text = getMessageText(labels, message, context);
      return { text, tone, look: isReply ? 'outline' : 'solid', size: 15 };
    },
    ...(module.meter && { sampleEvery: HEAVY_TRAFFIC_SAMPLE }),
  };
}
