import fc from 'fast-check';
import { expect, it } from 'vitest';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { applyMutations, expectSafeMessage, mutations } from '#/engine/text-input/hostile-values.fixture';
import { parseInput } from './parse-input';

const history = {
  name: 'a history',
  initial: null,
  ops: [
    { process: 'a', type: 'write', value: 1, start: 0, end: 1 },
    { process: 'b', type: 'read', value: 1, start: 2, end: 3 },
    { process: 'b', type: 'cas', value: [1, 2], start: 4, end: null },
  ],
};
const jepsenLog = 'INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n';

it('opens or rejects mutated history files', () =>
  fc.assert(
    fc.property(mutations, fc.nat(jepsenLog.length), fc.string({ maxLength: 20 }), (edits, at, junk) => {
      const files = [
        JSON.stringify(applyMutations(history, edits)),
        jepsenLog.slice(0, at) + junk + jepsenLog.slice(at),
      ];
      for (const text of files) {
        const result = parseInput(text);
        if (!result.ok) expectSafeMessage(result.reason);
        else expect(escapeInvisible(JSON.stringify(result))).toBe(JSON.stringify(result));
      }
    }),
    { numRuns: 10_000 },
  ));
