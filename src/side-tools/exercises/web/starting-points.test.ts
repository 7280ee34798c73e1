import { expect, it } from 'vitest';
import { emptyProgress, getExerciseProgress } from '#/web/progress';
import { FakeBrowser } from '#/web/progress/fake-browser.fixture';
import { catalog, getCatalogEntry } from './catalog';
import { getSource } from './exercise-sources';
import { listStartingPoints, recordSolutionView } from './starting-points';

it('opens no solution in a fresh browser, and marks each one that it offers', () => {
  const solutions = new Map(catalog.map((entry) => [getSource(entry.slug, 'solution'), entry]));
  for (const entry of catalog) {
    const points = listStartingPoints(entry, emptyProgress);
    expect(points[0]?.reveals, entry.slug).toBeUndefined();
    for (const { source, reveals } of points) expect(reveals, entry.slug).toBe(solutions.get(source));
  }
});

it('starts a stage from the learner’s latest earlier stage', async () => {
  const tab = await new FakeBrowser().open();
  tab.saveDraft('raft-election', 'a', 'mine');
  const points = listStartingPoints(getCatalogEntry('raft-recovery'), tab.store.getState().progress);
  expect(points).toMatchObject([
    { title: 'Your code from stage 1', source: 'mine' },
    { title: 'Our solution of stage 2' },
  ]);
});

it('records a look at a stage’s solution for the stages that it contains, also after a pass', async () => {
  const browser = new FakeBrowser();
  const tab = await browser.open();
  tab.savePassingDraft('raft-election', 'mine');
  recordSolutionView(getCatalogEntry('raft-recovery'), tab);
  const { progress } = (await browser.open()).store.getState();
  const listWith = (flag: 'hasViewedSolution' | 'hasComparedSolution') =>
    catalog.map(({ slug }) => slug).filter((slug) => getExerciseProgress(progress, slug)[flag]);
  expect(listWith('hasViewedSolution')).toEqual(['raft-replication', 'raft-recovery']);
  expect(listWith('hasComparedSolution')).toEqual(['raft-election']);
});
