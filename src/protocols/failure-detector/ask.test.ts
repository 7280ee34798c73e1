import { describe, expect, it } from 'vitest';
import { type Command, nodeId, type Params, World } from '#/sim';
import { ask } from './index';
import { heardFrom } from './tell';
import { countOf } from './verdicts-told';

const [A, B, C] = ['A', 'B', 'C'].map(nodeId) as [ReturnType<typeof nodeId>, never, never];
const ms = (n: number) => n * 1000;

function world(params: Params = {}): World {
  const rules = { latency: { profile: 'constant', us: ms(80) } } as const;
  return new World(
    {
      seed: 1,
      nodes: [
        { id: A, role: 'asker' },
        { id: B, role: 'answerer' },
        { id: C, role: 'answerer' },
      ],
      links: [
        { between: [A, B], rules },
        { between: [A, C], rules },
      ],
      stop: { atUs: ms(5000) },
      params,
    },
    ask.protocol,
  );
}

const words = (w: World) => w.view().nodes[0]?.words;
const cut: Command = {
  verb: 'cut',
  links: [
    { from: A, to: B },
    { from: B, to: A },
  ],
};

it('asks both, and says who answered', () => {
  const w = world();
  expect(words(w)).toBe('about to ask');
  expect(words(w.run(ms(100)))).toBe('B: asked; C: asked');
  expect(words(w.run(ms(260)))).toBe('B answered; C answered');
  expect(ask.observers.heard?.(w.view())).toBe('all answer');
});

it('hears nothing over a cut link, and says since when', () => {
  const w = world().run(ms(90));
  w.apply(cut);
  expect(words(w.run(ms(399)))).toBe('B: asked; C answered');
  expect(words(w.run(ms(400)))).toBe('B: no answer, since 300 ms; C answered');
  expect(words(w.run(ms(1200)))).toBe('B: no answer, since 1100 ms; C answered');
  expect(ask.observers.heard?.(w.view())).toBe('nothing from B');
});

it('cannot tell a crash from a cut', () => {
  const [crashed, severed] = [world().run(ms(90)), world().run(ms(90))];
  crashed.apply({ verb: 'crash', node: B, disk: 'kept' });
  severed.apply(cut);
  const lane = (w: World) =>
    w.run().trace.flatMap((e) => (e.node === A && e.type !== 'command' ? [`${e.at} ${e.type}`] : []));
  expect(lane(crashed)).toEqual(lane(severed));
  expect(lane(world())).not.toEqual(lane(severed));
});

it('hears again once the link is mended', () => {
  const w = world().run(ms(90));
  w.apply(cut);
  w.run(ms(1000)).apply({ ...cut, verb: 'mend' });
  expect(words(w.run(ms(1500)))).toBe('B answered; C answered');
  expect(w.trace.some((e) => e.type === 'note' && e.text === 'A hears from B again.')).toBe(true);
});

it('does not take a late answer for an answer to its latest question', () => {
  const w = world().run(ms(100));
  w.apply({ verb: 'delay', message: { from: A, to: B, kind: 'question', nth: 1 }, byUs: ms(400) });
  w.run(ms(520)).apply({ verb: 'drop', message: { from: A, to: B, kind: 'question', nth: 2 } });
  // The answer to the first question comes at 660 ms; the second was dropped.
  expect(words(w.run(ms(700)))).toBe('B: no answer, since 300 ms; C answered');
});

it('says who answered, and from whom it hears nothing, without guessing why', () => {
  const told = (w: World) => {
    const { outcome, numbers } = heardFrom.read({ view: w.view(), operations: [], load: null });
    return [outcome, numbers?.peers];
  };
  expect(told(world())).toEqual(['nothing asked', undefined]);
  expect(told(world().run(ms(100)))).toEqual(['asked', 'B and C']);
  expect(told(world().run(ms(260)))).toEqual(['answered', 'B and C']);
  const w = world().run(ms(90));
  w.apply(cut);
  expect(told(w.run(ms(450)))).toEqual(['silence', 'B']);
});

it('takes its time to answer, and all the more when it is slow', () => {
  const answered = (factor: number) => {
    const w = world();
    w.apply({ verb: 'set', param: 'workUs', value: ms(10) });
    if (factor > 1) w.apply({ verb: 'slow', node: B, factor });
    return w.run(ms(330)).trace.find((e) => e.type === 'delivered' && e.kind === 'answer' && e.from === B)
      ?.at;
  };
  expect(answered(1)).toBe(ms(270));
  expect(answered(5)).toBe(ms(310));
  expect(answered(100)).toBeUndefined();
});

describe('with a limit of missed answers', () => {
  const watched = (limit: number, commands: readonly (readonly [number, Command])[], untilMs = 5000) => {
    const w = world({ limit });
    for (const [at, command] of commands) w.run(ms(at)).apply(command);
    return countOf(w.run(ms(untilMs)).view());
  };
  const crash: Command = { verb: 'crash', node: B, disk: 'kept' };

  it('declares a silent node dead once, and is right if it has crashed', () => {
    const right = { declared: 1, servers: 1, dead: 1, wrong: 0, after: 1.1 };
    expect(watched(3, [[90, crash]])).toEqual(right);
    expect(
      watched(3, [
        [90, crash],
        [3000, { verb: 'restart', node: B }],
      ]),
    ).toEqual(right);
  });

  it('is wrong about a node that is only cut off or frozen, before it is back and after', () => {
    const wrong = { declared: 1, servers: 1, dead: 0, wrong: 1, after: 0 };
    const ways: [Command, Command][] = [
      [cut, { ...cut, verb: 'mend' } as Command],
      [
        { verb: 'pause', node: B },
        { verb: 'resume', node: B },
      ],
    ];
    for (const [begins, ends] of ways) {
      expect(watched(3, [[90, begins]])).toEqual(wrong);
      expect(
        watched(3, [
          [90, begins],
          [3000, ends],
        ]),
      ).toEqual(wrong);
    }
  });

  it('says nothing before the limit is reached', () => {
    expect(watched(3, [[90, crash]], 1100)).toMatchObject({ declared: 0 });
    expect(watched(20, [[90, crash]])).toMatchObject({ declared: 0 });
  });
});
