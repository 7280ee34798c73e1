// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test } from 'vitest';
import type { ComputedPicture } from '#/course/pictures/computed-picture';
import { clickButtons, press, render } from '#/web/ui/render.fixture';
import { PictureControl } from './PictureControl';
import { useHandleProps } from './primitives/use-handle-props';
import { usePicture } from './use-picture';

const options = ['a', 'b', 'c'];
const picture: ComputedPicture<string, null, string> = {
  kind: 'sample',
  caption: '',
  controls: [{ name: 'step', type: 'steps', label: 'Step', options, start: 1 }],
  shared: null,
  frames: options.map((drawing) => ({
    drawing,
    verdict: { status: 'ok', headline: '', reason: '' },
    links: [],
  })),
};

function Sample({ orientation }: { orientation?: 'horizontal' | 'vertical' }) {
  const { frame, getControl } = usePicture(picture);
  return (
    <>
      <p {...useHandleProps(getControl('step'), () => 0, orientation)}>{frame.drawing}</p>
      <PictureControl control={getControl('step')} />
    </>
  );
}

test('steps back to the first step, and starts over after the last', () => {
  const drawing = render(<Sample />).get('p');
  const shown = ['Back', 'Back', 'Next', 'Next', 'Start over'].map((name) => {
    clickButtons(name);
    return drawing.textContent;
  });
  expect(shown).toEqual(['a', 'a', 'b', 'c', 'a']);
});

test('prints the last step, and then returns to the reader’s', () => {
  const drawing = render(<Sample />).get('p');
  act(() => void dispatchEvent(new Event('beforeprint')));
  expect(drawing.textContent).toBe('c');
  act(() => void dispatchEvent(new Event('afterprint')));
  expect(drawing.textContent).toBe('b');
});

test.each([
  ['horizontal', 'ArrowUp', {}, 'c'],
  ['vertical', 'ArrowUp', {}, 'a'],
  ['vertical', 'ArrowDown', {}, 'c'],
  ['horizontal', 'ArrowLeft', { altKey: true }, 'b'],
] as const)('a %s handle answers %s %j with %s', (orientation, key, modifiers, expected) => {
  const handle = render(<Sample orientation={orientation} />).get('p');
  handle.focus();
  press(key, modifiers);
  expect(handle.textContent).toBe(expected);
});
