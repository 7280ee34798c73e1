import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { exportMermaid } from '#/engine/run-export/export-mermaid';
import { type Entry, nodeId } from '#/engine/sim';
import { loadedScenarios, runWithFaults } from './scenario-runs.fixture';

const faultSteps = fc.array(fc.tuple(fc.nat(10), fc.nat(), fc.nat()), { maxLength: 8 });

const formatNote = (entry: Entry): string =>
  entry.type === 'note' ? entry.text : JSON.stringify(entry.type === 'invoked' ? entry.value : entry);

describe('exportMermaid', () => {
  const commonFields = { event: 1, at: 0, local: 0, cause: -1 };
  const [a, b] = [nodeId('a'), nodeId('b')];
  const message = { from: a, to: b, kind: 'ask; #1', nth: 1 };
  const createEntry = (id: number, node: string | null, rest: object) =>
    ({ ...commonFields, id, node: node === null ? null : nodeId(node), ...rest }) as Entry;

  it('draws delivered, dropped and in-flight messages, and notes', () => {
    const trace = [
      createEntry(0, 'a', { type: 'invoked', op: 'o1', process: 'p', f: 'write', value: { x: '<b>' } }),
      createEntry(1, 'a', { type: 'sent', ...message, copy: 0, body: null }),
      createEntry(2, null, { type: 'duplicated', ...message, copy: 1, of: 0 }),
      createEntry(3, null, { type: 'duplicated', ...message, copy: 2, of: 0 }),
      createEntry(4, 'b', { type: 'delivered', ...message, copy: 1, body: null }),
      createEntry(5, null, { type: 'dropped', ...message, copy: 0, reason: 'lost', place: 0.5 }),
      createEntry(6, 'b', { type: 'timer set', name: 't', delayUs: 1 }),
      createEntry(7, 'b', { type: 'note', text: 'two\nlines' }),
    ];
    expect(exportMermaid(trace, [{ id: 'b', label: 'Ben: the 2nd' }, { id: 'a' }], formatNote)).toBe(
      [
        'sequenceDiagram',
        '  participant n0 as Ben#58; the 2nd',
        '  participant n1 as a',
        '  Note over n1: #123;#34;x#34;#58;#34;#60;b#62;#34;#125;',
        '  n1->>n0: ask#59; #35;1',
        '  n1-xn0: ask#59; #35;1 (lost)',
        '  Note over n0: two lines',
        '  n1--)n0: ask#59; #35;1 (on its way)',
        '',
      ].join('\n'),
    );
  });

  it('emits only valid lines, with one arrow per delivered or dropped message', () => {
    fc.assert(
      fc.property(fc.constantFrom(...loadedScenarios), fc.nat(), faultSteps, (loaded, seed, steps) => {
        const { trace } = runWithFaults(loaded, seed, steps);
        const text = exportMermaid(trace, [], formatNote);
        const [first, ...lines] = text.trimEnd().split('\n');
        expect(first).toBe('sequenceDiagram');
        const validLine =
          /^ {2}(?:participant n\d+ as |Note over n\d+: |n\d+(?:->>|-x|--\))n\d+: )(?:[^#;:<>"{}]|#\d+;)+$/;
        expect(lines.filter((line) => !validLine.test(line))).toEqual([]);
        const finishedCount = trace.filter(({ type }) => type === 'delivered' || type === 'dropped').length;
        expect(lines.filter((line) => /^ {2}n\d+(?:->>|-x)/.test(line))).toHaveLength(finishedCount);
      }),
      { numRuns: 40 },
    );
  });
});
