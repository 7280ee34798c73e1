import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { ErrorMessagesContext, InProduction } from './InProduction';

it.each([
  ['https://github.com/a/b/issues/1', 'Example report'],
  ['https://github.com/a/b/pull/1', 'Example report'],
  ['https://blog.example.com/deadlocks', 'Example report'],
  ['https://dev.mysql.com/doc/', 'Source'],
])('labels a link to %s as "%s", not with the product’s name', (source, label) => {
  const html = renderToStaticMarkup(
    <ErrorMessagesContext value={[{ system: 'MySQL', message: 'Deadlock', means: 'Retry.', source }]}>
      <InProduction>Text</InProduction>
    </ErrorMessagesContext>,
  );
  expect(html).toContain(`MySQL: Retry. <a href="${source}">${label}</a>`);
});
