import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

const module = await loadProtocol('live-updates');
const [camera, tracker] = [
  await loadScenario('bandwidth-is-infinite'),
  await loadScenario('transport-is-free'),
];

const getResultText = (scenario: Scenario, knobs: Variant['knobs'] = {}) =>
  getResult(scenario, module, { ...runToEnd(scenario, module, { knobs }), metrics: null })?.text;
const getNumbers = (scenario: Scenario, knobs: Variant['knobs'] = {}) =>
  getResult(scenario, module, runToEnd(scenario, module, { knobs })).numbers;

it('keeps result sentences complete and within 60 characters throughout a run', () => {
  const sentences = [camera, tracker].flatMap((scenario) =>
    Array.from({ length: 40 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / 40) };
      return (
        getResultText({ ...scenario, stop }, scenario === camera ? { picture: 300 } : { answer: 47 }) ?? ''
      );
    }),
  );
  expect(sentences.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual(
    [],
  );
});

it('bills a whole answer for a conditional poll only if it has news', () => {
  const run = runToEnd(tracker, module, { params: { hasConditionalPolls: true } });
  const { messages, news, dollars } = getResult(tracker, module, run).numbers;
  expect([messages, news]).toEqual([60, 3]);
  expect(dollars).toBeCloseTo(3 * 1.8 + 57 * 0.045, 1);
});

describe('a camera over the oven', () => {
  it('shows the pizza in time only if the link has enough bandwidth', () => {
    expect(getResultText(camera, { picture: 120 })).toBe('Sam saw the finished pizza 1 s late. It’s good.');
    expect(getResultText(camera, { picture: 150 })).toBe('Sam saw the finished pizza 17 s late. It’s burnt.');
    expect(getResultText(camera, { picture: 300, link: 250 })).toBe(
      'Sam saw the finished pizza 17 s late. It’s burnt.',
    );
  });
  it('has less delay with a shorter buffer', () => {
    const getDelay = (buffer: number) => getNumbers(camera, { picture: 150, buffer }).late;
    expect([getDelay(2), getDelay(5), getDelay(50)]).toEqual([3, 6, 17]);
    const withShortBuffer = getNumbers(camera, { picture: 150, buffer: 2 });
    expect(withShortBuffer).toMatchObject({ missing: 19, picture: 150, bandwidth: 125 });
  });
  it('shows a raw pizza on the tablet when it is already burnt', () => {
    const stop = { atUs: 91_500_000 };
    const getLabels = (picture: number) =>
      runToEnd({ ...camera, stop }, module, { knobs: { picture } }).view.nodes.map(({ label }) => label);
    expect(getLabels(150)).toEqual(['pizza burnt', 'pizza raw']);
    // The pizza was seen in time and taken out.
    expect(getLabels(120)).toEqual(['oven empty', 'oven empty']);
  });
  it('falls further behind with each picture exactly when the link is too slow', () => {
    for (let picture = 50; picture <= 300; picture += 25) {
      const { trace } = runToEnd(camera, module, { knobs: { picture } });
      const delaysUs = trace.flatMap((entry) =>
        entry.type === 'delivered' && entry.kind === 'picture'
          ? [entry.at - (entry.body as { at: number }).at]
          : [],
      );
      const isGrowing = delaysUs.every((us, i) => i === 0 || us > (delaysUs[i - 1] ?? 0));
      expect({ picture, isGrowing }).toEqual({ picture, isGrowing: picture > 125 });
    }
  });
});

describe('a pizza tracker', () => {
  it('bills 57 polls that return nothing new', () => {
    expect(getResultText(tracker)).toBe('60 messages, 3 with news: $108 per million customers.');
    expect(getNumbers(tracker)).toMatchObject({ messages: 60, news: 3, dollars: 108, late: 1.6 });
  });
  it('is faster and cheaper with push', () => {
    expect(getNumbers(tracker, { delivery: 'push' })).toMatchObject({
      messages: 3,
      dollars: 5.4,
      late: 0.8,
    });
    expect(getNumbers(tracker, { delivery: 'both', 'poll-interval': 30, answer: 2 }).dollars).toBe(5.76);
    expect(getNumbers(tracker, { 'poll-interval': 5, answer: 2 })).toMatchObject({
      dollars: 2.16,
      late: 4.6,
    });
    expect(getNumbers(tracker, { 'poll-interval': 10 })).toMatchObject({ dollars: 10.8, late: 9.6 });
  });
  const dropThirdMessage = (kind: string, from: string, to: string, knobs: Variant['knobs']) => {
    const message = { from: nodeId(from), to: nodeId(to), kind, nth: 3 };
    const script: Variant['script'] = [
      { when: { type: 'sent', kind, message: 3 }, command: { verb: 'drop', message } },
    ];
    const run = runToEnd(tracker, module, { knobs, script });
    const { text, status } = getResult(tracker, module, run);
    return { text, isOnTime: status === 'ok' };
  };
  it('bills a lost message', () => {
    const { text } = dropThirdMessage('change', 'tracker', 'phone', {
      delivery: 'both',
      'poll-interval': 5,
      answer: 2,
    });
    // Twelve answers of 2 kB, and three changes of 20 kB.
    expect(text).toBe('15 messages, 3 with news: $7.56 per million customers.');
  });
  const neverDelivered = { text: 'The courier says “at the door”. Nora will never know.', isOnTime: false };
  it('recovers from a lost push only if it also polls', () => {
    const runWithMode = (mode: string) =>
      dropThirdMessage('change', 'tracker', 'phone', { delivery: mode, 'poll-interval': 5 });
    expect(runWithMode('push')).toEqual(neverDelivered);
    expect(runWithMode('both')).toMatchObject({ text: expect.stringContaining('$'), isOnTime: true });
  });
  it('counts an undelivered update as late', () => {
    expect(dropThirdMessage('report', 'courier', 'tracker', {})).toEqual(neverDelivered);
  });
});
