import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { finish, holds } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('orders');
const names = ['pizza-lost', 'pizza-flipped', 'pizza-moved', 'pizza-renamed', 'pizza-timeout'] as const;
const read = async (name: (typeof names)[number]) => schema.parse(await scenarioLoaders[name]()) as Scenario;
const [lost, flipped, moved, renamed, timeout] = (await Promise.all(names.map(read))) as [
  Scenario,
  Scenario,
  Scenario,
  Scenario,
  Scenario,
];

const end = (scenario: Scenario, variant: Variant = {}) => {
  const run = finish(scenario, module, variant);
  const { metrics: _, ...rest } = run;
  return { run, ...resultAt(scenario, module, { ...rest, metrics: null }) };
};
const says = (scenario: Scenario, knobs: Variant['knobs'] = {}, more: Variant = {}) =>
  end(scenario, { ...more, knobs }).says;

it.each([lost, flipped, moved, renamed, timeout])('$name is well formed', (scenario) => {
  expect(scenarioProblems(scenario, module)).toEqual([]);
});

it('says what has come of a run in at most 60 characters, at every moment', () => {
  const told = [lost, flipped, moved, renamed, timeout].flatMap((scenario) =>
    Array.from({ length: 40 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / 40 / (scenario === lost ? 8 : 1)) };
      return says({ ...scenario, stop }) ?? '';
    }),
  );
  expect(told.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual([]);
});

describe('a link that loses messages', () => {
  it('has more pizzas than orders, unless the kitchen remembers; sent once, too few', () => {
    expect(says(lost)).toBe('20 orders, 29 pizzas. Nobody ordered 9 of them.');
    expect(says(lost, { memory: 'with the work' })).toBe('20 orders, 20 pizzas. Every customer got one.');
    expect(says(lost, { sends: 'once' })).toBe('20 orders, 15 pizzas. 5 customers got none.');
  });
  it('does so for every seed', () => {
    for (let seed = 1; seed <= 100; seed++) {
      const of = (knobs: Variant['knobs']) => end(lost, { seed, knobs }).outcome;
      expect(of({ memory: 'with the work' })).toBe('one each');
      expect(of({})).toBe('too many');
    }
  });
  it('takes as many orders and pizzas as the closed forms say', () => {
    const many = { ...lost, params: { ...lost.params, orders: 2000 }, stop: { atUs: 600_000_000 } };
    const { trace } = finish(many, module);
    const count = (fits: (entry: (typeof trace)[number]) => boolean) => trace.filter(fits).length / 2000;
    const sent = count((entry) => entry.type === 'sent' && entry.kind === 'order');
    const baked = count((entry) => entry.type === 'persisted' && entry.key === 'ledger');
    expect(Math.abs(sent * 0.7 * 0.7 - 1)).toBeLessThan(0.05);
    expect(Math.abs(baked * 0.7 - 1)).toBeLessThan(0.05);
  });
  it('has a number for each figure, which a claim can check', () => {
    const { run } = end(lost);
    const check = (number: string, range: object) => holds({ number, ...range }, run, lost, module).holds;
    expect([check('pizzas', { is: 29 }), check('pizzas', { atMost: 28 })]).toEqual([true, false]);
    expect(() => check('burgers', { is: 1 })).toThrow(/There are: .*pizzas/);
  });
});

describe('somebody in the middle', () => {
  const switches = [false, true].flatMap((encrypt) =>
    [false, true].flatMap((seal) => [false, true].map((certificate) => ({ encrypt, seal, certificate }))),
  );
  const attacks = ['read', 'flip', 'pose', 'copy', 'copy with another number'];
  const harm = (knobs: Variant['knobs']) => {
    const { run, outcome } = end(flipped, { knobs });
    return { outcome, pizzas: run.view.nodes.find(({ id }) => id === 'kitchen')?.words };
  };
  it('turns one pizza into nine by one bit, without reading anything', () => {
    expect(harm({ attack: 'flip' })).toEqual({ outcome: 'changed', pizzas: '9 pizzas' });
    expect(harm({ attack: 'flip', seal: true })).toEqual({ outcome: 'stopped', pizzas: '0 pizzas' });
  });
  it('is stopped by all three switches, and by no two', () => {
    const isSafe = (knobs: (typeof switches)[number]) =>
      attacks.every((attack) => ['as ordered', 'stopped'].includes(harm({ ...knobs, attack }).outcome ?? ''));
    expect(switches.filter(isSafe)).toEqual([{ encrypt: true, seal: true, certificate: true }]);
    expect(harm({ encrypt: true, seal: true, attack: 'each in turn' }).outcome).toBe('as ordered');
  });
  it('is seen to change one byte', () => {
    const { trace } = end(flipped, { knobs: { attack: 'flip' } }).run;
    const said = trace.flatMap((e) => (e.type === 'sent' && e.kind === 'order' ? [module.token?.(e)] : []));
    const [left, changed] = said.map((token) => Number.parseInt(token ?? '', 16));
    expect((left ?? 0) ^ (changed ?? 0)).toBe(8);
  });
  it('meets as many protections as are switched on', () => {
    const { run } = end(flipped, { knobs: { seal: true } });
    expect(holds({ number: 'protections', is: 2 }, run, flipped, module).holds).toBe(true);
  });
  it('gets nothing from an exact copy, and a second pizza from one with another number', () => {
    expect(harm({ attack: 'copy' }).pizzas).toBe('1 pizza');
    expect(harm({ attack: 'copy with another number' }).pizzas).toBe('2 pizzas');
  });
});

describe('a kitchen that moves', () => {
  const move = [
    { at: 20_000_000, command: { verb: 'invoke', node: 'old', op: { f: 'move out' } } },
    { at: 20_000_000, command: { verb: 'invoke', node: 'book', op: { f: 'move' } } },
  ] as unknown as NonNullable<Variant['script']>;
  const numbers = (knobs: Variant['knobs'], more: Variant = {}) => {
    const { run } = end(moved, { ...more, knobs, script: move });
    const told = module.tellers?.moved?.read({ view: run.view, operations: run.operations, load: null });
    return [told?.numbers?.wrong, told?.numbers?.last, told?.numbers?.lookUps];
  };
  it('is missed for as long as phones keep its address', () => {
    expect([30, 5, 0].map((kept) => numbers({ 'address-kept': kept }))).toEqual([
      [32, 29, 9],
      [5, 3, 41],
      [0, 0, 122],
    ]);
  });
  it('is missed by nobody if the old place stays open that long', () => {
    expect(numbers({ 'stays-open': 30 })).toEqual([0, 0, 9]);
    expect(numbers({ 'stays-open': 20 })[0]).toBe(6);
    expect(numbers({ 'asks-again': true })[0]).toBe(3);
  });
  it('whenever the phones begin', () => {
    const params = { firstUs: 0, staggerUs: 0, spreadUs: 19_900_000 };
    for (let seed = 1; seed <= 50; seed++) {
      const [wrong, last] = numbers({}, { seed, params }) as [number, number];
      expect(wrong).toBeGreaterThan(0);
      expect(last).toBeLessThanOrEqual(30);
      expect(numbers({ 'stays-open': 30 }, { seed, params })[0]).toBe(0);
    }
  });
});

describe('a field that is renamed', () => {
  const gone = (knobs: Variant['knobs']) => {
    const { run } = end(renamed, { knobs });
    return module.tellers?.renamed?.read({ view: run.view, operations: [], load: null }).numbers?.lost;
  };
  const at = (kitchen: number, apps: number) => ({
    'kitchen-deploys': kitchen,
    'phone-deploys': apps,
    'web-deploys': apps,
  });
  it('loses addresses whoever deploys first, and also at one instant', () => {
    expect([gone({}), gone(at(7, 3))]).toEqual([33, 31]);
    for (let instant = 2; instant < 8; instant += 0.25) expect([1, 3]).toContain(gone(at(instant, instant)));
  });
  it('says beside the kitchen how many it lost', () => {
    const { run } = end(renamed);
    expect(run.view.nodes.find(({ id }) => id === 'kitchen')?.words).toBe('33 lost pizzas');
  });
  it('loses some in whatever order the three deploy', () => {
    const times = [3, 5, 7];
    const losses = times.flatMap((kitchen) =>
      times.flatMap((phone) =>
        times.map((web) => gone({ 'kitchen-deploys': kitchen, 'phone-deploys': phone, 'web-deploys': web })),
      ),
    );
    expect(losses).toHaveLength(27);
    expect(losses).not.toContain(0);
  });
  it('loses none if the kitchen reads both names until the last old order has come', () => {
    expect([gone({ 'reads-both': 4 }), gone({ 'reads-both': 4.5 })]).toEqual([1, 0]);
    expect(gone({ ...at(7, 3), 'reads-both': 10 })).toBe(31);
    const { run } = end(renamed, { knobs: { 'reads-both': 4.5 } });
    expect(holds({ number: 'both', is: 4.5 }, run, renamed, module).holds).toBe(true);
  });
});

describe('one timeout on four networks', () => {
  it('is too short for the ferry and too long for the office', () => {
    expect(says(timeout)).toBe('9 false alarms. The office noticed the crash after 500 ms.');
    for (const ms of [10, 20, 40, 50, 60, 100, 300, 600, 700, 2000, 5000]) {
      const { run } = end(timeout, { knobs: { timeout: ms } });
      const goals = [{ number: 'alarms', is: 0 } as const, { number: 'noticed', atMost: 50 } as const];
      expect(goals.every((goal) => holds(goal, run, timeout, module).holds)).toBe(false);
    }
  });
  it('fits both where each app learns it from its own link', () => {
    expect(says(timeout, { patience: 'learned' })).toMatch(
      /^No false alarm. The office noticed the crash after 1\d ms.$/,
    );
  });
  it('shows at each app how often it has given up', () => {
    const { view } = finish({ ...timeout, stop: { atUs: 8_900_000 } }, module, {});
    const words = view.nodes.map(({ role, state, durable }) =>
      state === null ? null : module.protocol.roles[role]?.describe?.(state, durable).words,
    );
    expect(words).toEqual(['9 orders', '9 orders', '9 orders', '9 given up', '36 pizzas']);
  });
  it('keeps both promises if it is learned, and one of them if it is not', () => {
    const kept = (knobs: Variant['knobs']) => {
      const { view, operations } = finish(timeout, module, { knobs });
      return ['no false alarm', 'a crash is noticed within 50 ms'].map((name) =>
        module.properties[name]?.holds(view, operations),
      );
    };
    expect([kept({ timeout: 40 }), kept({ timeout: 700 }), kept({ timeout: 500 })]).toEqual([
      [false, true],
      [true, false],
      [false, false],
    ]);
    expect(kept({ patience: 'learned' })).toEqual([true, true]);
  });
});
