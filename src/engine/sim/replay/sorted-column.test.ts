import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SortedColumn } from './sorted-column';

it('SortedColumn behaves like an array, and its copies are independent', () => {
  fc.assert(
    fc.property(
      fc.array(fc.nat(2 ** 40), { maxLength: 50 }),
      fc.nat(12_000),
      fc.nat(12_000),
      (largeSteps, smallStepCount, at) => {
        const steps = [...largeSteps, ...Array.from({ length: smallStepCount }, (_, i) => i % 7)];
        let sum = 0;
        const numbers = steps.map((step) => {
          sum += step;
          return sum;
        });
        const column = SortedColumn.of(...numbers.slice(0, 3));
        for (const n of numbers.slice(3)) column.push(n);
        const copy = column.copyPrefix(Math.min(at, numbers.length));
        column.push(sum);
        copy.push(2 ** 41);
        expect(column.length).toBe(numbers.length + 1);
        expect([column.at(at), column.at(-2)]).toEqual([[...numbers, sum].at(at), numbers.at(-1)]);
        expect(Array.from({ length: copy.length }, (_, i) => copy.at(i))).toEqual([
          ...numbers.slice(0, at),
          2 ** 41,
        ]);
        const max = numbers[at] ?? sum;
        expect(column.findLastAtMost(max)).toBe(
          Math.max(
            0,
            [...numbers, sum].findLastIndex((n) => n <= max),
          ),
        );
      },
    ),
    { numRuns: 60 },
  );
});
