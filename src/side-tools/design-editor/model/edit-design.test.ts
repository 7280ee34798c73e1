import { expect, it } from 'vitest';
import { compileDesign } from '#/engine/designs/compile-design';
import { CASE_NAMES, createDesign, readCase } from '#/engine/designs/designs.fixture';
import { type Card, type Design, DesignError, type Flow } from '#/engine/designs/schema';
import { forbid, judge } from '#/engine/designs/verdict/judge.fixture';
import { type Address, listDestinations, moveCard } from './card-tree';
import { editDesign, getTriggerSettings, insertCard, setItem, setStore, setTrigger } from './edit-design';
import { listNames, rename } from './names';

const at = (index: number): Address => ({ flow: 0, path: [], index });
const OK: Card = { reply: 'ok' };
const CLAIM: Card = { write: 'x', only: 'absent' };
const TEST: Card = { if: 'last', is: 'refused', then: [{ stop: true }] };

it('inserts an If without changing its neighbours', () => {
  const { flows } = editDesign(createDesign([{ write: 'x' }, OK]), (draft) => insertCard(draft, at(1), 'if'));
  expect(flows[0]?.steps).toEqual([{ write: 'x' }, expect.objectContaining({ if: 'last' }), OK]);
});

it.each([
  ['unknown', 'error'],
  ['refused', 'ok'],
])('starts a reply to the outcome %s as %s', (is, reply) => {
  const { flows } = editDesign(createDesign([CLAIM, { if: 'last', is, then: [] }]), (draft) =>
    insertCard(draft, { flow: 0, path: [[1, 'then']], index: 0 }, 'reply'),
  );
  expect(flows[0]?.steps[1]).toMatchObject({ then: [{ reply, stop: true }] });
});

it('moves a step with its test, and nothing between them', () => {
  const design = createDesign([CLAIM, TEST, { transaction: [] }, OK]);
  const [inside] = listDestinations(design, at(0)).below;
  const { flows } = editDesign(design, (draft) => moveCard(draft, at(0), inside as Address));
  expect(flows[0]?.steps).toEqual([{ transaction: [CLAIM, TEST] }, OK]);
  expect(listDestinations(design, at(3)).above).not.toContainEqual(at(1));
});

it('declares what a card names, and drops it with the card', () => {
  const blank = editDesign(createDesign([OK], { items: {} }), () => {});
  const design = editDesign(blank, (draft) => {
    insertCard(draft, at(0), 'publish');
    insertCard(draft, at(0), 'write');
    setItem(draft, at(0), 'constructor');
  });
  expect(Object.keys(design.items ?? {})).toEqual(['constructor']);
  expect(compileDesign(design).flows.map(({ on }) => on)).toEqual(['request', 'Queue']);
  expect(editDesign(design, (draft) => draft.flows[0]?.steps.splice(0, 2))).toEqual(blank);
});

const removeFirstCard = (design: Design) => editDesign(design, (draft) => draft.flows[0]?.steps.shift());

it.each([{ per: 'user' }, { start: 5 }, { ignored: true }, { in: 'cache' }] as const)(
  'keeps %o while no card uses the item',
  (settings) => {
    const item = { in: 'db', ...settings };
    let design = removeFirstCard(createDesign([{ write: 'x' }, OK], { items: { x: item } }));
    design = editDesign(design, (draft) => rename(draft, 'item', 'x', 'order'));
    design = editDesign(design, (draft) => insertCard(draft, at(0), 'delete'));
    design = editDesign(design, (draft) => setItem(draft, at(0), 'order'));
    expect(design.items).toEqual({ order: item });
  },
);

it('keeps a part that doesn’t fail while no card uses it', () => {
  const design = removeFirstCard(createDesign([{ call: 'charge', at: 'bank' }, OK], { reliable: ['bank'] }));
  expect(editDesign(design, (draft) => insertCard(draft, at(0), 'call'))).toMatchObject({
    flows: [{ steps: [{ at: 'bank' }, OK] }],
    reliable: ['bank'],
  });
});

it.each([{ removes: true }, { name: 'ship' }])(
  'keeps a consumer with %o while nothing publishes',
  (settings) => {
    const design = editDesign(
      editDesign(createDesign([OK]), () => {}),
      (draft) => {
        insertCard(draft, at(0), 'publish');
        Object.assign(draft.flows[1] as Flow, settings);
      },
    );
    expect(editDesign(removeFirstCard(design), (draft) => insertCard(draft, at(0), 'publish'))).toEqual(
      design,
    );
  },
);

it('gives a flow its users and answer back with its trigger', () => {
  const design = createDesign([{ reply: 'error' }], {
    users: [{ name: 'Zoe', asks: 'main', retries: 'new key' }],
  });
  const timer = editDesign(design, (draft) => setTrigger(draft, 0, 'timer'));
  expect(timer).toMatchObject({ users: [], flows: [{ steps: [] }] });
  const earlier = getTriggerSettings(design, design.flows[0] as Flow);
  expect(editDesign(timer, (draft) => setTrigger(draft, 0, 'request', earlier))).toMatchObject({
    users: design.users,
    flows: design.flows,
  });
});

it('gives a card its item back with its store', () => {
  const design = createDesign([{ read: 'x' }, { write: 'x' }]);
  const moved = editDesign(design, (draft) => setStore(draft, at(1), 'cache'));
  expect(editDesign(moved, (draft) => setStore(draft, at(1), 'db')).flows).toEqual(design.flows);
});

it('leaves other cards in their store', () => {
  const { items } = editDesign(
    createDesign([{ read: 'x' }, { write: 'x' }], { items: { x: { in: 'db' } } }),
    (draft) => setStore(draft, at(1), 'cache'),
  );
  expect(items).toEqual({ x: { in: 'db' }, 'cached x': { in: 'cache' } });
});

it('keeps a forbidden ending through a rename', () => {
  const design = readCase('reported/late-write');
  const renamed = editDesign(forbid(design, judge(design).first), (draft) => {
    rename(draft, 'item', 'address', 'city');
    rename(draft, 'user', 'Ann', 'Zoe');
  });
  expect(judge(renamed).problems).toMatchObject([
    { severity: 'broken', title: expect.stringMatching(/Zoe.*city/) },
  ]);
});

it.each(['y', 'last', '__proto__'])('refuses to rename an item to %s', (name) => {
  expect(() => editDesign(createDesign([CLAIM]), (draft) => rename(draft, 'item', 'x', name))).toThrow(
    DesignError,
  );
});

it.each(CASE_NAMES)('renames everything in %s', (caseName) => {
  const design = readCase(caseName);
  const renamed = editDesign(design, (draft) => {
    for (const kind of ['item', 'part', 'call', 'user', 'flow'] as const)
      for (const [i, name] of listNames(draft, kind).entries()) rename(draft, kind, name, `${kind} #${i}`);
  });
  expect(compileDesign(renamed).steps).toHaveLength(compileDesign(design).steps.length);
});
