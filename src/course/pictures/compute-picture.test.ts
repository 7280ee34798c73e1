import { describe, expect, it } from 'vitest';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { decodeLink } from '#/engine/share-links/codec';
import { openLink } from '#/engine/share-links/open';
import outbox from '#/protocols/checkout/scenarios/outbox';
import { loadProtocol } from '#/protocols/load-protocol';
import { crash, ms, numbers, restart, run, type Variant } from '../author';
import { control, picture, still } from '../author/pictures';
import { validatePictureUsages, verifyPicture } from '../verify/pictures';
import { ScenarioRunner } from '../verify/scenario-runner';
import { getFrame } from './computed-picture';
import type { CrashPointPicture } from './crash-point';
import { definePicture, type PictureCheck, toVerdict } from './definition';
import { placeNotes } from './timeline/place-notes';
import type { TimelinePicture } from './timeline/timeline';

const scenario = scenarioSchema.parse(outbox);
const module = await loadProtocol(scenario.protocol);
const runner = new ScenarioRunner(scenario, module);
const verify = (definition: unknown) => verifyPicture(definition, runner, new Map());

const crashAt = (afterEffect: number, notification = 'after saving'): Variant => ({
  knobs: { notification, down: 0 },
  workload: [{ at: 500 * ms, node: 'customers', op: { f: 'buy', value: 'lamp' } }],
  script: [
    { at: 400 * ms, command: crash('shop', { afterEffect, on: 'order' }) },
    { at: 1500 * ms, command: restart('shop') },
  ],
});

const design = control.choice('Design', { 'after saving': 'plain', outbox: 'outbox' }, 'after saving');
type Checks = readonly PictureCheck<{ design: 'after saving' | 'outbox'; gap: number }>[];
const crashPoint = (checks: Checks, overrides: object = {}) =>
  picture.crashPoint({
    controls: { design },
    code: ['save();', 'send();'],
    start: 1,
    variant: (values) => crashAt(values.gap, values.design),
    cards: () => [],
    verdict: (facts) => [`${facts.number('parcels')} sent`],
    caption: 'A caption.',
    checks,
    ...overrides,
  });
const twoViolations: Checks = [{ expect: [run.hasStatus('violated')], count: 2 }];

describe('a picture', () => {
  it('has a frame for each position, with the status of its run', () => {
    const { verdict, picture: computed } = verify(crashPoint(twoViolations));
    expect(verdict).toBe('passed');
    expect(computed?.frames.map((frame) => frame.verdict.status)).toEqual([
      'degraded',
      'violated',
      'degraded',
      'degraded',
      'degraded',
      'violated',
    ]);
    expect(getFrame(computed as CrashPointPicture, { design: 1, gap: 1 }).verdict.headline).toBe('1 sent');
    expect(JSON.parse(JSON.stringify(computed))).toEqual(computed);
  });

  it('judges only the properties that it names', () => {
    const properties = ['every order has a parcel'];
    const { frames = [] } = verify(crashPoint(twoViolations, { properties })).picture ?? {};
    expect(frames.slice(0, 3).map(({ verdict }) => verdict.status)).toEqual(['untested', 'violated', 'ok']);
  });

  it('links each frame to its own run', async () => {
    const computed = verify(crashPoint(twoViolations)).picture as CrashPointPicture;
    const hash = getFrame(computed, { design: 1, gap: 2 }).links[0]?.hash ?? '';
    expect(decodeLink(hash)).toMatchObject({ payload: { variant: crashAt(2, 'outbox') } });
    expect(await openLink(hash, { scenarios: { outbox: scenario } }, async () => module)).toMatchObject({
      ok: true,
    });
  });

  it.each<[string, Checks, object, RegExp]>([
    ['has no check', [], {}, /needs checks/],
    [
      'fails a check at one position',
      [{ at: { gap: 1 }, expect: numbers({ parcels: 1 }) }],
      {},
      /^At Design: plain, Crash here: after line 1: Expected[^:]*: [^:]*: parcels: 0\.$/,
    ],
    ['miscounts its positions', [{ expect: [run.hasStatus('violated')], count: 1 }], {}, /Actual: at 2/],
    [
      'checks a position that it lacks',
      [{ at: { gap: [1, 3] }, expect: numbers({ paid: 1 }) }],
      {},
      /gap = 3/,
    ],
    ['starts outside its control', twoViolations, { start: 3 }, /starts at a value/],
    ['has three controls', twoViolations, { controls: { design, other: design } }, /at most 2 controls/],
    ['names an unknown property', twoViolations, { properties: ['fine'] }, /no property "fine"/],
    [
      'shows harm in a run without it',
      twoViolations,
      {
        cards: () => [
          { icon: 'store', title: '', lists: [{ label: '', tokens: [{ text: '', tone: 'harm' }] }] },
        ],
      },
      /shows harm, but the run is degraded/,
    ],
  ])('fails if it %s', (_, checks, overrides, message) => {
    expect(verify(crashPoint(checks, overrides))).toMatchObject({
      verdict: 'failed',
      detail: expect.stringMatching(message),
    });
  });

  it('checks the numbers of a formula, and needs a caption that says so', () => {
    const formula = (caption: string, square: number) =>
      definePicture(
        { caption, checks: [{ at: { x: 3 }, expect: numbers({ square }) }] },
        {
          kind: 'square',
          isFormula: true,
          controls: { x: control.slider('x', [2, 3], { start: 2 }) },
          draw: () => ({
            shared: null,
            getFrame: ({ x }) => ({
              drawing: null,
              verdict: toVerdict('ok', ['']),
              numbers: { square: x * x },
            }),
          }),
        },
      );
    expect(verify(formula('From a formula.', 9)).verdict).toBe('passed');
    expect(verify(formula('From a formula.', 4)).verdict).toBe('failed');
    expect(verify(formula('Measured.', 9)).detail).toMatch(/must say "formula"/);
  });

  it('must be on the page, under its name', () => {
    const usages = [{ component: 'Picture', attributes: { name: 'rely' }, line: 7 }];
    expect(validatePictureUsages(usages, { rely: null })).toEqual([]);
    expect(validatePictureUsages(usages, { relay: null })).toEqual([
      expect.stringMatching(/^Line 7: pictures.ts exports no "rely"/),
      'The page has no <Picture name="relay" />.',
    ]);
  });

  it('can’t stand in for a still’s checks, or the reverse', () => {
    const usages = [{ component: 'Picture', attributes: { name: 'paid' }, line: 7 }];
    expect(validatePictureUsages(usages, { paid: still({ checks: [] }) })).toEqual([
      'Line 7: pictures.ts exports no "paid" for a <Picture>. There are: none.',
      'The page has no <Still name="paid" />.',
    ]);
  });
});

describe('a timeline', () => {
  const common = {
    verdict: () => ['Done.'] as const,
    caption: '',
    checks: [{ expect: numbers({ paid: 1 }) }],
  };
  const lanes = { ...common, lanes: ['shop', 'warehouse'], variant: crashAt(2, 'outbox') };
  const getDrawings = (definition: unknown) => {
    const { detail, picture: computed } = verify(definition);
    if (!computed) throw new Error(detail);
    return (computed as TimelinePicture).frames.map(({ drawing }) => drawing);
  };

  it('draws the messages between its lanes with their fates, and a band for a crash', () => {
    const { messages = [], bands = [] } = getDrawings(picture.timeline(lanes))[0]?.[0] ?? {};
    expect(messages.map(({ sender, fate }) => [sender, fate])).toEqual([
      [0, 'delivered'],
      [1, 'lost'],
      [0, 'delivered'],
      [1, 'delivered'],
    ]);
    expect(bands).toMatchObject([
      { text: 'crashed', row: 0, from: messages[0]?.from, until: messages[2]?.from },
    ]);
  });

  it('keeps a message’s colour at a note of harm', () => {
    const notes = [{ at: { type: 'dropped' }, title: 'Lost.', text: '', tone: 'harm' }] as const;
    const [plain, noted] = [lanes, { ...lanes, notes }].map((spec) =>
      getDrawings(picture.timeline(spec))[0]?.[0]?.messages.map(({ tone }) => tone),
    );
    expect(noted).toEqual(plain);
  });

  it('hides what comes after a step, and ends with everything', () => {
    const steps = [{ at: { type: 'dropped' } as const, title: 'Lost.', text: '' }];
    const frames = getDrawings(picture.timeline({ ...lanes, steps }));
    expect(frames.map(([drawn]) => drawn?.messages.map(({ isFuture }) => isFuture))).toEqual([
      [false, false, true, true],
      [false, false, false, false],
    ]);
  });

  it('leaves a note out of a run without its event, and fails if no run has it', () => {
    const notes = [{ at: { type: 'persisted', key: 'parcels' } as const, title: 'Sent.', text: '' }];
    const pair = {
      ...common,
      lanes: lanes.lanes,
      notes,
      runs: { plain: crashAt(1), outbox: crashAt(1, 'outbox') },
    };
    expect(getDrawings(picture.timeline(pair))[0]?.map((drawn) => drawn.notes.length)).toEqual([0, 1]);
    expect(verify(picture.timeline({ ...lanes, notes, variant: crashAt(1) })).detail).toMatch(
      /No run has the event/,
    );
  });

  it('charts a count over time', () => {
    const series = [{ count: { type: 'persisted', key: 'parcels' }, tone: 'ok' }] as const;
    const chart = {
      ...common,
      variant: lanes.variant,
      charts: [{ title: '', series }],
      until: 2000 * ms,
      stepUs: 500 * ms,
    };
    expect(getDrawings(picture.timeline(chart))[0]?.[0]?.series[0]?.[0]?.values).toEqual([0, 1, 0, 1]);
  });

  it('puts close notes on opposite sides of their leaders, and rejects one that fits nowhere', () => {
    const note = { title: 'A title', text: 'A line of text under the title.', row: 0 };
    expect(
      placeNotes(
        [
          { ...note, at: 45 },
          { ...note, at: 55 },
        ],
        2,
      ),
    ).toEqual([
      { edge: 'above', side: 'left', tier: 0 },
      { edge: 'above', side: 'right', tier: 0 },
    ]);
    expect(() => placeNotes([{ ...note, text: note.text.repeat(3), at: 50 }], 2)).toThrow(/don't fit/);
  });
});
