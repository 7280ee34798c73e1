import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { validateScenario } from '#/course/validate';
import { evaluateCheck, runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';

const module = await loadProtocol('orders');
const names = ['pizza-lost', 'pizza-flipped', 'pizza-moved', 'pizza-renamed', 'pizza-timeout'] as const;
const loadScenario = async (name: (typeof names)[number]) =>
  schema.parse(await scenarioLoaders[name]()) as Scenario;
const [lost, flipped, moved, renamed, timeout] = (await Promise.all(names.map(loadScenario))) as [
  Scenario,
  Scenario,
  Scenario,
  Scenario,
  Scenario,
];

const runScenario = (scenario: Scenario, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, variant);
  const { metrics: _, ...rest } = run;
  return { run, ...getResult(scenario, module, { ...rest, metrics: null }) };
};
const getResultText = (scenario: Scenario, knobs: Variant['knobs'] = {}, variant: Variant = {}) =>
  runScenario(scenario, { ...variant, knobs }).text;

it.each([lost, flipped, moved, renamed, timeout])('$name is well formed', (scenario) => {
  expect(validateScenario(scenario, module)).toEqual([]);
});

it('keeps result sentences complete and within 60 characters throughout a run', () => {
  const sentences = [lost, flipped, moved, renamed, timeout].flatMap((scenario) =>
    Array.from({ length: 40 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / 40 / (scenario === lost ? 8 : 1)) };
      return getResultText({ ...scenario, stop }) ?? '';
    }),
  );
  expect(sentences.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual(
    [],
  );
});

describe('a lossy link', () => {
  it('bakes too many with retries, too few without, and the right number with deduplication', () => {
    expect(getResultText(lost)).toBe('20 orders, 29 pizzas. Nobody ordered 9 of them.');
    expect(getResultText(lost, { memory: 'with the work' })).toBe(
      '20 orders, 20 pizzas. Every customer got one.',
    );
    expect(getResultText(lost, { sends: 'once' })).toBe('20 orders, 15 pizzas. 5 customers got none.');
  });
  it('gives the same outcomes for 100 seeds', () => {
    for (let seed = 1; seed <= 100; seed++) {
      const getOutcome = (knobs: Variant['knobs']) => runScenario(lost, { seed, knobs }).outcome;
      expect(getOutcome({ memory: 'with the work' })).toBe('one each');
      expect(getOutcome({})).toBe('too many');
    }
  });
  it('matches the expected numbers of sends and pizzas per order', () => {
    const many = { ...lost, params: { ...lost.params, orders: 2000 }, stop: { atUs: 600_000_000 } };
    const { trace } = runToEnd(many, module);
    const count = (predicate: (entry: (typeof trace)[number]) => boolean) =>
      trace.filter(predicate).length / 2000;
    const sent = count((entry) => entry.type === 'sent' && entry.kind === 'order');
    const baked = count((entry) => entry.type === 'persisted' && entry.key === 'ledger');
    expect(Math.abs(sent * 0.7 * 0.7 - 1)).toBeLessThan(0.05);
    expect(Math.abs(baked * 0.7 - 1)).toBeLessThan(0.05);
  });
  it('exposes the summary’s numbers to claims', () => {
    const { run } = runScenario(lost);
    const check = (number: string, range: object) =>
      evaluateCheck({ number, ...range }, run, lost, module).holds;
    expect([check('pizzas', { is: 29 }), check('pizzas', { atMost: 28 })]).toEqual([true, false]);
    expect(() => check('burgers', { is: 1 })).toThrow(/There are: .*pizzas/);
  });
});

describe('a man in the middle', () => {
  const protectionSets = [false, true].flatMap((encrypt) =>
    [false, true].flatMap((seal) => [false, true].map((certificate) => ({ encrypt, seal, certificate }))),
  );
  const attacks = ['read', 'flip', 'pose', 'copy', 'copy with another number'];
  const runAttack = (knobs: Variant['knobs']) => {
    const { run, outcome } = runScenario(flipped, { knobs });
    return { outcome, pizzas: run.view.nodes.find(({ id }) => id === 'kitchen')?.label };
  };
  it('turns one pizza into nine by flipping a bit of the ciphertext', () => {
    expect(runAttack({ attack: 'flip' })).toEqual({ outcome: 'changed', pizzas: '9 pizzas' });
    expect(runAttack({ attack: 'flip', seal: true })).toEqual({ outcome: 'stopped', pizzas: '0 pizzas' });
  });
  it('is stopped only by all three protections together', () => {
    const isSafe = (knobs: (typeof protectionSets)[number]) =>
      attacks.every((attack) =>
        ['as ordered', 'stopped'].includes(runAttack({ ...knobs, attack }).outcome ?? ''),
      );
    expect(protectionSets.filter(isSafe)).toEqual([{ encrypt: true, seal: true, certificate: true }]);
    expect(runAttack({ encrypt: true, seal: true, attack: 'each in turn' }).outcome).toBe('as ordered');
  });
  it('shows the flipped byte in the message label', () => {
    const { trace } = runScenario(flipped, { knobs: { attack: 'flip' } }).run;
    const labels = trace.flatMap((e) =>
      e.type === 'sent' && e.kind === 'order' ? [module.formatMessage?.(e)] : [],
    );
    const [original, changed] = labels.map((token) => Number.parseInt(token ?? '', 16));
    expect((original ?? 0) ^ (changed ?? 0)).toBe(8);
  });
  it('counts the enabled protections', () => {
    const { run } = runScenario(flipped, { knobs: { seal: true } });
    expect(evaluateCheck({ number: 'protections', is: 2 }, run, flipped, module).holds).toBe(true);
  });
  it('gains nothing from an exact replay, but a pizza from a replay with another number', () => {
    expect(runAttack({ attack: 'copy' }).pizzas).toBe('1 pizza');
    expect(runAttack({ attack: 'copy with another number' }).pizzas).toBe('2 pizzas');
  });
});

describe('a kitchen that moves', () => {
  const move: NonNullable<Variant['script']> = [
    { at: 20_000_000, command: { verb: 'invoke', node: nodeId('old'), op: { f: 'move out' } } },
    { at: 20_000_000, command: { verb: 'invoke', node: nodeId('book'), op: { f: 'move' } } },
  ];
  const getMoveStats = (knobs: Variant['knobs'], variant: Variant = {}) => {
    const { run } = runScenario(moved, { ...variant, knobs, script: move });
    const summary = module.summarizers?.moved?.summarize({
      view: run.view,
      operations: run.operations,
      load: null,
    });
    return [summary?.numbers?.wrong, summary?.numbers?.last, summary?.numbers?.lookUps];
  };
  it('misses orders for as long as phones cache the old address', () => {
    expect([30, 5, 0].map((checkProperties) => getMoveStats({ 'address-kept': checkProperties }))).toEqual([
      [32, 29, 9],
      [5, 3, 41],
      [0, 0, 122],
    ]);
  });
  it('misses no orders if the old kitchen stays open for the TTL', () => {
    expect(getMoveStats({ 'stays-open': 30 })).toEqual([0, 0, 9]);
    expect(getMoveStats({ 'stays-open': 20 })[0]).toBe(6);
    expect(getMoveStats({ 'asks-again': true })[0]).toBe(3);
  });
  it('behaves the same for random start times', () => {
    const params = { firstUs: 0, staggerUs: 0, spreadUs: 19_900_000 };
    for (let seed = 1; seed <= 50; seed++) {
      const [wrong, last] = getMoveStats({}, { seed, params }) as [number, number];
      expect(wrong).toBeGreaterThan(0);
      expect(last).toBeLessThanOrEqual(30);
      expect(getMoveStats({ 'stays-open': 30 }, { seed, params })[0]).toBe(0);
    }
  });
});

describe('renaming a field', () => {
  const countLostAddresses = (knobs: Variant['knobs']) => {
    const { run } = runScenario(renamed, { knobs });
    return module.summarizers?.renamed?.summarize({ view: run.view, operations: [], load: null }).numbers
      ?.lost;
  };
  const deployTimes = (kitchen: number, apps: number) => ({
    'kitchen-deploys': kitchen,
    'phone-deploys': apps,
    'web-deploys': apps,
  });
  it('loses addresses whichever side deploys first, or if all deploy at once', () => {
    expect([countLostAddresses({}), countLostAddresses(deployTimes(7, 3))]).toEqual([33, 31]);
    for (let instant = 2; instant < 8; instant += 0.25)
      expect([1, 3]).toContain(countLostAddresses(deployTimes(instant, instant)));
  });
  it('shows the number of lost pizzas at the kitchen', () => {
    const { run } = runScenario(renamed);
    expect(run.view.nodes.find(({ id }) => id === 'kitchen')?.label).toBe('33 lost pizzas');
  });
  it('loses some addresses in every deployment order', () => {
    const times = [3, 5, 7];
    const losses = times.flatMap((kitchen) =>
      times.flatMap((phone) =>
        times.map((web) =>
          countLostAddresses({ 'kitchen-deploys': kitchen, 'phone-deploys': phone, 'web-deploys': web }),
        ),
      ),
    );
    expect(losses).toHaveLength(27);
    expect(losses).not.toContain(0);
  });
  it('loses none if the kitchen reads both names until the last old order has arrived', () => {
    expect([countLostAddresses({ 'reads-both': 4 }), countLostAddresses({ 'reads-both': 4.5 })]).toEqual([
      1, 0,
    ]);
    expect(countLostAddresses({ ...deployTimes(7, 3), 'reads-both': 10 })).toBe(31);
    const { run } = runScenario(renamed, { knobs: { 'reads-both': 4.5 } });
    expect(evaluateCheck({ number: 'both', is: 4.5 }, run, renamed, module).holds).toBe(true);
  });
});

describe('one timeout on four networks', () => {
  it('is too short for the ferry and too long for the office', () => {
    expect(getResultText(timeout)).toBe('9 false alarms. The office noticed the crash after 500 ms.');
    for (const ms of [10, 20, 40, 50, 60, 100, 300, 600, 700, 2000, 5000]) {
      const { run } = runScenario(timeout, { knobs: { timeout: ms } });
      const goals = [{ number: 'alarms', is: 0 } as const, { number: 'noticed', atMost: 50 } as const];
      expect(goals.every((goal) => evaluateCheck(goal, run, timeout, module).holds)).toBe(false);
    }
  });
  it('suits both if each app adapts it to its link', () => {
    expect(getResultText(timeout, { patience: 'learned' })).toMatch(
      /^No false alarm. The office noticed the crash after 1\d ms.$/,
    );
  });
  it('shows the number of timed-out orders at each app', () => {
    const { view } = runToEnd({ ...timeout, stop: { atUs: 8_900_000 } }, module, {});
    const words = view.nodes.map(({ role, state, durable }) =>
      state === null ? null : module.protocol.roles[role]?.describe?.(state, durable).label,
    );
    expect(words).toEqual(['9 orders', '9 orders', '9 orders', '9 given up', '36 pizzas']);
  });
  it('satisfies both properties if adaptive, and at most one if fixed', () => {
    const checkProperties = (knobs: Variant['knobs']) => {
      const { view, operations } = runToEnd(timeout, module, { knobs });
      return ['no false alarm', 'a crash is noticed within 50 ms'].map((name) =>
        module.properties[name]?.holds(view, operations),
      );
    };
    expect([
      checkProperties({ timeout: 40 }),
      checkProperties({ timeout: 700 }),
      checkProperties({ timeout: 500 }),
    ]).toEqual([
      [false, true],
      [true, false],
      [false, false],
    ]);
    expect(checkProperties({ patience: 'learned' })).toEqual([true, true]);
  });
});
