// @vitest-environment happy-dom
import { act, useState } from 'react';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { click, type Rendered, render } from '../render.fixture';
import { Dialog } from './Dialog';

let page: Rendered | undefined;
afterEach(() => page?.unmount());

function DialogWithTrigger({ onClose }: { onClose?: () => void }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" id="open" onClick={() => setOpen(true)}>
        Open
      </button>
      <button type="button" id="elsewhere">
        Elsewhere
      </button>
      <Dialog
        open={open}
        title="A title"
        onClose={() => {
          onClose?.();
          setOpen(false);
        }}
      >
        <button type="button" id="inside">
          Inside
        </button>
      </Dialog>
    </>
  );
}

function open(props: { onClose?: () => void } = {}) {
  page = render(<DialogWithTrigger {...props} />);
  page.get('#open').focus();
  click(page.get('#open'));
  page.get('#inside').focus();
  return page;
}

describe('Dialog', () => {
  test('is empty until opened, and is labelled by its title', () => {
    page = render(<DialogWithTrigger />);
    expect(page.get('dialog').textContent).toBe('');
    click(page.get('#open'));
    const dialog = page.get<HTMLDialogElement>('dialog');
    expect(dialog.open).toBe(true);
    const name = document.getElementById(dialog.getAttribute('aria-labelledby') ?? '');
    expect(name?.textContent).toBe('A title');
  });

  test('restores focus on close', () => {
    const view = open();
    click(view.get('[aria-label=Close]'));
    expect(view.get<HTMLDialogElement>('dialog').open).toBe(false);
    expect(document.activeElement?.id).toBe('open');
  });

  test('does not restore focus that has moved outside the dialog', () => {
    const view = open();
    view.get('#elsewhere').focus();
    click(view.get('[aria-label=Close]'));
    expect(document.activeElement?.id).toBe('elsewhere');
  });

  test('calls onClose once on cancel, and prevents the native close', () => {
    const onClose = vi.fn<() => void>();
    const view = open({ onClose });
    const cancel = new Event('cancel', { cancelable: true });
    act(() => void view.get('dialog').dispatchEvent(cancel));
    expect(cancel.defaultPrevented).toBe(true);
    expect(onClose).toHaveBeenCalledTimes(1);
  });

  test('closes on a backdrop click, but not on a content click', () => {
    const view = open();
    const dialog = view.get<HTMLDialogElement>('dialog');
    dialog.getBoundingClientRect = () => new DOMRect(100, 100, 200, 200);
    const mouseDown = (x: number, target: Element) =>
      act(
        () =>
          void target.dispatchEvent(new MouseEvent('mousedown', { bubbles: true, clientX: x, clientY: 150 })),
      );
    mouseDown(150, dialog);
    mouseDown(10, view.get('#inside'));
    expect(dialog.open).toBe(true);
    mouseDown(10, dialog);
    expect(dialog.open).toBe(false);
  });
});
