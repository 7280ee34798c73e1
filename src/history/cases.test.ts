/**
 * Files as people have them, each with the right answer, through the one way in that the prompt and the page share.
 * The files themselves lie in `cases`, each for a kind of fault.
 */

import { describe, expect, it } from 'vitest';
import { modelNames } from '#/checkers';
import { answerTo } from './answer.fixture';
import { rightAnswers } from './right-answers.fixture';
import type { Wishes } from './wishes';

const files = import.meta.glob<string>('./cases/*', { query: '?raw', import: 'default', eager: true });

function textOf(number: string): string {
  const path = Object.keys(files).find((name) => name.startsWith(`./cases/${number}`));
  if (path === undefined) throw new Error(`There is no case ${number}.`);
  return files[path] as string;
}

describe('each file gets the right answer', () => {
  it.each(rightAnswers)('%s: %s', (name, verdict, says) => {
    const answer = answerTo(textOf(name));
    expect(answer.verdict).toBe(verdict);
    expect(answer.says).toMatch(says);
  });

  it('blames the one key that was read stale', () => {
    expect(new Set(answerTo(textOf('02')).blamed.map((op) => op?.key))).toEqual(new Set(['2']));
  });
  it('blames the two who held one lock', () => {
    expect(answerTo(textOf('32')).blamed.map((op) => [op?.process, op?.start])).toEqual([
      ['4', 41],
      ['0', 43],
    ]);
  });
  it('says nothing was tested for every model alike', () => {
    for (const model of modelNames.filter((name) => name !== 'convergent'))
      expect(answerTo(textOf('39'), {}, model).verdict).toBe('unknown');
  });
});

it('says of a set that is not linearizable that it need not be', () => {
  const asked = answerTo(textOf('48'), { object: 'set' });
  expect(asked.says).toMatch(/only promises to agree in the end may do this/);
});

describe('another reading changes the answer', () => {
  it.each<[name: string, wishes: Wishes, verdict: string]>([
    ['01', { keys: 'none' }, 'violated'],
    ['11-nil-after-write.edn', { nil: 'empty' }, 'violated'],
    ['11-nil-after-write.log', { nil: 'unknown' }, 'ok'],
    ['33', { initial: 0 }, 'ok'],
    ['48', { object: 'set' }, 'violated'],
  ])('%s with %j: %s', (name, wishes, verdict) => {
    expect(answerTo(textOf(name), wishes).verdict).toBe(verdict);
  });
});
