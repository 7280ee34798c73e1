import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { History } from '#/checkers';
import { createDesk } from './desk';
import { type Drawn, drawnOf } from './drawn';
import * as edits from './edits';
import { drawnFromText, drawnText, readDrawing } from './keep';
import { ASIDE_KEY, KEY, says, shelfOn } from './shelf';
import { storage } from './storage.fixture';

const history: History = {
  name: 'three reads',
  initial: null,
  operations: [
    { process: 'C1', type: 'write', value: 1, start: 0, end: 4, outcome: 'ok' },
    { process: 'C2', type: 'read', value: 1, start: 2, end: 6, outcome: 'ok' },
  ],
  replicas: { A: 1 },
};
const example = drawnOf(history, 'register');

const tab = (box: Storage) => {
  const desk = createDesk(
    example,
    shelfOn(() => box),
  );
  desk.restore();
  const draw = (name: string) => {
    desk.edit((drawn) => ({ ...drawn, name }));
    vi.runAllTimers();
  };
  return { ...desk, draw, name: () => desk.store.getState().drawn.name, state: () => desk.store.getState() };
};
const names = (desk: ReturnType<typeof tab>) => desk.state().beside.others.map(({ name }) => name);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a drawing', () => {
  it('is written when somebody has drawn, and found again, whole', () => {
    const box = storage();
    const desk = tab(box);
    vi.runAllTimers();
    expect(box.held.size).toBe(0);
    desk.draw('mine');
    expect(tab(box).state().drawn).toEqual({ ...example, name: 'mine' });
  });

  it.each([
    ['long names', { ...example, name: 'n'.repeat(5_000), processes: ['C1', 'C2', 'p'.repeat(500)] }],
    ['a process for each of many operations', manyProcesses(edits.MOST_OPERATIONS)],
  ])('can be read back with %s', (_title, drawn) => {
    expect(readDrawing(drawnText(drawn))).toEqual({ drawn, lost: 0 });
  });

  it('stays when another history is opened over it, and can be opened again or deleted', () => {
    const box = storage();
    const desk = tab(box);
    desk.draw('mine');
    desk.open({ ...example, name: 'opened' });
    vi.runAllTimers();
    desk.open({ ...example, name: 'opened next' });
    vi.runAllTimers();
    const again = tab(box);
    expect([again.name(), names(again)]).toEqual(['opened next', ['mine']]);
    again.take(again.state().beside.others[0]?.place ?? '');
    expect([again.name(), names(again)]).toEqual(['mine', ['opened next']]);
    again.remove(again.state().beside.others[0]?.place ?? '');
    expect(names(tab(box))).toEqual([]);
    expect(tab(box).name()).toBe('mine');
  });

  it('is written in its own place again when opening is undone', () => {
    const box = storage();
    const desk = tab(box);
    desk.draw('mine');
    desk.open({ ...example, name: 'opened' });
    vi.runAllTimers();
    desk.undo();
    vi.runAllTimers();
    expect([tab(box).name(), names(tab(box)), names(desk)]).toEqual(['mine', [], []]);
  });
});

describe('two tabs', () => {
  it('keep their drawings beside each other', () => {
    const box = storage();
    tab(box).draw('before');
    const [here, there] = [tab(box), tab(box)];
    here.draw('here');
    there.draw('there');
    here.draw('here again');
    there.heard(KEY);
    expect(names(there)).toEqual(['here again']);
    const third = tab(box);
    expect([third.name(), ...names(third)].sort()).toEqual(['here again', 'there']);
  });

  it('lose nothing where both write at once', () => {
    const box = storage();
    const [here, there] = [tab(box), tab(box)];
    here.draw('here');
    // The other process had not heard of it, and its text is the one that stands.
    box.held.clear();
    there.draw('there');
    here.heard(KEY);
    expect([tab(box).name(), ...names(tab(box))].sort()).toEqual(['here', 'there']);
  });
});

describe('what goes wrong', () => {
  it('is said where nothing can be kept, and where there is no room; what is there stays', () => {
    const forbidden = shelfOn(() => {
      throw new Error('denied');
    });
    expect(forbidden.write(example, true)).toBe(says.forbidden);
    expect(forbidden.read()).toEqual({ drawn: null, trouble: null });
    const box = storage();
    tab(box).draw('first');
    const desk = tab(box);
    box.room = 600;
    desk.edit((drawn) => ({ ...drawn, name: 'x'.repeat(900) }));
    vi.runAllTimers();
    expect(desk.state().trouble).toBe(says.full);
    expect(tab(box).name()).toBe('first');
  });

  it('puts aside what it cannot read, and no change destroys it', () => {
    const box = storage();
    box.held.set(KEY, '{"v":1,"drawn":{}}');
    const desk = tab(box);
    expect(desk.state().trouble).toBe(says.unreadable);
    desk.draw('new');
    expect(desk.state().trouble).toBe(says.unreadable);
    expect(desk.state().beside.aside.map(desk.textOf)).toEqual(['{"v":1,"drawn":{}}']);
    desk.remove(ASIDE_KEY);
    expect(desk.state().trouble).toBeNull();
    expect(tab(box).name()).toBe('new');
  });

  it('leaves a drawing of a newer lab alone, and says so', () => {
    const box = storage();
    box.held.set(KEY, '{"v":2,"drawn":"better"}');
    const desk = tab(box);
    expect(desk.state().trouble).toBe(says.newer);
    desk.draw('new');
    expect(box.held.get(KEY)).toBe('{"v":2,"drawn":"better"}');
    expect(tab(box).name()).toBe('new');
  });

  it('keeps every good operation beside bad ones, and the whole text', () => {
    const hostile = fc.oneof(
      fc.jsonValue({ maxDepth: 2 }),
      fc.constantFrom<unknown>(null, { id: 1 }, { ...example.operations[0], end: -1 }, 'x'.repeat(1_000)),
    );
    fc.assert(
      fc.property(fc.array(hostile, { minLength: 1, maxLength: 4 }), fc.nat(2), (bad, at) => {
        const box = storage();
        const operations = [...example.operations.slice(0, at), ...bad, ...example.operations.slice(at)];
        const text = JSON.stringify({ v: 1, drawn: { ...example, operations } });
        box.held.set(KEY, text);
        const desk = tab(box);
        expect(desk.state().drawn).toEqual(example);
        desk.draw('more');
        expect(desk.state().beside.aside.map(desk.textOf)).toEqual([text]);
        expect(tab(box).name()).toBe('more');
      }),
      { numRuns: 1_000 },
    );
  });

  it('takes nothing on trust from a link', () => {
    const good = JSON.parse(drawnText(example));
    expect(drawnFromText(JSON.stringify(good))).toEqual(example);
    const spoiled = (spoil: (copy: typeof good) => void) => {
      const copy = structuredClone(good);
      spoil(copy);
      return drawnFromText(JSON.stringify(copy));
    };
    expect(spoiled((c) => (c.v = 2))).toBeNull();
    expect(spoiled((c) => (c.drawn.object = 'heap'))).toBeNull();
    expect(spoiled((c) => (c.drawn.processes = ['C1']))).toBeNull();
    expect(spoiled((c) => (c.drawn.operations[0].start = '0'))).toBeNull();
    expect(spoiled((c) => (c.drawn.operations[0].end = -1))).toBeNull();
    expect(spoiled((c) => (c.drawn.operations[1].id = 1))).toBeNull();
    expect(spoiled((c) => (c.drawn.operations[0].outcome = 'perhaps'))).toBeNull();
    expect(drawnFromText('{"v":1,"drawn":{"__proto__":{}}}')).toBeNull();
    fc.assert(fc.property(fc.json(), (text) => drawnFromText(text) === null));
  });
});

function manyProcesses(count: number): Drawn {
  const [first] = history.operations;
  const operations = Array.from({ length: count }, (_, i) => ({ ...first, process: `p${i}` }) as never);
  return drawnOf({ name: 'many', initial: null, operations }, 'register');
}
