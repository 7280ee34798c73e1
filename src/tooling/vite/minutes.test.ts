import { expect, it } from 'vitest';
import { minutesOf, workIn } from './minutes';

it('takes a minute for 200 words, for a question, and for a minute of playing, and rounds up', () => {
  expect(minutesOf({ words: 800, questions: 4, playedMs: 60_000 })).toBe(9);
  expect(minutesOf({ words: 801, questions: 4, playedMs: 60_000 })).toBe(10);
});

it('counts what is read and what is asked, and nothing else', () => {
  const page = [
    '---\ntitle: Not these words\n---',
    '## Two words',
    '<Hook title="not these">',
    'A [link to a paper](https://example.org/not-this) that isn’t long.',
    '</Hook>',
    '<Sources>\n\n- Not these either.\n\n</Sources>',
  ].join('\n\n');
  const quiz =
    "export const bet = {\n  question: 'How many?',\n};\nexport default [{\n  question:\n    'Why, question: or not?',\n}];";
  expect(workIn(page, quiz)).toMatchObject({ words: 10, questions: 2 });
});
