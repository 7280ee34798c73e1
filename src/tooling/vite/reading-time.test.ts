import { expect, it } from 'vitest';
import { estimateMinutes, measureLesson } from './reading-time';

it('estimates reading and practice separately, to the nearest five minutes and at least five', () => {
  const empty = { words: 0, pictures: 0, snippets: 0, puzzles: 0, storySteps: 0, questions: 0 };
  expect(estimateMinutes(empty)).toEqual({ reading: 5, practice: 5 });
  expect(estimateMinutes({ ...empty, words: 2_200, questions: 5 })).toEqual({ reading: 10, practice: 10 });
  expect(estimateMinutes({ ...empty, words: 2_200, pictures: 1 })).toEqual({ reading: 15, practice: 5 });
});

it('counts only the visible words and questions of the main path', () => {
  const page = [
    '---\ntitle: Not these words\n---',
    '## Two words',
    '<Intro title="not these">',
    'A [link to a paper](https://example.org/not-this) that isn’t long.',
    '</Intro>',
    '<Picture name="a" />',
    '<Pitfalls title="A">\n\nTwo more.\n\n</Pitfalls>',
    '<Quiz />',
    '## Optional',
    '<Picture name="b" />',
    '<InProduction>\n\nNot these.\n\n</InProduction>',
    '<Sources>\n\n- Not these either.\n\n</Sources>',
  ].join('\n\n');
  const quiz = [
    "export const prediction = ask.predict('a', {});",
    "export const reserve = [\n  ask.transfer('b', {}),\n];",
    "export const quiz = [\n  ask.predict('c', {\n question: 'Why?',\n twin: {\n question: 'And now?' } }),\n];",
  ].join('\n');
  expect(measureLesson(page, quiz)).toMatchObject({ words: 12, pictures: 1, questions: 2 });
});

it('counts the puzzles and stills before the quiz', () => {
  const page = `<Opening puzzle="a" /> <Still caption="A" /> ${'<Puzzle id="b" />'.repeat(4)} <Quiz /> <Puzzle id="c" />`;
  const length = measureLesson(page, '');
  expect(length).toMatchObject({ puzzles: 5, pictures: 1 });
  expect(estimateMinutes(length).practice).toBe(10);
});
