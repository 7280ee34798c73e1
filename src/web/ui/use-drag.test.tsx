// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { dispatchPointer, FINGER, holdPointer, tap } from './pointer.fixture';
import { press, render } from './render.fixture';
import { isSideways, useDrag } from './use-drag';

function Handle({ name, calls }: { name: string; calls: string[] }) {
  const startDrag = useDrag<null>({
    isDrag: isSideways,
    onMove: ({ dx }) => calls.push(`${name} move ${dx}`),
    onRelease: ({ dx }) => calls.push(`${name} release ${dx}`),
    onCancel: () => calls.push(`${name} cancel`),
    onTap: () => calls.push(`${name} tap`),
  });
  return <hr onPointerDown={(event) => startDrag(event, null)} />;
}

function open() {
  const calls: string[] = [];
  const page = render(<Handle name="a" calls={calls} />);
  return { calls, page, handle: page.get('hr') };
}

function startDragging(init?: PointerEventInit) {
  const opened = open();
  const pointer = holdPointer(opened.handle, [100, 0], init);
  pointer.moveTo([120, 0]);
  return { ...opened, pointer };
}

type Dragging = ReturnType<typeof startDragging>;

test('follows a drag back to where it began, and is then done with the pointer', () => {
  const { calls, pointer } = startDragging();
  pointer.moveTo([101, 0]);
  pointer.release();
  pointer.moveTo([150, 0]);
  expect(calls).toEqual(['a move 20', 'a move 1', 'a release 1']);
});

test('takes a short or steep movement for a tap, and ignores the right button', () => {
  const { calls, handle } = open();
  const pointer = holdPointer(handle, [0, 0]);
  pointer.moveTo([9, 0]);
  pointer.moveTo([20, 30]);
  pointer.release();
  tap(handle, [0, 0], { button: 2 });
  expect(calls).toEqual(['a tap']);
});

test.each<[string, (dragging: Dragging) => void]>([
  ['Escape', () => expect(press('Escape')).toBe(false)],
  ['a scroll', ({ pointer }) => pointer.cancel()],
  ['unmounting', ({ page }) => page.unmount()],
])('%s cancels a drag once, and its release does nothing', (_, interrupt) => {
  const dragging = startDragging();
  interrupt(dragging);
  dragging.pointer.release();
  dragging.page.unmount();
  expect(dragging.calls).toEqual(['a move 20', 'a cancel']);
});

test.each(['pointermove', 'pointerdown'])('notices a missed release at the next %s', (type) => {
  const { calls } = startDragging();
  dispatchPointer(document.body, type, [300, 0]);
  expect(calls).toEqual(['a move 20', 'a release 20']);
});

test('ignores a second finger', () => {
  const { calls, handle, pointer } = startDragging(FINGER);
  const second = holdPointer(handle, [0, 0], { ...FINGER, pointerId: 3, isPrimary: false });
  second.moveTo([50, 0]);
  second.release();
  pointer.moveTo([130, 0]);
  expect(calls).toEqual(['a move 20', 'a move 30']);
});

test('calls the handlers of the latest render', () => {
  const { calls, page, pointer } = startDragging();
  page.rerender(<Handle name="b" calls={calls} />);
  pointer.release();
  expect(calls).toEqual(['a move 20', 'b release 20']);
});
