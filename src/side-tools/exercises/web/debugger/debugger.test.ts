import { describe, expect, it } from 'vitest';
import { debugRun } from '../../model/debugger/debug-run';
import { describeValue } from '../../model/debugger/format-value';
import { getExercise, host, runTest } from '../../model/exercises.fixture';
import { loadProgram } from '../../model/program';
import { layOutDiagram } from './diagram-layout';
import {
  findLastChange,
  findNextStepOfLine,
  findOpeningStep,
  formatCollapsed,
  getCodeMarks,
  getValues,
  getWindow,
  listStops,
} from './trace-queries';

const SAVES_KEY_LAST = `let charges = 0;
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  while (await node.call('bank', 'charge', { amount, key }).catch(() => true));
});
node.on('charge', ({ amount, key }) => {
  if (node.disk.get(key)) return;
  charges++;
  ledger.charge({ amount });
  node.disk.set(key, true);
});`;

async function debugFailure(slug: string, source?: string) {
  const { exercise, starter } = getExercise(slug);
  const program = await loadProgram(host, exercise, source ?? starter.source);
  const result = runTest(program);
  if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
  return { trace: await debugRun(program, result.run), nodes: exercise.nodes.map(({ id }) => id) };
}

const { trace, nodes } = await debugFailure('idempotency-keys', SAVES_KEY_LAST);
const crash = trace.steps.findIndex(({ type }) => type === 'crash');

describe('the cursor', () => {
  it('opens at the line that breaks the property, and marks the earlier crash', () => {
    expect(getCodeMarks(trace, findOpeningStep(trace), String)).toMatchObject({
      current: { line: 9, label: 'bank is here' },
      crash: { line: 9, side: 'after', label: 'bank crashed here earlier' },
    });
  });

  it('opens at the first fault if the run lacks progress', async () => {
    const stuck = (await debugFailure('outbox')).trace;
    expect(stuck.steps[findOpeningStep(stuck)]?.type).toBe('crash');
  });

  it('shows no crash before it happens', () => {
    expect(getCodeMarks(trace, crash - 1, String).crash).toBeNull();
    expect(getCodeMarks(trace, crash, String)).toMatchObject({ current: null, inView: 9 });
  });

  it('loses the variables in a crash, and keeps the disk', () => {
    const read = (cursor: number, store: 'variables' | 'disk') =>
      [...getValues(trace, cursor, 'bank', store)].map(([name, value]) => `${name} ${value.summary}`);
    expect(read(crash - 1, 'variables')).toEqual(['charges 1']);
    expect(read(crash, 'variables')).toEqual([]);
    expect(read(crash, 'disk')).toEqual([expect.stringMatching(/^@ledger .*amount/)]);
  });
});

it('finds the step that set one item of a value', () => {
  const [first, second] = trace.steps.flatMap(({ type }, index) => (type === 'output' ? index : []));
  const find = (path: string[]) => findLastChange(trace, trace.steps.length - 1, 'bank', 'disk', path);
  expect([find(['@ledger', '0']), find(['@ledger', '1']), find(['@ledger'])]).toEqual([
    first,
    second,
    second,
  ]);
});

it('goes to each effect of a line in turn, and then starts again', () => {
  const [first = 0, second = 0] = trace.steps.flatMap(({ type }, index) => (type === 'output' ? index : []));
  expect([0, first, second].map((cursor) => findNextStepOfLine(trace, cursor, 9))).toEqual([
    first,
    second,
    first,
  ]);
  expect(findNextStepOfLine(trace, 0, 3)).toBeNull();
});

it('collapses a long list to its last item, and leaves other values alone', () => {
  const values = [[{ term: 0 }, { term: 1 }, { term: 3 }], [1, 2], { role: 'follower', leader: 'a' }];
  expect(values.map((value) => formatCollapsed(describeValue(value, 2)))).toEqual([
    '…2: { term: 3 }',
    '[1, 2]',
    "{ role: 'follower', leader: 'a' }",
  ]);
});

it('collapses a log to the term and request of its last entry, whatever the order of the fields', () => {
  const last = { summary: '{ command: {…', entry: { term: 3, request: 'x seq 2' } };
  expect(formatCollapsed({ summary: '[…', items: [['4', last]] })).toBe('…4: term 3, x seq 2');
});

describe('the diagram', () => {
  it.each([200, 2_000])('keeps the order of steps, and boxes apart, in %i px', (width) => {
    const layout = layOutDiagram(trace, listStops(trace, true, 0), nodes, width);
    for (const [i, step] of layout.steps.entries()) {
      expect(step.x + step.width / 2).toBeLessThan(layout.width);
      for (const earlier of layout.steps.slice(0, i))
        expect(step.x - earlier.x).toBeGreaterThan(
          earlier.lane === step.lane ? (earlier.width + step.width) / 2 : 0,
        );
    }
    expect(layout.messages).toHaveLength(trace.messages.length);
    expect(layout.outages).toMatchObject([{ lane: nodes.indexOf('bank') }]);
  });
});

it('draws a bounded window that holds the cursor', () => {
  const items = Array.from({ length: 5_000 }, (_, i) => i);
  for (const position of [0, 199, 200, 2_345, 4_999]) {
    expect(getWindow(items, position)).toContain(position);
    expect(getWindow(items, position)).toHaveLength(600);
  }
  expect(getWindow([1, 2], -1)).toEqual([1, 2]);
});
