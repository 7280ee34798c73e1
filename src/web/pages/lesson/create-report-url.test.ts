import { expect, it } from 'vitest';
import { createReportUrl } from './create-report-url';

const repository = 'https://git.example/a/b';

it.each(['', '/', '.git'])('fills in the run, for a repository that ends in "%s"', (ending) => {
  const runUrl = 'https://lab.example/lab/#s=a&b+c';
  const url = new URL(createReportUrl(repository + ending, { term: 'Raft', runUrl }));
  expect(url.pathname).toBe('/a/b/issues/new');
  expect(url.searchParams.get('body')).toContain(`Run: ${runUrl}`);
});

it('asks for a run that is too long for the address', () => {
  const url = createReportUrl(repository, { term: 'Raft', runUrl: 'x'.repeat(9_000) });
  expect(url).toContain('paste+its+link');
  expect(url).not.toContain('xx');
});
