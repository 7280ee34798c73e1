// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { announce } from './announcer';
import { listenToAnnouncer } from './announcer.fixture';
import { Notice } from './content/Notice';
import { Status } from './content/Status';
import { click, press, render } from './render.fixture';

const Parts = ({ near, far }: { near: string; far: string }) => (
  <>
    <div data-announcer-scope="">
      <button type="button">Act</button>
      <Status>{near}</Status>
    </div>
    <div data-announcer-scope="">
      <Status>{far}</Status>
    </div>
  </>
);

test('speaks only of changes in the part where the reader has acted', () => {
  const hear = listenToAnnouncer();
  const page = render(<Parts near="Ready" far="A spoiler" />);
  expect(hear()).toBe('');
  page.get('button').focus();
  press('Tab');
  page.rerender(<Parts near="Playing" far="A spoiler" />);
  expect(hear()).toBe('');
  click(page.get('button'));
  page.rerender(<Parts near="Playing" far="A spoiler" />);
  expect(hear()).toBe('');
  page.rerender(<Parts near="Done" far="Another spoiler" />);
  expect(hear()).toBe('Done.');
});

test('joins the latest texts of one action in the order of the page', () => {
  const hear = listenToAnnouncer();
  const show = (first: string, second: string) => (
    <>
      <Status>{first}</Status>
      <Status>{second}</Status>
    </>
  );
  const page = render(show('', ''));
  click(page.container);
  page.rerender(show('', 'Outdated'));
  page.rerender(show('First', 'Second?'));
  expect(hear()).toBe('First. Second?');
});

test('announces an error before any action, with its buttons', () => {
  const hear = listenToAnnouncer();
  render(
    <Notice tone="error" title="It failed" isAnnounced actions={<button type="button">Retry</button>}>
      Try <b>again</b>.<span aria-hidden="true">→</span>
    </Notice>,
  );
  expect(hear()).toBe('It failed. Try again. Retry button.');
});

test('speaks from inside an open dialog, and from the page once that has gone', () => {
  const hear = listenToAnnouncer();
  const page = render(<dialog open />);
  announce('3 matches.');
  expect(hear()).toBe('3 matches.');
  expect(page.get('dialog').textContent).toBe('3 matches.');
  page.unmount();
  announce('Saved.');
  hear();
  expect(document.body.textContent).toBe('Saved.');
});
