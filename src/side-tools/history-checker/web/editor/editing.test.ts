import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type History, isOk } from '#/engine/checkers';
import { createDraft, type Draft, draftToHistory, findOperation, getLane } from './draft';
import { createDraftStore } from './draft-store';
import { createEditorStore } from './editor-store';
import * as edits from './edits';
import { describeOperation, formatLabel } from './format-operation';
import { formatTxn, formatValueInput, parseTxn, parseValue } from './value-syntax';

const history: History = {
  name: 'three reads',
  initial: null,
  operations: [
    { process: 'C1', type: 'write', value: 1, start: 0, end: 4, outcome: 'ok' },
    { process: 'C2', type: 'read', value: 1, start: 2, end: 6, outcome: 'ok' },
    { process: 'C1', type: 'read', value: 1, start: 10, end: 14, outcome: 'ok' },
    { process: 'C2', type: 'write', value: 2, start: 12, end: null, outcome: 'unknown' },
  ],
};
const draft = createDraft(history, 'register');
const getOperation = (source: Draft, id: number) =>
  findOperation(source, id) as NonNullable<ReturnType<typeof findOperation>>;
const getInterval = (source: Draft, id: number) => [
  getOperation(source, id).start,
  getOperation(source, id).end,
];

/** Checks that no operations of a process overlap, and that none follows a pending one. */
function isValid(source: Draft): boolean {
  return source.processes.every((process) => {
    const lane = getLane(source, process);
    return lane.every((op, operationId) => {
      const next = lane[operationId + 1];
      return (op.end === null || op.end > op.start) && (!next || (op.end !== null && op.end < next.start));
    });
  });
}

describe('a draft', () => {
  it('converts back to the original history', () => {
    expect(draftToHistory(draft)).toEqual(history);
  });
});

describe('moving', () => {
  it('moves an operation along its lane, and skips over others', () => {
    expect(getInterval(edits.moveOperation(draft, 1, 3, 'C1', 1), 1)).toEqual([3, 7]);
    expect(getInterval(edits.moveOperation(draft, 1, 7, 'C1', 1), 1)).toEqual([5, 9]);
    expect(getInterval(edits.moveOperation(draft, 1, 13, 'C1', 1), 1)).toEqual([15, 19]);
    expect(getInterval(edits.moveOperation(draft, 1, -9, 'C1', 1), 1)).toEqual([0, 4]);
  });
  it('moves an operation to free space in another process', () => {
    const moved = edits.moveOperation(draft, 3, 10, 'C2', 1);
    expect(getOperation(moved, 3).process).toBe('C2');
    expect(getInterval(moved, 3)).toEqual([7, 11]);
  });
  it('rejects a second pending operation in a lane, and an unknown lane', () => {
    const withPending = edits.setOutcome(draft, 3, 'unknown', 1);
    expect(edits.moveOperation(withPending, 3, 20, 'C2', 1)).toBe(withPending);
    expect(edits.moveOperation(draft, 3, 20, 'C9', 1)).toBe(draft);
  });
  it('resizes up to the neighbours, and never past the other end', () => {
    expect(getInterval(edits.resizeOperation(draft, 1, 'end', 30, 1), 1)).toEqual([0, 9]);
    expect(getInterval(edits.resizeOperation(draft, 1, 'end', -5, 1), 1)).toEqual([0, 1]);
    expect(getInterval(edits.resizeOperation(draft, 3, 'start', 0, 1), 3)).toEqual([5, 14]);
    expect(getInterval(edits.resizeOperation(draft, 3, 'start', 40, 1), 3)).toEqual([13, 14]);
    expect(edits.resizeOperation(draft, 4, 'end', 20, 1)).toBe(draft);
  });
  it('keeps every lane valid under random edits', () => {
    const id = fc.integer({ min: 1, max: 4 });
    const time = fc.integer({ min: -5, max: 40 });
    const process = fc.constantFrom('C1', 'C2');
    const randomEdit = fc.oneof(
      fc.tuple(id, time, process).map(
        ([operationId, targetTime, processName]) =>
          (current: Draft) =>
            edits.moveOperation(current, operationId, targetTime, processName, 1),
      ),
      fc.tuple(id, time).map(
        ([operationId, targetTime]) =>
          (current: Draft) =>
            edits.resizeOperation(current, operationId, 'end', targetTime, 1),
      ),
      fc.tuple(id, time).map(
        ([operationId, targetTime]) =>
          (current: Draft) =>
            edits.resizeOperation(current, operationId, 'start', targetTime, 1),
      ),
      fc.tuple(id, fc.constantFrom('ok', 'failed', 'unknown')).map(
        ([operationId, outcome]) =>
          (current: Draft) =>
            edits.setOutcome(current, operationId, outcome, 1),
      ),
      process.map(
        (processName) => (current: Draft) => edits.appendOperation(current, processName, 1)?.draft ?? current,
      ),
      fc.constant(edits.spaceEvenly),
    );
    fc.assert(
      fc.property(fc.array(randomEdit, { maxLength: 12 }), (editList) => {
        expect(isValid(editList.reduce((current, applyEdit) => applyEdit(current), draft))).toBe(true);
      }),
      { numRuns: 500 },
    );
    const overlapping = { ...draft, operations: draft.operations.map((op) => ({ ...op, start: 0 })) };
    expect(isValid(overlapping)).toBe(false);
  });
});

describe('other edits', () => {
  it('appends an operation to its process', () => {
    const added = edits.appendOperation(draft, 'C1', 2);
    expect(added && getOperation(added.draft, added.id)).toMatchObject({
      type: 'read',
      value: 2,
      start: 16,
      end: 22,
    });
    expect(edits.appendOperation(draft, 'C2', 1)).toBeNull();
  });
  it('adds a process with the next name, and removes only an empty one', () => {
    const { draft: extended, process } = edits.addProcess(draft) ?? { draft, process: '' };
    expect(process).toBe('C3');
    expect(edits.removeProcess(extended, 'C3').processes).toEqual(['C1', 'C2']);
    expect(edits.removeProcess(extended, 'C1')).toBe(extended);
  });
  it("allows an unknown outcome only for a process's last operation", () => {
    expect(edits.setOutcome(draft, 1, 'unknown', 1)).toBe(draft);
    expect(getOperation(edits.setOutcome(draft, 3, 'unknown', 1), 3)).toMatchObject({
      end: null,
      outcome: 'unknown',
    });
    const completedOperation = getOperation(edits.setOutcome(draft, 4, 'ok', 1), 4);
    expect(completedOperation).toMatchObject({ start: 12, end: 15 });
    expect(isOk(completedOperation)).toBe(true);
  });
  it('spaces operations evenly and keeps their order', () => {
    const spacedDraft = edits.spaceEvenly(draft);
    expect(spacedDraft.operations.map(({ start, end }) => [start, end])).toEqual([
      [1, 3],
      [2, 4],
      [5, 7],
      [6, null],
    ]);
  });
});

describe('parsing and formatting', () => {
  it('round-trips values', () => {
    expect(parseValue('12')).toBe(12);
    expect(parseValue(' abc ')).toBe('abc');
    expect(parseValue('')).toBeNull();
    fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 2 }), (value) => {
        fc.pre(JSON.stringify(value).length < 200);
        const text = formatValueInput(value as never);
        expect(parseValue(text)).toEqual(JSON.parse(JSON.stringify(value)));
      }),
    );
  });
  it('parses a transaction, and reports an invalid step', () => {
    expect(parseTxn('w x 1, r y')).toEqual({
      steps: [
        ['write', 'x', 1],
        ['read', 'y', null],
      ],
    });
    expect(formatTxn([['read', 'y', 2]])).toBe('r y 2');
    expect(parseTxn('take x 1')).toHaveProperty('error');
  });
  it('formats an operation as a label and as a description', () => {
    expect(draft.operations.map((op) => formatLabel(op, 'register'))).toEqual(['w 1', 'r 1', 'r 1', 'w 2']);
    expect(describeOperation(getOperation(draft, 2), 'register')).toBe('C2: read, which gave 1, from 2 to 6');
    expect(describeOperation(getOperation(draft, 4), 'register')).toBe(
      'C2: write 2, from 12, never answered, outcome unknown',
    );
    const cas = { ...getOperation(draft, 1), type: 'cas', value: [1, 2], result: false };
    expect(formatLabel(cas, 'cas-register')).toBe('cas 1→2 no');
  });
});

describe('the editor store', () => {
  const noStorage = createDraftStore(() => null);
  const createEditor = () => createEditorStore(draft, noStorage);

  it('undoes and redoes a drag as one step', () => {
    const { store, edit, beginBatch, commitBatch, undo, redo } = createEditor();
    beginBatch();
    for (const to of [1, 2, 3]) edit((current) => edits.moveOperation(current, 1, to, 'C1', 1));
    commitBatch();
    expect(store.getState().past).toHaveLength(1);
    undo();
    expect(store.getState().draft).toBe(draft);
    redo();
    expect(getInterval(store.getState().draft, 1)).toEqual([3, 7]);
  });
  it('cancels a drag without an undo step', () => {
    const { store, edit, beginBatch, cancelBatch } = createEditor();
    beginBatch();
    edit((current) => edits.moveOperation(current, 1, 3, 'C1', 1));
    cancelBatch();
    expect(store.getState()).toMatchObject({ draft, past: [], isBatching: false });
  });
  it('ignores no-op edits, and deselects a deleted operation', () => {
    const { store, edit, select } = createEditor();
    edit((current) => edits.removeOperation(current, 99));
    expect(store.getState().past).toHaveLength(0);
    select(1);
    edit((current) => edits.removeOperation(current, 1));
    expect(store.getState().selected).toBeNull();
  });
  it('opening another history can be undone', () => {
    const { store, open, undo } = createEditor();
    open({ ...draft, name: 'another', operations: [] });
    undo();
    expect(store.getState().draft).toBe(draft);
  });
});
