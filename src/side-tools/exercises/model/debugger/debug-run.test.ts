import { expect, it } from 'vitest';
import { a, b, debug, getValues } from './debug-run.fixture';

it('finds lines after await, in TypeScript, in calls of several lines, and of replies and timers', async () => {
  const { texts } = await debug(`interface Body {
      n: number }
    const helper = () => { return 1 };
    async function save(n: number) { node.disk.set('n', n) }
    node.on('go', async (): Promise<number> => {
      const n = await node.call(
        'b', 'ask', { n: helper() });
      await sleep(10);
      await save(n);
      return node.call('lab', 'echo', n);
    });
    node.on('ask', ({ n }: Body) => {
      try {
        if (n) return 7
        return 8;
      } finally { helper() }
    });`);
  expect(texts).toEqual([
    'A user calls go() on A @5',
    'A sends “ask” to B @6',
    'B receives “ask” from A @12',
    'B sends the reply to “ask” to A @14',
    'A receives the reply to “ask” from B @6',
    'A sleeps for 10 ms @8',
    'A wakes up after 10 ms @8',
    'A saves 7 as “n” on its disk @4,9',
    'A sends “echo” to Lab @10',
    'Lab receives “echo” from A @',
    'Lab sends the reply to “echo” to A @',
    'A receives the reply to “echo” from Lab @10',
    'A answers the user with 7 @10',
  ]);
});

it('captures variables at each effect, and after the last one', async () => {
  const { steps } = await debug(`class Box { n = 0 }
    const f = () => {}, { x, y: [z = 2] } = { x: new Map(), y: [] };
    console.log('early');
    let box = new Box();
    if (true) { var set = new Set() }
    node.on('go', () => node.send('a', 'self'));
    node.on('self', () => {
      x.set('k', [1]); console.log(1);
      x.get('k').push(2); box.n++; console.log(2);
      set.add('s');
    });`);
  const own = steps.filter(({ node, variables }) => node === a && variables);
  expect(own.map((step) => [step.type, getValues(step)])).toEqual([
    ['log', { x: 'Map(0) {}', z: '2', set: 'undefined' }],
    ['return', { box: 'Box { n: 0 }', set: 'Set(0) {}' }],
    ['log', { x: "Map(1) { 'k' => [1] }" }],
    ['log', { x: "Map(1) { 'k' => [1, 2] }", box: 'Box { n: 1 }' }],
    ['return', { set: "Set(1) { 's' }" }],
  ]);
  expect(own.at(-1)).toMatchObject({
    lines: [11],
    variables: { set: { items: [['0', { summary: "'s'" }]] } },
  });
});

it('shows a crash between its lines, and nothing that the handler did after it', async () => {
  const { steps, texts } = await debug(
    `let stage = 'before';
    const save = (key) => node.disk.set(key, 1);
    node.on('go', () => {
      try { node.transaction(() => { save('undone'); throw 0 }) } catch {}
      node.transaction(() => { save('x'); console.log('in');
        save('y') });
      save('z');
      stage = 'after';
      save('never');
    });`,
    [[50, { verb: 'crash', node: a, disk: 'kept', afterEffect: 2 }]],
  );
  expect(texts.slice(1)).toEqual([
    'A saves 1 as “x” on its disk @2,5,5',
    'A saves 1 as “y” on its disk @2,6,5',
    'A logs: in @5,5',
    'A saves 1 as “z” on its disk @2,7',
    'A crashes between lines 7 and 9 @',
  ]);
  expect(steps.at(-1)).toMatchObject({ between: [7, 9], variables: { stage: null } });
  expect(JSON.stringify(steps)).not.toMatch(/after|never|undone/);
});

it('follows messages through faults, and puts the violation after the effect that causes it', async () => {
  const ref = (nth: number) => ({ from: a, to: b, kind: 'm', nth });
  const links = [
    { from: a, to: b },
    { from: b, to: a },
  ];
  const { texts, steps, messages } = await debug(
    `node.on('go', async () => { for (let i = 0; i < 4; i++) { node.send('b', 'm'); await sleep(200) } });
    node.on('m', () => { book.add('x'); console.log('added') });`,
    [
      [105, { verb: 'drop', message: ref(1) }],
      [290, { verb: 'cut', links }],
      [400, { verb: 'heal', links }],
      [450, { verb: 'pause', node: b }],
      [505, { verb: 'duplicate', message: ref(3) }],
      [650, { verb: 'resume', node: b }],
      [690, { verb: 'crash', node: b, disk: 'kept' }],
      [800, { verb: 'restart', node: b }],
    ],
  );
  expect(texts.filter((text) => !text.startsWith('A '))).toEqual([
    '“m” from A to B is lost @',
    'The link between A and B is cut @',
    '“m” from A to B is lost, because the link is cut @',
    'The link between A and B is repaired @',
    'B pauses @',
    '“m” from A to B is duplicated @',
    'B resumes @',
    'B receives “m” from A @2',
    "B adds 'x' to “Book” @2",
    'B logs: added @2',
    'B receives a duplicate of “m” from A @2',
    "B adds 'x' to “Book” @2",
    'It was added twice @',
    'B logs: added @2',
    'B crashes @',
    '“m” from A to B is lost, because B is down @',
    'B restarts @',
  ]);
  expect(
    messages.map(({ sentIn, endedIn, fate }) => [steps[sentIn]?.at, fate, steps[endedIn ?? -1]?.type]),
  ).toEqual([
    [100_000, 'lost', 'loss'],
    [300_000, 'lost', 'loss'],
    [500_000, 'delivered', 'receive'],
    [500_000, 'delivered', 'receive'],
    [700_000, 'lost', 'loss'],
  ]);
});

it('ends with a liveness violation, and shows an error on its line', async () => {
  const stuck = await debug("node.on('go', () => new Promise(() => {}))");
  expect(stuck.steps.at(-1)).toMatchObject({ type: 'violation', at: 3_000_000 });
  const broken = await debug("node.on('go', () => {\n  book.add(1);\n  console.log('never') })");
  expect(broken.steps.slice(-3)).toMatchObject([
    { type: 'call' },
    { type: 'error', lines: [2] },
    { type: 'violation' },
  ]);
});

it.each([
  ['changes the run', 'n++'],
  ['never ends', 'for (;;);'],
])('gives no lines where a proxy that is being read %s', async (_, trap) => {
  const { texts } = await debug(`let n = 0;
    const proxy = new Proxy({}, { ownKeys() { ${trap}; return [] } });
    node.on('go', () => n);`);
  expect(texts).toEqual(['A user calls go() on A @', 'A answers the user with 0 @']);
});

it('shows variables without calling the getters that name them', async () => {
  const { steps } = await debug(`let n = 0;
    const tagged = { a: 1, get [Symbol.toStringTag]() { n++; throw new Error('no') } };
    const named = new (class { static get name() { for (;;); } b = 2 })();
    const error = new (class Failure extends Error { get name() { throw 1 } })('no');
    node.on('go', () => {});`);
  expect(steps.filter(({ node, variables }) => node === a && variables).map(getValues)).toEqual([
    { n: '0', tagged: '{ a: 1 }', named: '{ b: 2 }', error: 'Failure: no' },
  ]);
});
