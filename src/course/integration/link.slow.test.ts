import { base64urlnopad } from '@scure/base';
import fc from 'fast-check';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { decodeLink, encodeLink } from '#/engine/share-links/codec';
import { openLink, openRun } from '#/engine/share-links/open';
import { createPayload, hashScenario, type RunPayload } from '#/engine/share-links/payload';
import { type Command, nodeId, Recording } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import type { Content } from '../parse-content';
import { receiptLost, smallLesson } from '../small-lesson.fixture';

const rpc = await loadProtocol('rpc');
const scenario = schema.parse(smallLesson.scenario);
const content: Content = { lessons: [], scenarios: { small: scenario } };
const open = (text: string, scenarios = content) => openLink(text, scenarios, loadProtocol);
const message = (nth: number) => ({ from: nodeId('browser'), to: nodeId('payment'), kind: 'charge', nth });

/**
 * Records a run with manual commands at the given times, and returns its payload with the cursor at
 * `cursorUs`.
 */
function recordRun(commands: readonly (readonly [number, Command])[], cursorUs: number, variant = {}) {
  const recording = new Recording(buildConfig(scenario, rpc, variant), rpc.protocol);
  for (const [at, command] of commands) {
    recording.advance(at);
    expect(recording.applyCommand(at, command)).toBeNull();
  }
  recording.advance();
  const index = recording.indexAt(cursorUs);
  return {
    recording,
    payload: createPayload({ scenario, module: rpc, variant, recording, index, at: cursorUs }),
  };
}

const sample = recordRun([[20_000, { verb: 'duplicate', message: message(1) }]], 70_000);
const toLink = (payload: unknown): string =>
  `#s=v2.${base64urlnopad.encode(deflateSync(strToU8(typeof payload === 'string' ? payload : JSON.stringify(payload))))}`;

describe('share links', () => {
  it('replay the same run at the same cursor', async () => {
    const text = encodeLink(sample.payload) as string;
    const result = await open(`https://example.org/lab/${text}`);
    expect(result).toMatchObject({ ok: true, payload: sample.payload });
    if (!result.ok) return;
    const replayed = new Recording(buildConfig(scenario, rpc, result.payload.variant), rpc.protocol, {
      steps: result.payload.steps,
    });
    replayed.advance();
    expect(replayed.trace).toEqual(sample.recording.trace);
  });
  it('survive the punctuation of a sentence', async () => {
    expect((await open(`${encodeLink(sample.payload)}).`)).ok).toBe(true);
  });
  it('carry the variant', async () => {
    const lostReceiptRun = recordRun([], 500_000, { ...receiptLost, knobs: { retries: 1 }, seed: 9 });
    expect(await open(encodeLink(lostReceiptRun.payload) as string)).toMatchObject({
      ok: true,
      payload: { variant: { seed: 9, knobs: { retries: 1 } } },
    });
  });
  it('carry a time limit', async () => {
    const untilUs = 2 * scenario.stop.atUs;
    const result = await open(encodeLink({ ...sample.payload, untilUs }) as string);
    expect(result).toMatchObject({ ok: true, payload: { untilUs } });
  });
  it('stay under 2,000 characters for forty steps', () => {
    const commands = Array.from({ length: 25 }, (_, i) => {
      const at = 15_000 + i * 1_700;
      const copy = { ...message(1), copy: i };
      return [
        [at, { verb: i % 3 ? 'duplicate' : 'hold', message: i % 3 ? message(1) : copy }],
        [at + 400, { verb: 'invoke', node: nodeId('browser'), op: { f: 'charge', value: i } }],
      ] as [number, Command][];
    }).flat();
    const recording = new Recording(buildConfig(scenario, rpc), rpc.protocol);
    for (const [at, command] of commands) {
      recording.advance(at);
      recording.applyCommand(at, command);
    }
    expect(recording.steps.length).toBeGreaterThanOrEqual(40);
    const payload = createPayload({ scenario, module: rpc, recording, index: 3, at: 60_000 });
    expect(encodeLink(payload)?.length).toBeLessThan(2_000);
  });
  it('are not created for runs that are too long', () => {
    const steps = Array.from({ length: 500 }, (_, i) => ({
      index: i,
      at: i * 7919 * ((i % 13) + 1),
      command: { verb: 'set', param: `p${Math.imul(i, 2654435761)}${Math.imul(i, 40503)}`, value: i * 7.31 },
    }));
    expect(encodeLink({ ...sample.payload, steps } as RunPayload)).toBeNull();
  });
});

describe('invalid links are rejected with a reason', () => {
  const validLink = encodeLink(sample.payload) as string;
  const payload = sample.payload;
  const step = payload.steps[0] as RunPayload['steps'][number];
  const decompressionBomb = `#s=v2.${base64urlnopad.encode(deflateSync(new Uint8Array(4 << 20)))}`;
  const cases: [string, string, string, RegExp][] = [
    ['no link at all', 'https://example.org/', 'not a link', /has no part that begins with #s=/],
    ['another fragment', '#where-it-bites', 'not a link', /has no part/],
    [
      'an unknown format',
      validLink.replace('#s=v2.', '#s=v1.'),
      'not a run',
      /format that Faultline can’t read/,
    ],
    ['an empty payload', '#s=', 'damaged', /cut short or damaged/],
    ['invalid characters', `${validLink.slice(0, 30)}%20${validLink.slice(31)}`, 'damaged', /damaged/],
    ['cut off early', validLink.slice(0, 40), 'damaged', /damaged/],
    ['cut off late', validLink.slice(0, -6), 'damaged', /damaged/],
    ['too new', '#s=v3.AAAA', 'too new', /newer version of Faultline/],
    ['too long', `#s=v2.${'A'.repeat(9_000)}`, 'damaged', /damaged/],
    ['a decompression bomb', decompressionBomb, 'damaged', /damaged/],
    ['not JSON', toLink('{"v":1,'), 'damaged', /damaged/],
    ['JSON of the wrong shape', toLink([1, 2]), 'not a run', /the whole: must be/],
    ['an unknown field', toLink({ ...payload, run: 'alert(1)' }), 'not a run', /no member called run/],
    ['a missing field', toLink({ ...payload, steps: undefined }), 'not a run', /steps: must be a list/],
    [
      'an unknown verb',
      toLink({ ...payload, steps: [{ ...step, command: { verb: 'eval' } }] }),
      'not a run',
      /steps\.0\.command/,
    ],
    [
      'too many steps',
      toLink({ ...payload, steps: Array(501).fill(step) }),
      'not a run',
      /at most 500 items/,
    ],
    [
      'prototype pollution',
      toLink(`${JSON.stringify(payload).slice(0, -1)},"__proto__":{"v":1}}`),
      'damaged',
      /damaged/,
    ],
    ['nested too deep', toLink(`${'['.repeat(5000)}${']'.repeat(5000)}`), 'damaged', /damaged/],
    [
      'a fraction of a microsecond',
      toLink({ ...payload, cursor: { index: 1, at: 0.5 } }),
      'not a run',
      /cursor\.at/,
    ],
    ['an unknown scenario', toLink({ ...payload, scenario: 'gone' }), 'unknown scenario', /called “gone”/],
    [
      'a built-in property name',
      toLink({ ...payload, scenario: 'constructor' }),
      'unknown scenario',
      /constructor/,
    ],
    [
      'a scenario that has changed',
      toLink({ ...payload, hash: '00000000' }),
      'scenario changed',
      /has changed since/,
    ],
    [
      'a different digest',
      toLink({ ...payload, digest: '00000000' }),
      'does not replay',
      /the result is different/,
    ],
    [
      'a rejected step',
      toLink({
        ...payload,
        steps: [step, { ...step, index: step.index + 1, command: { verb: 'drop', message: message(4) } }],
      }),
      'does not replay',
      /Step 2 of 2 cannot be done\. charge 4 from browser to payment is not in flight/,
    ],
    [
      'a step at an impossible time',
      toLink({ ...payload, steps: [{ ...step, at: 7_000_000 }] }),
      'does not replay',
      /between/,
    ],
    [
      'steps out of order',
      toLink({ ...payload, steps: [step, { ...step, index: 0 }] }),
      'does not replay',
      /comes before/,
    ],
    [
      'a step after the end',
      toLink({ ...payload, steps: [{ ...step, index: 900 }] }),
      'does not replay',
      /ends before step 1/,
    ],
    [
      'a cursor after the end',
      toLink({ ...payload, cursor: { index: 900, at: 1 } }),
      'does not replay',
      /ends before the place/,
    ],
    [
      'an unknown knob',
      toLink({ ...payload, variant: { knobs: { speed: 1 } } }),
      'does not replay',
      /no knob called speed/,
    ],
    [
      'a fault on an unknown node',
      toLink({
        ...payload,
        variant: { script: [{ at: 0, command: { verb: 'crash', node: 'paymet', disk: 'kept' } }] },
      }),
      'does not replay',
      /no node called paymet\. Did you mean payment\?/,
    ],
    [
      'a trigger on an unknown message kind',
      toLink({
        ...payload,
        variant: {
          script: [
            {
              when: { type: 'sent', kind: 'chrage' },
              command: { verb: 'crash', node: 'payment', disk: 'kept' },
            },
          ],
        },
      }),
      'does not replay',
      /no message called chrage\. Did you mean charge\?/,
    ],
    [
      'an oversized operand',
      toLink({
        ...payload,
        steps: [
          {
            ...step,
            command: { verb: 'invoke', node: 'browser', op: { f: 'charge', value: 'W'.repeat(9_000) } },
          },
        ],
      }),
      'not a run',
      /at most 400 characters/,
    ],
    [
      'a knob value out of range',
      toLink({ ...payload, variant: { knobs: { retries: 99 } } }),
      'does not replay',
      /from 0 to 3/,
    ],
    ['a time limit of 0', toLink({ ...payload, untilUs: 0 }), 'does not replay', /ends before it begins/],
    [
      'a parameter out of range',
      toLink({ ...payload, variant: { params: { timeoutUs: 0, retries: 1e9 } } }),
      'does not replay',
      /retries must be a whole number from 0 to 100/,
    ],
    [
      'a step that sets a parameter outside its range',
      toLink({
        ...payload,
        steps: [
          ...payload.steps,
          { index: step.index + 1, at: step.at, command: { verb: 'set', param: 'workUs', value: -1 } },
        ],
      }),
      'does not replay',
      /workUs must be a whole number from 0 to/,
    ],
  ];
  it.each(cases)('%s', async (_, text, code, reason) => {
    const result = await open(text);
    expect(result).toMatchObject({ ok: false, code });
    if (result.ok) return;
    expect(result.reason).toMatch(reason);
    expect(result.reason).toMatch(/^[A-Z].*[.)]$/);
  });
});

describe('fallbacks', () => {
  const changedScenario = { ...scenario, stop: { atUs: 1_500_000 } } as Scenario;
  const otherLatencyScenario = schema.parse({
    ...smallLesson.scenario,
    links: [{ between: ['browser', 'payment'], rules: { latency: { profile: 'constant', us: 3_000 } } }],
  });
  /** Returns the run that opens in place of a link's, which must itself replay. */
  async function openFallback(payload: object, present = scenario) {
    const result = await open(toLink(payload), { lessons: [], scenarios: { small: present } });
    if (result.ok || !result.fallback?.payload) throw new Error('Expected a fallback with a run.');
    expect(openRun(result.fallback.payload, present, rpc).ok).toBe(true);
    return { ...result.fallback.payload, description: result.fallback.description };
  }
  const [step] = sample.payload.steps;

  it('keep the same steps if they still replay in a changed scenario', async () => {
    expect(await openFallback(sample.payload, changedScenario)).toMatchObject({
      steps: [step],
      description:
        'Here is its scenario as it is now, with 1 step from the link. The result may be different.',
    });
  });
  it('keep the same steps if only the digest differs', async () => {
    expect((await openFallback({ ...sample.payload, digest: '12345678', engine: 7 })).steps).toEqual([step]);
  });
  it('move a fault with its message in a retimed scenario', async () => {
    const { steps } = await openFallback(sample.payload, otherLatencyScenario);
    expect(steps).toMatchObject([{ command: step?.command }]);
    expect(steps[0]?.at).toBeLessThan(step?.at ?? 0);
  });
  it('leave out only the steps and settings that no longer apply', async () => {
    const gone = [
      { verb: 'crash', node: 'gone', disk: 'kept' },
      { verb: 'invoke', node: 'browser', op: { f: 'gone' } },
      { verb: 'gone' },
    ].map((command) => ({ index: 0, at: 0, command }));
    const late = { index: 900, at: 3_600_000_000, command: { verb: 'pause', node: 'browser' } };
    const variant = { seed: 9, knobs: { gone: 1, retries: 1 }, params: { gone: 1 }, gone: true };
    const fallback = await openFallback({ ...sample.payload, variant, steps: [...gone, step, late] });
    expect(fallback.steps).toMatchObject([{ command: step?.command }]);
    expect(fallback.variant).toEqual({ seed: 9, knobs: { retries: 1 } });
    expect(fallback.description).toMatch(
      /with 1 step and 2 settings from the link\. 7 changes .* no longer apply\./,
    );
  });
  it('leave out the steady mode of 1.x, and say so', async () => {
    const fallback = await openFallback({ ...sample.payload, variant: { isSteady: true, seed: 9 } });
    expect(fallback.variant).toEqual({ seed: 9 });
    expect(fallback.description).toContain('1 change from the link no longer applies.');
  });
  it('show the scenario from its start if the steps make the simulator throw', async () => {
    const steps = [{ index: 0, at: 0, command: { verb: 'set', param: 'workUs', value: 1 } }];
    const onMessage = () => expect.fail('The handler is broken.');
    const roles = { ...rpc.protocol.roles, server: { ...rpc.protocol.roles.server, onMessage } };
    const load = async () => ({ ...rpc, protocol: { ...rpc.protocol, roles } }) as typeof rpc;
    expect(await openLink(toLink({ ...sample.payload, steps }), content, load)).toMatchObject({
      fallback: { scenario, payload: null },
    });
  });
  it('name an unknown scenario for the search, and list no others', async () => {
    const result = await open(toLink({ ...sample.payload, scenario: 'gone' }));
    expect(result).toMatchObject({ unknownScenario: 'gone', reason: expect.not.stringContaining('small') });
  });
});

describe('hashScenario', () => {
  it('ignores display text', () => {
    const renamed = { ...scenario, title: 'Another title', summary: 'Said otherwise.' };
    expect(hashScenario(renamed, rpc)).toBe(hashScenario(scenario, rpc));
  });
  it('ignores call ids', () => {
    const workload = scenario.workload?.map((call, i) => ({ ...call, id: `call ${i}` }));
    expect(hashScenario({ ...scenario, workload }, rpc)).toBe(hashScenario(scenario, rpc));
  });
  it('changes with the seed, workload and parameters', () => {
    for (const change of [{ seed: 2 }, { workload: [] }, { params: { account: 'empty' } }]) {
      expect(hashScenario({ ...scenario, ...change } as Scenario, rpc)).not.toBe(hashScenario(scenario, rpc));
    }
  });
});

describe('arbitrary input', () => {
  const validLink = encodeLink(sample.payload) as string;
  it('rejects junk without throwing', async () => {
    await fc.assert(
      fc.asyncProperty(fc.oneof(fc.string(), fc.base64String({ maxLength: 400 })), async (randomText) => {
        for (const text of [randomText, `#s=${randomText}`, `#s=v2.${randomText}`]) {
          const result = await open(text);
          expect(result.ok).toBe(false);
        }
      }),
      { numRuns: 300 },
    );
  });
  it('rejects or replays a link with one character changed', async () => {
    await fc.assert(
      fc.asyncProperty(fc.nat(validLink.length - 7), fc.nat(63), async (at, value) => {
        const char = base64urlnopad.encode(new Uint8Array([value << 2])).charAt(0);
        const text = validLink.slice(0, 6 + at) + char + validLink.slice(7 + at);
        const result = await open(text);
        if (result.ok) expect(openRun(result.payload, scenario, rpc).ok).toBe(true);
        else expect(result.reason).toMatch(/^[A-Z].*[.)]$/);
      }),
      { numRuns: 400 },
    );
  });
  it('rejects or replays any JSON in any field', async () => {
    const fields = Object.keys(sample.payload) as (keyof RunPayload)[];
    await fc.assert(
      fc.asyncProperty(fc.constantFrom(...fields), fc.jsonValue(), async (field, value) => {
        const result = await open(toLink({ ...sample.payload, [field]: value }));
        if (!result.ok) expect(result.reason.length).toBeGreaterThan(10);
      }),
      { numRuns: 300 },
    );
  });
  it('rejects a decompression bomb within the length limit', () => {
    const decompressionBomb = `#s=v2.${base64urlnopad.encode(deflateSync(new Uint8Array(5 << 20), { level: 9 }))}`;
    expect(decompressionBomb.length).toBeGreaterThan(6_000);
    expect(decodeLink(decompressionBomb)).toMatchObject({ ok: false, code: 'damaged' });
  });
});
