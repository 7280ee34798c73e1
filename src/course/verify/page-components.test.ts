import { expect, it } from 'vitest';
import { lessonData } from '../schema/lesson';
import { smallLesson } from '../small-lesson.fixture';
import { verifyPage } from './page-components';

const data = lessonData.parse(smallLesson);
const ending = ['bug', 'fix'].map((kind) => ({
  component: 'Snippet',
  parent: 'Recap',
  attributes: { kind, file: `${kind}.ts` },
  line: 9,
}));
const verifyUsage = (component: string) =>
  verifyPage(
    { components: [{ component, attributes: {}, line: 7 }, ...ending], sections: ['Lost replies'] },
    data,
  );

it('rejects a question whose section is not on the page', () => {
  const { verdict, detail } = verifyPage({ components: [], sections: ['Late replies'] }, data);
  expect(verdict).toBe('failed');
  expect(detail).toContain('Question count links to "Lost replies", which is not a heading.');
  expect(detail).toContain('Question which links to');
});

it('accepts a known component', () => {
  expect(verifyUsage('Opening').verdict).toBe('passed');
});

it.each(['Reconcile', 'constructor'])('rejects <%s> and reports the line', (component) => {
  const { verdict, detail } = verifyUsage(component);
  expect(verdict).toBe('failed');
  expect(detail).toContain(`Line 7: there is no <${component}>.`);
});

it('rejects a question whose section follows the quiz', () => {
  const verify = (...sections: string[]) => verifyPage({ components: ending, sections }, data);
  expect(verify('Lost replies', 'Quiz', 'More').verdict).toBe('passed');
  expect(verify('Quiz', 'Lost replies').detail).toContain('Question which needs "Lost replies"');
});

it.each(['Pitfalls', 'Playground'])('rejects <%s> after the quiz', (name) => {
  const components = ['Quiz', name].map((component, i) => ({ component, attributes: {}, line: i + 1 }));
  expect(verifyPage({ components, sections: ['Lost replies'] }, data).detail).toContain(
    `Line 2: move <${name}> before <Quiz>.`,
  );
});

const inProduction = ending.map((usage) => ({ ...usage, parent: 'InProduction' }));

it.each([
  ['no recap', inProduction, 'needs an ending'],
  ['a bug without its fix', ending.slice(0, 1), 'needs an ending'],
  ['the recap’s code below it again', [...ending, ...inProduction], 'already shows fix.ts'],
])('rejects a page with %s', (_, components, error) => {
  expect(verifyPage({ components, sections: ['Lost replies'] }, data).detail).toContain(error);
});
