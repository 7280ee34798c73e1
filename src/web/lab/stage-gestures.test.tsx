// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import type { Point } from '#/engine/contracts';
import { ms } from '#/engine/units';
import { getCurvePoint } from '#/web/drawing/geometry';
import { findDrag, findTarget } from '#/web/stage/gestures/gestures';
import { useStagePointer } from '#/web/stage/gestures/use-stage-pointer';
import { describeStage } from '#/web/stage/model/describe-stage';
import type { StageLink } from '#/web/stage/model/stage-model';
import { createMotion } from '#/web/stage/motion/draw-motion';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { dispatchPointer, holdPointer } from '#/web/ui/pointer.fixture';
import { render } from '#/web/ui/render.fixture';
import { openLab } from './test-lab.fixture';

/** The request is half way. */
const openCall = async () => (await openLab(sampleScenario)).seek(35 * ms);
const { model, player, editor } = await openCall();
const link = model.links[0] as StageLink;
const messages = createMotion(player, model).placeMessages(player.now());
const besideLink = (bend: number) => getCurvePoint(link.segment, bend, 0.5);

test.each([
  [null, 'node', 'message'],
  ['menu', 'node', 'message'],
  ['crash', 'node', undefined],
  ['partition', 'node', 'link'],
  ['delay', 'node', 'link'],
  ['drop', undefined, 'message'],
] as const)('with the tool %s, a node means %s, and a message %s', (tool, ...expected) => {
  const points = [model.sceneRun.at('payment'), messages[0]?.at as Point];
  expect(points.map((point) => findTarget(model, messages, point, tool)?.type)).toEqual(expected);
});

test('a hidden link is a target only for the Drop tool and the menu', () => {
  const hidden = { ...model, links: [{ ...link, isQuiet: true }] };
  const tools = [null, 'partition', 'delay', 'drop', 'menu'] as const;
  expect(tools.filter((tool) => findTarget(hidden, [], besideLink(0), tool))).toEqual(['drop', 'menu']);
});

test('a drag from a link draws a cut, except with the Delay tool', () => {
  const tools = [null, 'partition', 'delay'] as const;
  const line = [besideLink(5), besideLink(-40)] as const;
  expect(tools.filter((tool) => findDrag(editor, model, line, tool, 0))).toEqual([null, 'partition']);
});

test('a bent link is picked and cut where it is drawn, not on its straight line', () => {
  const bent = { ...model, links: [{ ...link, bend: 60 }] };
  const cut = vi.fn();
  for (const gap of [60, 0]) {
    const line = [besideLink(gap - 15), besideLink(gap + 15)] as const;
    findDrag({ ...editor, cut }, bent, line, 'partition', 0)?.finish();
  }
  expect(cut.mock.calls).toEqual([[bent.links], [[]]]);
  expect([60, 0].map((gap) => findTarget(bent, [], besideLink(gap), null)?.type)).toEqual([
    'link',
    undefined,
  ]);
});

test('a line cuts a hidden link too, but doesn’t highlight it', () => {
  const cut = vi.fn();
  const [shown, hidden] = [false, true].map((isQuiet) =>
    findDrag(
      { ...editor, cut },
      { ...model, links: [{ ...link, isQuiet }] },
      [besideLink(40), besideLink(-40)],
      null,
      0,
    ),
  );
  hidden?.finish();
  expect(cut).toHaveBeenCalledExactlyOnceWith([{ ...link, isQuiet: true }]);
  expect(hidden?.preview).toEqual(shown?.preview.slice(1));
});

test('the text alternative gives the direction of a one-way cut', async () => {
  const lab = await openCall();
  const read = (action: string) => describeStage(lab.pick(action).player, lab.model, true);
  expect(read('Cut only from payment')).toMatch(/: cut only towards browser$/i);
  expect(read('Also cut')).toMatch(/: cut$/);
});

test('a click acts on what was pressed, although that has moved on, and leaves the keyboard’s alone', () => {
  const findTarget = vi.fn(() => 'link').mockReturnValueOnce('message');
  const onClick = vi.fn();
  function Surface() {
    const ignored = { onContextMenu: () => false, onDrag() {}, onDragEnd() {} };
    const { handlers } = useStagePointer(model, { ...ignored, canTouchDrag: false, findTarget, onClick });
    return (
      <main {...handlers}>
        <div />
      </main>
    );
  }
  const surface = render(<Surface />).get('main');
  holdPointer(surface, [10, 10]).release();
  dispatchPointer(surface, 'click', [10, 10], { detail: 0 });
  expect(onClick).toHaveBeenCalledExactlyOnceWith('message', [10, 10]);
});
