import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import { Term } from './Term';

it('Term renders only inline elements, so that it is valid inside a paragraph', () => {
  const html = renderToString(
    <Term definition="Done twice, it has the effect of done once." href="../../glossary/#idempotent">
      idempotent
    </Term>,
  );
  expect(html).toContain('Done twice');
  expect(html.match(/<(div|p|section|ul|ol|h\d)\b/)).toBeNull();
});
