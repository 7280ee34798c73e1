import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('news');
const read = async (name: 'pizza-camera' | 'pizza-tracker') =>
  schema.parse(await scenarioLoaders[name]()) as Scenario;
const [camera, tracker] = [await read('pizza-camera'), await read('pizza-tracker')];

const says = (scenario: Scenario, knobs: Variant['knobs'] = {}) =>
  resultAt(scenario, module, { ...finish(scenario, module, { knobs }), metrics: null })?.says;
const numbers = (scenario: Scenario, knobs: Variant['knobs'] = {}) => {
  const { view } = finish(scenario, module, { knobs });
  const teller = module.tellers?.[scenario.teller ?? ''];
  return teller?.read({ view, operations: [], load: null }).numbers ?? {};
};

it.each([camera, tracker])('$name is well formed', (scenario) => {
  expect(scenarioProblems(scenario, module)).toEqual([]);
});

it('says what has come of a run in at most 60 characters, at every moment', () => {
  const told = [camera, tracker].flatMap((scenario) =>
    Array.from({ length: 40 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / 40) };
      return says({ ...scenario, stop }, scenario === camera ? { picture: 300 } : { answer: 47 }) ?? '';
    }),
  );
  expect(told.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual([]);
});

describe('a camera over the oven', () => {
  it('shows the pizza in time as long as the link carries its pictures, and too late when it does not', () => {
    expect(says(camera)).toBe('Sam saw the finished pizza 1 s late. It’s good.');
    expect(says(camera, { picture: 150 })).toBe('Sam saw the finished pizza 17 s late. It’s burnt.');
    expect(says(camera, { picture: 300, link: 250 })).toBe(
      'Sam saw the finished pizza 17 s late. It’s burnt.',
    );
  });
  it('is saved by a short buffer, not by a long one', () => {
    const late = (buffer: number) => numbers(camera, { picture: 150, buffer }).late;
    expect([late(2), late(5), late(50)]).toEqual([3, 6, 17]);
    const short = numbers(camera, { picture: 150, buffer: 2 });
    expect(short).toMatchObject({ missing: 19, picture: 150, bandwidth: 125 });
  });
  it('sees a burnt pizza while the tablet still shows a raw one', () => {
    const stop = { atUs: 91_500_000 };
    const wordsWith = (picture: number) =>
      finish({ ...camera, stop }, module, { knobs: { picture } }).view.nodes.map(({ words }) => words);
    expect(wordsWith(150)).toEqual(['pizza burnt', 'pizza raw']);
    // Seen in time, it is taken out.
    expect(wordsWith(120)).toEqual(['oven empty', 'oven empty']);
  });
  it('is later with each picture exactly where the link is too small', () => {
    for (let picture = 50; picture <= 300; picture += 25) {
      const { trace } = finish(camera, module, { knobs: { picture } });
      const took = trace.flatMap((entry) =>
        entry.type === 'delivered' && entry.kind === 'picture'
          ? [entry.at - (entry.body as { at: number }).at]
          : [],
      );
      const grows = took.every((us, i) => i === 0 || us > (took[i - 1] ?? 0));
      expect({ picture, grows }).toEqual({ picture, grows: picture > 125 });
    }
  });
});

describe('a phone that asks where the pizza is', () => {
  it('pays for 57 answers that say nothing new', () => {
    expect(says(tracker)).toBe('60 messages, 3 with news: $108 per million customers.');
    expect(numbers(tracker)).toMatchObject({ messages: 60, news: 3, dollars: 108, late: 0.8 });
  });
  it('knows sooner, and for less, if it is told', () => {
    expect(numbers(tracker, { learns: 'is told' })).toMatchObject({ messages: 3, dollars: 5.4, late: 0.1 });
    expect(numbers(tracker, { learns: 'both', 'ask-every': 30, answer: 2 }).dollars).toBe(5.76);
    expect(numbers(tracker, { 'ask-every': 5, answer: 2 })).toMatchObject({ dollars: 2.16, late: 4.8 });
    expect(numbers(tracker, { 'ask-every': 10 })).toMatchObject({ dollars: 10.8, late: 9.7 });
  });
  const lastLost = (kind: string, from: string, to: string, knobs: Variant['knobs']) => {
    const message = { from, to, kind, nth: 3 } as never;
    const script: Variant['script'] = [
      { when: { type: 'sent', kind, message: 3 }, command: { verb: 'drop', message } },
    ];
    const run = finish(tracker, module, { knobs, script });
    const inTime = module.properties['news is shown within 5 s']?.holds(run.view, run.operations);
    return { says: resultAt(tracker, module, { ...run, metrics: null })?.says, inTime };
  };
  it('pays for a lost message, and counts it', () => {
    const { says } = lastLost('change', 'tracker', 'phone', { learns: 'both', 'ask-every': 5, answer: 2 });
    // Twelve answers of 2 kB, and three changes of 20 kB.
    expect(says).toBe('15 messages, 3 with news: $7.56 per million customers.');
  });
  const neverKnown = { says: 'The courier says “at the door”. Nora doesn’t know.', inTime: false };
  it('never learns of a change that got lost, unless it also asks', () => {
    const end = (learns: string) => lastLost('change', 'tracker', 'phone', { learns, 'ask-every': 5 });
    expect(end('is told')).toEqual(neverKnown);
    expect(end('both')).toMatchObject({ says: expect.stringContaining('$'), inTime: true });
  });
  it('is late while it doesn’t know, and not only once it does', () => {
    expect(lastLost('report', 'courier', 'tracker', {})).toEqual(neverKnown);
  });
});
