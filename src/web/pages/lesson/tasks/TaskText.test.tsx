import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { TaskText } from './TaskText';

it.each([
  ['Set **Rule** to *Union*.', 'Set <strong data-control-name="Rule">Rule</strong> to <em>Union</em>.'],
  ['Wait 100 ms.', 'Wait 100\u00a0ms.'],
  ['Is a * b < c?', 'Is a * b &lt; c?'],
])('renders “%s”', (text, html) => {
  expect(renderToStaticMarkup(<TaskText text={text} />)).toBe(html);
});
