import { describe, expect, test } from 'vitest';
import { formatCommand, getCommandNames } from '#/engine/presentation/format-command';
import { createFormatContext } from '#/engine/presentation/labels';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Entry } from '#/engine/sim';
import { type Command, formatTarget, Recording } from '#/engine/sim';
import { formatOrdinal, formatTime } from '#/engine/text';
import { loadProtocol } from '#/protocols/load-protocol';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { formatEntry, formatOutcome, isNotable } from './format-entry';
import { formatSkew, summarizeValue } from './format-names';

const module = await loadProtocol('rpc');
const context = createFormatContext(sampleScenario, module);
const request = { from: 'browser', to: 'payment' };
const reply = { from: 'payment', to: 'browser' };

function recordRun(variant: Variant = {}): Recording {
  const recording = new Recording(buildConfig(sampleScenario, module, variant), module.protocol);
  recording.advance();
  return recording;
}
const getTrace = (variant: Variant = {}): readonly Entry[] => recordRun(variant).trace;
const asCommand = (fields: object) => fields as Command;
const createScript = (...items: { at: number; command: object }[]) => ({ script: items }) as Variant;
const formatEntriesOfType = (trace: readonly Entry[], type: Entry['type']) =>
  trace.filter((e) => e.type === type).map((e) => formatEntry(e, context));

describe('summarizeValue', () => {
  test('truncates at a comma, or inside a single long part', () => {
    expect(summarizeValue({ value: 'off', stamped: '480 ms by B', l: 480_000, c: 0 })).toBe(
      'value off, stamped 480 ms by B, …',
    );
    expect(summarizeValue([1, 2, 3])).toBe('1, 2, 3');
    expect(summarizeValue('x'.repeat(50))).toBe(`${'x'.repeat(39)}…`);
    expect(summarizeValue({ a: 'x'.repeat(30), b: 'y'.repeat(30) }).length).toBeLessThanOrEqual(40);
  });
});

describe('time formatting', () => {
  test('chooses the precision by magnitude', () => {
    expect([0, 84_000, 84_300, 840, 1_240_000, 12_500_000].map(formatTime)).toEqual([
      '0 ms',
      '84 ms',
      '84.3 ms',
      '0.84 ms',
      '1,240 ms',
      '12.5 s',
    ]);
    expect(formatTime(-3_000)).toBe('−3 ms');
    expect(formatTime(1_899_950_000)).toBe('1,899.95 s');
    expect(formatSkew(12_000)).toBe('+12 ms');
  });
});

describe('formatEntry', () => {
  test('describes a call from invocation to completion', () => {
    const trace = getTrace();
    const sentences = trace.filter(isNotable).map((e) => formatEntry(e, context));
    expect(sentences).toEqual([
      'browser’s charge of 10 starts.',
      'browser sends charge request 1 to payment.',
      'payment receives charge request 1 from browser.',
      'payment writes a charge of 10 to its ledger.',
      'payment sends receipt 1 to browser.',
      'browser receives receipt 1 from payment.',
      'browser’s charge of 10: the reply is 10.',
    ]);
  });

  test('describes the direction of a cut and the messages it drops', () => {
    const bothWays = getTrace(
      createScript({ at: 84_000, command: { verb: 'cut', links: [request, reply] } }),
    );
    const cut = bothWays.find((e) => e.type === 'command') as Entry;
    expect(formatEntry(cut, context)).toBe('The link between browser and payment is cut.');
    expect(formatEntriesOfType(bothWays, 'dropped')).toEqual([
      'Receipt 1 from payment to browser is lost halfway, because the link is cut.',
    ]);
    expect(formatEntriesOfType(bothWays, 'completed')).toEqual([
      'browser’s charge of 10: outcome unknown (no reply in time).',
    ]);
    const oneWay = getTrace(createScript({ at: 84_000, command: { verb: 'cut', links: [reply] } }));
    expect(formatEntriesOfType(oneWay, 'command')).toEqual(['The link from payment to browser is cut.']);
  });

  test('describes the effect after which a node crashes', () => {
    const formatCrashAfter = (afterEffect?: number) =>
      formatEntriesOfType(
        getTrace(
          createScript({
            at: 20_000,
            command: {
              verb: 'crash',
              node: 'payment',
              disk: 'lost',
              ...(afterEffect === undefined ? {} : { afterEffect, on: 'charge' }),
            },
          }),
        ),
        'crashed',
      );
    expect(formatCrashAfter()).toEqual(['payment crashes, and its disk is lost.']);
    expect(formatCrashAfter(0)).toEqual(['payment crashes before its first effect, and its disk is lost.']);
    expect(formatCrashAfter(1)).toEqual(['payment crashes after its first effect, and its disk is lost.']);
  });

  test('describes duplicated, delayed, held and undeliverable messages', () => {
    const message = { ...request, kind: 'charge', nth: 1 };
    const trace = getTrace(
      createScript(
        { at: 20_000, command: { verb: 'duplicate', message } },
        { at: 25_000, command: { verb: 'delay', message, byUs: 30_000 } },
        { at: 30_000, command: { verb: 'hold', message } },
        { at: 35_000, command: { verb: 'crash', node: 'payment', disk: 'kept' } },
        { at: 40_000, command: { verb: 'release', message } },
      ),
    );
    expect(formatEntriesOfType(trace, 'duplicated')).toEqual(['A copy of charge request 1 is sent: copy 2.']);
    expect(formatEntriesOfType(trace, 'delayed')).toEqual([
      'Charge request 1 from browser to payment is delayed by 30 ms.',
    ]);
    expect(formatEntriesOfType(trace, 'held')).toEqual([
      'Charge request 1 from browser to payment is held on its link.',
    ]);
    expect(formatEntriesOfType(trace, 'dropped')).toContain(
      'Charge request 1, copy 2 from browser to payment arrives, but payment is down and it is lost.',
    );
  });

  test('names each operation outcome', () => {
    expect(formatOutcome('ok')).toBe('succeeded');
    expect(formatOutcome('failed')).toBe('failed');
    expect(formatOutcome('unknown')).toBe('outcome unknown');
  });

  test('formats every entry of a faulty run with one full stop and no raw values', () => {
    const message = { ...request, kind: 'charge', nth: 1 };
    const trace = getTrace(
      createScript(
        { at: 1_000, command: { verb: 'slow', node: 'payment', factor: 3 } },
        { at: 2_000, command: { verb: 'clock', node: 'browser', stepUs: 12_000 } },
        { at: 3_000, command: { verb: 'clock', node: 'browser', slewUs: -12_000 } },
        { at: 20_000, command: { verb: 'hold', message } },
        { at: 22_000, command: { verb: 'hold', message } },
        { at: 24_000, command: { verb: 'pause', node: 'payment' } },
        { at: 30_000, command: { verb: 'release', message } },
        { at: 90_000, command: { verb: 'resume', node: 'payment' } },
        { at: 95_000, command: { verb: 'set', param: 'timeoutUs', value: 90_000 } },
        { at: 400_000, command: { verb: 'invoke', node: 'browser', op: { f: 'charge', value: 10 } } },
        { at: 420_000, command: { verb: 'crash', node: 'payment', disk: 'kept' } },
      ),
    );
    for (const entry of trace) {
      const text = formatEntry(entry, context);
      expect(text).toMatch(/^\S.*[^.]\.$/);
      expect(text).not.toMatch(/undefined|\[object|NaN|null/);
    }
    expect(trace.some((e) => e.type === 'command' && e.rejection !== null && isNotable(e))).toBe(true);
  });

  test('omits a command whose effect has its own entry', () => {
    const trace = getTrace(
      createScript({ at: 20_000, command: { verb: 'crash', node: 'payment', disk: 'kept' } }),
    );
    expect(trace.filter((e) => e.type === 'command' && isNotable(e))).toEqual([]);
    expect(trace.filter((e) => e.type === 'crashed' && isNotable(e))).toHaveLength(1);
  });
});

describe('commands', () => {
  test('uses the labels of the matching knobs and actions', () => {
    expect(formatCommand(asCommand({ verb: 'set', param: 'timeoutUs', value: 90_000 }), context)).toBe(
      'set browser timeout to 90 ms',
    );
    expect(
      formatCommand(asCommand({ verb: 'invoke', node: 'browser', op: { f: 'charge', value: 10 } }), context),
    ).toBe('charge 10 again');
    expect(formatCommand(asCommand({ verb: 'rule', links: [request], rules: { loss: 0.3 } }), context)).toBe(
      'loss 30 % on browser→payment',
    );
  });

  test('formats cuts between two groups as a partition, and lists other cuts', () => {
    const threeNodes = {
      ...sampleScenario,
      nodes: ['A', 'B', 'C'].map((id) => ({ id, role: 'client' })),
    } as typeof sampleScenario;
    const linkPair = (from: string, to: string) => [
      { from, to },
      { from: to, to: from },
    ];
    const names = getCommandNames({ ...context, scenario: threeNodes });
    const formatLinks = (links: object[]) => formatTarget(asCommand({ verb: 'cut', links }), names);
    expect(formatLinks([...linkPair('A', 'B'), ...linkPair('A', 'C')])).toBe('A from B and C');
    expect(formatLinks([...linkPair('A', 'B'), ...linkPair('B', 'C'), ...linkPair('A', 'C')])).toBe(
      'A–B, B–C and A–C',
    );
    expect(formatLinks([{ from: 'A', to: 'B' }])).toBe('A→B');
  });
});

test('formats ordinals', () => {
  expect([2, 10, 11, 12, 21, 22, 23, 113].map(formatOrdinal).join(' ')).toBe(
    'second 10th 11th 12th 21st 22nd 23rd 113th',
  );
});
