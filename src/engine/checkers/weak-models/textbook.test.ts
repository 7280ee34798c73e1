/** Histories from textbooks and lectures, with their known verdicts and our explanations. */
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../check-history';
import { type ModelName, modelNames } from '../names';
import type { History, HistoryOperation } from '../operation-history';

function parseValue(text: string): string | number | null {
  if (text === '-') return null;
  if (/^\d+$/.test(text)) return Number(text);
  return text;
}

/** Parses `P0 x=1 0-8` (a write) or `P0 x?1 0-8` (a read). The value `-` means null. */
function parseOperation(line: string): HistoryOperation {
  const [process, access, times] = line.split(' ') as [string, string, string];
  const [key, text] = access.split(/[=?]/) as [string, string];
  const [start, end] = times.split('-').map(Number) as [number, number];
  const value = parseValue(text);
  return { process, type: access.includes('=') ? 'write' : 'read', key, value, start, end, outcome: 'ok' };
}

const createHistory = (initial: number | null, ...lines: string[]): History => ({
  name: '',
  initial,
  operations: lines.map(parseOperation),
});

interface TextbookCase {
  readonly name: string;
  readonly history: History;
  /** The violated models. All others must hold. */
  readonly violated: readonly ModelName[];
}

const createCase = (name: string, violated: readonly ModelName[], history: History): TextbookCase => ({
  name,
  history,
  violated,
});
const allCausal = ['causal', 'causal-convergence', 'weak-causal'] as const;
const linearizable = 'linearizable';
const strongModels = ['linearizable', 'sequential'] as const;

const textbookCases: readonly TextbookCase[] = [
  createCase(
    'MIT 6.824, example 1',
    [],
    createHistory(null, 'C1 x=1 2-8', 'C1 x=2 10-16', 'C2 x?2 4-14', 'C3 x?1 6-12'),
  ),
  createCase(
    'MIT 6.824, example 2',
    [linearizable],
    createHistory(null, 'C1 x=1 2-8', 'C1 x=2 10-16', 'C2 x?2 4-12', 'C3 x?1 14-20'),
  ),
  createCase(
    'MIT 6.824, example 4: two readers see two writes in different orders',
    [...strongModels, 'causal-convergence'],
    createHistory(
      null,
      'C0 x=0 0-8',
      'C0 x=1 11-19',
      'C3 x=2 12-20',
      'C1 x?2 9-15',
      'C1 x?1 16-22',
      'C2 x?1 9-15',
      'C2 x?2 16-22',
    ),
  ),
  createCase(
    'Herlihy and Wing 1990, H5',
    [],
    createHistory(null, 'A x=0 0-1', 'A x?1 3-4', 'B x=1 2-7', 'B x?0 8-9', 'C x=0 5-6'),
  ),
  createCase(
    'POPL 2017, figure 2a',
    [...strongModels, 'causal-convergence'],
    createHistory(0, 'a x=1 0-8', 'a x?2 10-18', 'b x=2 0-8', 'b x?1 10-18'),
  ),
  createCase(
    'POPL 2017, figure 2c',
    [...strongModels, 'causal', 'causal-convergence', 'pram'],
    createHistory(0, 'a x=1 0-8', 'b x=2 0-8', 'b x?1 10-18', 'b x?2 20-28'),
  ),
  createCase(
    'PRAM, as in Wikipedia',
    [...strongModels, ...allCausal],
    createHistory(
      null,
      'P1 x=1 0-5',
      'P2 x?1 10-15',
      'P2 x=2 20-25',
      'P3 x?1 30-35',
      'P3 x?2 40-45',
      'P4 x?2 30-35',
      'P4 x?1 40-45',
    ),
  ),
  createCase(
    'Tanenbaum and van Steen, strict consistency (b)',
    [linearizable],
    createHistory(null, 'P1 x=a 0-5', 'P2 x?- 10-15', 'P2 x?a 20-25'),
  ),
  createCase(
    'store buffering',
    strongModels,
    createHistory(0, 'P0 x=1 0-8', 'P0 y?0 10-18', 'P1 y=1 0-8', 'P1 x?0 10-18'),
  ),
  createCase(
    'message passing',
    [...strongModels, ...allCausal, 'pram', 'monotonic-writes'],
    createHistory(0, 'P0 x=1 0-8', 'P0 y=1 10-18', 'P1 y?1 0-8', 'P1 x?0 10-18'),
  ),
  createCase(
    'independent reads of independent writes',
    strongModels,
    createHistory(0, 'P0 x=1 0-8', 'P1 y=1 0-8', 'P2 x?1 0-8', 'P2 y?0 10-18', 'P3 y?1 0-8', 'P3 x?0 10-18'),
  ),
  createCase(
    'a write that its writer does not see',
    [...strongModels, ...allCausal, 'pram', 'read-your-writes'],
    createHistory(null, '0 x=0 1-2', '0 x?- 3-4'),
  ),
];

const getViolatedModels = (history: History) =>
  modelNames.filter((model) => checkHistory(history, 'register', model).verdict === 'violated');
const getReason = (history: History, model: ModelName) => checkHistory(history, 'register', model).reason;
const getHistory = (name: string) =>
  textbookCases.find((testCase) => testCase.name === name)?.history as History;

it.each(textbookCases)('$name', ({ history, violated }) => {
  expect(getViolatedModels(history)).toEqual(modelNames.filter((model) => violated.includes(model)));
});

describe('named anomalies', () => {
  it('reading a value that the client itself overwrote violates read-your-writes', () => {
    const overwritten = createHistory(0, 'P0 x=1 0-1', 'P0 x=2 2-3', 'P0 x?1 4-5');
    expect(getViolatedModels(overwritten)).toContain('read-your-writes');
    expect(getViolatedModels(overwritten)).not.toContain('monotonic-reads');
    expect(getReason(overwritten, 'read-your-writes')).toContain(
      'P0 wrote x = 2 and then read x = 1, although P0 wrote x = 1 and then',
    );
  });
  it('reading a value again after overwriting it violates read-your-writes, whoever wrote that value', () => {
    const history = createHistory(0, 'A x=1 0-1', 'B x?1 2-3', 'B x=2 4-5', 'B x?1 6-7');
    expect(getViolatedModels(history)).toContain('read-your-writes');
    expect(getReason(history, 'read-your-writes')).toContain(
      'B wrote x = 2 and then read x = 1, although A wrote x = 1, B read x = 1 and then wrote x = 2',
    );
    const unseen = createHistory(0, 'A x=1 0-1', 'B x=2 4-5', 'B x?1 6-7');
    expect(getViolatedModels(unseen)).not.toContain('read-your-writes');
  });
  it('says why a reply that is seen without its post doesn’t violate writes-follow-reads', () => {
    const history = createHistory(0, 'A x=1 0-1', 'B x?1 2-3', 'B y=1 4-5', 'C y?1 6-7', 'C x?0 8-9');
    expect(getViolatedModels(history)).toEqual([...strongModels, ...allCausal]);
    expect(getReason(history, 'writes-follow-reads')).toContain('only the causal models check that');
  });
  it('reading one writer’s writes in reverse violates monotonic reads and monotonic writes', () => {
    const reversed = createHistory(0, 'P0 x=1 0-1', 'P0 x=2 2-3', 'P1 x?2 4-5', 'P1 x?1 6-7');
    expect(getViolatedModels(reversed)).toEqual(
      expect.arrayContaining(['monotonic-reads', 'monotonic-writes']),
    );
    expect(getReason(reversed, 'monotonic-reads')).toContain('P1 read x = 2 and then read x = 1');
    expect(getReason(reversed, 'monotonic-writes')).toContain('Terry');
  });
  it('returning to a value after a concurrent write violates monotonic reads', () => {
    const history = createHistory(0, 'A x=1 0-1', 'B x=2 0-1', 'C x?1 2-3', 'C x?2 4-5', 'C x?1 6-7');
    expect(getViolatedModels(history)).toContain('monotonic-reads');
  });
  it('single reads do not violate monotonic writes', () => {
    expect(
      getViolatedModels(createHistory(0, 'P0 x=1 0-1', 'P0 x=2 2-3', 'P1 x?2 4-5', 'P2 x?1 6-7')),
    ).toEqual(['linearizable']);
  });
  it('load buffering violates writes-follow-reads', () => {
    const cycle = createHistory(0, 'P0 x?1 0-1', 'P0 y=1 2-3', 'P1 y?1 0-1', 'P1 x=1 2-3');
    expect(getViolatedModels(cycle)).toEqual([...strongModels, ...allCausal, 'writes-follow-reads']);
    expect(getReason(cycle, 'causal')).toContain('each comes before the next, and the last before the first');
  });
  it('reading a value that was never written violates every model of reads', () => {
    const unwritten = createHistory(0, 'P0 x=1 0-1', 'P1 x?7 2-3');
    expect(getViolatedModels(unwritten)).toEqual(modelNames.filter((model) => model !== 'convergent'));
    for (const model of ['sequential', 'causal', 'pram', 'monotonic-writes'] as const) {
      expect(getReason(unwritten, model)).toMatch(/P1 read x = 7, and nobody wrote it to x/);
      expect(checkHistory(unwritten, 'register', model).operations).toEqual([1]);
    }
  });
});

describe('explanations', () => {
  it('describes the cycle in store buffering', () => {
    expect(getReason(getHistory('store buffering'), 'sequential')).toContain(
      'P0 read y = 0, so before the write of y = 1 by P1',
    );
  });
  it('describes the causal chain in message passing', () => {
    expect(getReason(getHistory('message passing'), 'causal')).toContain(
      'P0 wrote x = 1 and then wrote y = 1, P1 read y = 1 and then read x = 0',
    );
  });
  it('names the causal models that disagree with the verdict', () => {
    const figure = getHistory('POPL 2017, figure 2a');
    expect(getReason(figure, 'causal')).toMatch(
      /causal memory.*differ here: by causal convergence it doesn’t hold\./,
    );
    expect(getReason(figure, 'causal-convergence')).toMatch(
      /differ here: by causal memory and by weak causal consistency it holds\./,
    );
    expect(getReason(getHistory('message passing'), 'causal')).not.toContain('differ');
  });
});

describe('open and failed operations', () => {
  const parseOpen = (line: string): HistoryOperation => ({
    ...parseOperation(line),
    end: null,
    outcome: 'unknown',
  });
  const fromOperations = (...operations: HistoryOperation[]): History => ({
    name: '',
    initial: 0,
    operations,
  });

  it('an open write may be visible to one process and never to another', () => {
    const partlyVisible = fromOperations(
      parseOpen('P0 x=1 0-0'),
      parseOperation('P1 x?1 1-2'),
      parseOperation('P2 x?0 3-4'),
      parseOperation('P2 x?0 5-6'),
    );
    expect(getViolatedModels(partlyVisible)).toEqual(['linearizable']);
  });
  it('an open write stays visible to a process that has read it', () => {
    const history = fromOperations(
      parseOpen('P0 x=1 0-0'),
      parseOperation('P1 x?1 1-2'),
      parseOperation('P1 x?0 3-4'),
    );
    expect(getViolatedModels(history)).toContain('monotonic-reads');
  });
  it('an open write follows the earlier operations of its process', () => {
    const history = fromOperations(
      parseOperation('P0 x=1 0-1'),
      parseOpen('P0 y=1 2-2'),
      parseOperation('P1 y?1 3-4'),
      parseOperation('P1 x?0 5-6'),
    );
    expect(getViolatedModels(history)).toEqual(expect.arrayContaining(['causal', 'monotonic-writes']));
  });
  it('an open write does not precede the later operations of its process', () => {
    const history = fromOperations(
      parseOpen('P0 x=1 0-0'),
      parseOperation('P0 y=1 2-3'),
      parseOperation('P1 y?1 4-5'),
      parseOperation('P1 x?0 6-7'),
      parseOperation('P1 x?1 8-9'),
    );
    expect(getViolatedModels(history)).toEqual([]);
  });
  it('a failed write cannot be read', () => {
    const failed = fromOperations(
      { ...parseOperation('P0 x=1 0-1'), outcome: 'failed' },
      parseOperation('P1 x?1 2-3'),
    );
    expect(getReason(failed, 'causal')).toContain('nobody wrote it');
  });
  it('an open read is ignored', () => {
    expect(getViolatedModels(fromOperations({ ...parseOperation('P0 x?7 0-1'), end: null }))).toEqual([]);
  });
});

describe('applicability', () => {
  const queue: History = {
    name: '',
    initial: null,
    operations: [{ process: 'P0', type: 'enqueue', value: 1, start: 0, end: 1, outcome: 'ok' }],
  };
  it('checks a queue for sequential consistency but not for causal consistency', () => {
    expect(checkHistory(queue, 'queue', 'sequential').verdict).toBe('ok');
    const { verdict, reason } = checkHistory(queue, 'queue', 'causal');
    expect([verdict, reason]).toEqual(['not-applicable', expect.stringContaining('queues')]);
  });
  it('rejects compare-and-set operations', () => {
    const cas = {
      ...queue,
      operations: [{ ...queue.operations[0], type: 'cas', value: [0, 1], result: true }],
    } as History;
    expect(checkHistory(cas, 'cas-register', 'pram')).toMatchObject({
      verdict: 'not-applicable',
      reason: expect.stringContaining('a cas by P0'),
    });
    expect(checkHistory(createHistory(0, 'P0 x=1 0-1'), 'cas-register', 'pram').verdict).toBe('ok');
  });
  it('accepts gets and puts but rejects appends', () => {
    const createKvHistory = (type: string): History => ({
      ...queue,
      operations: [{ ...(queue.operations[0] as HistoryOperation), type, key: 'x', value: 'a' }],
    });
    expect(checkHistory(createKvHistory('put'), 'kv', 'causal').verdict).toBe('ok');
    expect(checkHistory(createKvHistory('append'), 'kv', 'causal').verdict).toBe('not-applicable');
  });
});

describe('convergence', () => {
  const checkReplicas = (replicas?: Record<string, number>) =>
    checkHistory({ ...createHistory(0), ...(replicas && { replicas }) }, 'register', 'convergent');
  it('holds if all replicas are equal', () => {
    expect(checkReplicas({ R1: 1, R2: 1 })).toMatchObject({
      verdict: 'ok',
      reason: 'At rest, R1 and R2 hold the same: 1.',
    });
  });
  it('names the replicas that differ', () => {
    expect(checkReplicas({ R1: 1, R2: 2, R3: 1 })).toMatchObject({
      verdict: 'violated',
      reason: 'At rest the replicas differ: R1 and R3 hold 1; R2 holds 2.',
    });
  });
  it('is not applicable if no replica states were recorded', () => {
    expect(checkReplicas().verdict).toBe('not-applicable');
  });
});

describe('budgets', () => {
  const largeHistory = createHistory(
    0,
    ...Array.from({ length: 40 }, (_, i) =>
      i % 2 ? `P${i % 8} x?${i % 3} ${i}-${i + 0.5}` : `P${i % 8} x=${i % 3} ${i}-${i + 0.5}`,
    ),
  );
  it.each(modelNames.filter((model) => model !== 'linearizable' && model !== 'convergent'))(
    '%s reports which budget ran out',
    (model) => {
      const stepsResult = checkHistory(largeHistory, 'register', model, { budget: { steps: 10 } });
      expect([stepsResult.verdict, stepsResult.reason]).toEqual([
        'unknown',
        expect.stringContaining('10 steps'),
      ]);
      const bytesResult = checkHistory(largeHistory, 'register', model, { budget: { bytes: 100 } });
      expect([bytesResult.verdict, bytesResult.reason]).toEqual([
        'unknown',
        expect.stringContaining('memory'),
      ]);
      expect(checkHistory(largeHistory, 'register', model).verdict).not.toBe('unknown');
    },
  );
});
