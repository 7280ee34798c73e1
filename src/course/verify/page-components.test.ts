import { expect, it } from 'vitest';
import { type LessonData, lessonData } from '../schema/lesson';
import { smallLesson } from '../small-lesson.fixture';
import { verifyPage } from './page-components';

const parsed = lessonData.parse(smallLesson);
const data = {
  ...parsed,
  story: { ...parsed.story, variant: {} },
  prediction: { ...parsed.prediction, variant: {} },
} as LessonData;
const verifyUsage = (component: string) =>
  verifyPage({ components: [{ component, attributes: {}, line: 7 }], sections: ['Lost replies'] }, data);

it('rejects a question whose section is not on the page', () => {
  const { verdict, detail } = verifyPage({ components: [], sections: ['Late replies'] }, data);
  expect(verdict).toBe('failed');
  expect(detail).toContain('Question opening links to "Lost replies", which is not a heading.');
  expect(detail).toContain('Question which links to');
});

it('rejects a story and a prediction that are not about the default run', () => {
  const { detail } = verifyPage({ components: [], sections: ['Lost replies'] }, parsed);
  expect(detail).toContain('The story must use the variant {}.');
  expect(detail).toContain('The prediction must use the variant {}.');
});

it('accepts a known component', () => {
  expect(verifyUsage('Intro').verdict).toBe('passed');
});

it.each(['Reconcile', 'constructor'])('rejects <%s> and reports the line', (component) => {
  const { verdict, detail } = verifyUsage(component);
  expect(verdict).toBe('failed');
  expect(detail).toContain(`Line 7: there is no <${component}>.`);
});

it('rejects a question whose section follows the quiz', () => {
  const verify = (...sections: string[]) => verifyPage({ components: [], sections }, data);
  expect(verify('Lost replies', 'Quiz', 'More').verdict).toBe('passed');
  expect(verify('Quiz', 'Lost replies').detail).toContain('Question which needs "Lost replies"');
});

it('rejects an incident that follows the quiz', () => {
  const components = ['Quiz', 'Pitfalls'].map((component, i) => ({ component, attributes: {}, line: i + 1 }));
  expect(verifyPage({ components, sections: ['Lost replies'] }, data).detail).toContain(
    'Line 2: move <Pitfalls> before <Quiz>.',
  );
});
