/** The lesson's servers, each with the versions of the latest order that it has heard, and what it did. */

import type { Mark, NodePlace, SceneRun } from '#/engine/contracts';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeId, NodeView } from '#/engine/sim';
import { type GeneralsParams, getParticipants, type LieutenantState, type Order } from '../roles';
import { createGeneralsScene, threeGeneralsScene } from '../scene';
import type { PaymentFacts } from './payments-judge';
import type { RepeatingState } from './roles';

const WIDTH = 426;
const HEIGHT = 218;
const fourGeneralsScene = createGeneralsScene(HEIGHT);
/**
 * A stage needs a place for every node, also for D in a design of three. This one has no body, and its edge runs through
 * the centres of A, B and C, so that their bodies cover D's links.
 */
const HIDDEN_PLACE: NodePlace = { at: [WIDTH / 2, 96.5], shape: 'none', size: [174, 133] };
/** A stage's text alternative names every node that has a place. */
const HIDDEN_NOTE: Mark = {
  type: 'text',
  node: 'D',
  at: HIDDEN_PLACE.at,
  text: '',
  alt: 'not in this design',
};

function nameVersion(order: Order | null | undefined) {
  if (!order) return { text: 'none', tone: 'failed' } as const;
  if (order.signature === 'forged') return { text: 'fake', tone: 'fault' } as const;
  return { text: order.pays ? 'pay' : 'don’t', tone: order.pays ? 'stored' : 'plain' } as const;
}

function drawVersions(run: SceneRun, node: string, state: LieutenantState, peers: readonly NodeId[]): Mark[] {
  const left = node === 'B' ? 0 : WIDTH - 87;
  const isOver = state.pays !== null;
  const versions = [
    { sender: 'A', order: state.order, isDue: state.isOrderMissing },
    ...peers.map((sender) => ({ sender, order: state.reports[sender], isDue: isOver })),
  ];
  return versions.flatMap(({ sender, order, isDue }, index): Mark[] => {
    if (!order && !isDue) return [];
    const y = run.at(node)[1] + 20 * (index - peers.length / 2);
    const text = { type: 'text', node, size: 15 } as const;
    return [
      { ...text, at: [left + 44, y], text: `${sender} says`, align: 'end', isLight: true },
      { ...text, at: [left + 49, y], align: 'start', ...nameVersion(order) },
    ];
  });
}

function drawAccount(
  { isWrong }: PaymentFacts,
  { at }: SceneRun,
  node: string,
  pays: boolean | null,
): Mark[] {
  const banknote = { type: 'glyph', node, glyph: 'banknote' } as const;
  const tone = isWrong && pays !== null ? 'failed' : 'stored';
  const body: Mark = { type: 'body', node, tone };
  if (pays === null) return [body, { ...banknote, at: at(node, 0, 7), size: 50 }];
  const sign = pays
    ? ({ glyph: 'tick', tone: 'ok' } as const)
    : ({ glyph: 'no-entry', tone: 'plain' } as const);
  return [
    body,
    { ...banknote, at: at(node, -11), size: 34 },
    { type: 'glyph', node, at: at(node, 19), size: 20, ...sign },
    { type: 'text', node, at: at(node, 0, 22), size: 15, text: pays ? 'paid' : 'not paid', tone },
  ];
}

function drawLieutenant(
  facts: PaymentFacts,
  run: SceneRun,
  server: NodeView,
  all: readonly NodeView[],
): Mark[] {
  const node = server.id;
  const name: Mark = { type: 'text', node, at: run.at(node, 0, -27), text: node, size: 15 };
  if (facts.liars.includes(node))
    return [
      { type: 'body', node, tone: 'fault' },
      name,
      { type: 'glyph', node, at: run.at(node, 0, 10), glyph: 'mask', size: 60, alt: 'lies to B' },
    ];
  const state = getNodeState<RepeatingState>(server)?.current;
  const peers = all.flatMap(({ id }) => (id === node ? [] : id));
  return [
    name,
    ...drawAccount(facts, run, node, state?.pays ?? null),
    ...(state ? drawVersions(run, node, state, peers) : []),
  ];
}

function drawCommander({ liars }: PaymentFacts, { at, view }: SceneRun): Mark[] {
  const thing = { type: 'glyph', node: 'A', at: at('A', 0, 8) } as const;
  const marks: Mark[] = [
    { type: 'text', node: 'A', at: at('A', 0, -17), text: 'A', size: 15 },
    liars.includes('A')
      ? { ...thing, glyph: 'mask', size: 48, alt: 'lies to C' }
      : { ...thing, glyph: 'server', size: 30 },
  ];
  if (view.params.signed)
    marks.push({ ...thing, at: at('A', 48), glyph: 'key', size: 28, alt: 'signs its orders' });
  return marks;
}

export const paymentsScene: RunningSystem<PaymentFacts>['scene'] = {
  size: [WIDTH, HEIGHT],
  place: (pick, nodes, view) =>
    view.params.hasFourthServer
      ? fourGeneralsScene.place(pick, nodes, view)
      : { ...threeGeneralsScene.place(pick, nodes, view), D: HIDDEN_PLACE },
  draw(facts, run) {
    const servers = getParticipants(
      getRoleNodes(run.view, 'lieutenant'),
      getRunParams<GeneralsParams>(run.view),
    );
    return [
      ...drawCommander(facts, run),
      ...servers.flatMap((server) => drawLieutenant(facts, run, server, servers)),
      ...(run.view.params.hasFourthServer ? [] : [HIDDEN_NOTE]),
    ];
  },
  drawMessage: fourGeneralsScene.drawMessage,
};
