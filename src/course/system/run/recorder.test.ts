import { expect, it } from 'vitest';
import { EXAMPLES } from '../examples';
import { Recorder } from './recorder';
import { SpanPool } from './span-pool';

it('records the same with the spans of an earlier run, which then can’t go on', () => {
  const pool = new SpanPool();
  const earlier = new Recorder(EXAMPLES.shop, { type: 'hangs', part: 'email' }, 1, pool).advance(30);
  const record = (used?: SpanPool) =>
    new Recorder(EXAMPLES.taxi, { type: 'hangs', part: 'db' }, 2, used).advance(7).requests;
  expect(record(pool)).toEqual(record());
  expect(() => earlier.advance(31)).toThrow('A later run');
});
