import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import {
  crash,
  cut,
  heal,
  listSeeds,
  playScript,
  REPAIR,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import {
  createChangeSource,
  listFinalOutcomes,
  playRandomly,
  type RecordedRun,
} from '#/engine/running/random-play.fixture';
import type { Outcome, Slider } from '#/engine/running/running-system';
import type { Change, Script } from '#/engine/running/session';
import { type Claim, checkClaims, parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, OperationRecord } from '#/engine/sim';
import { findAnomalies, getConvergedItems, getPayloads } from '../lists';
import { getItem, getItems, type Payload } from '../payload';
import { findResurrections } from '../spec';
import { INITIAL_LIST } from './list-judge';
import { listWithTombstones, shoppingList } from './shopping-list';

const LAST_WRITER = { params: { merge: 'last writer wins', resends: true } };
const COMBINE = { params: { merge: 'observed-remove set', resends: false } };
const COMBINE_AND_RESEND = { params: { merge: 'observed-remove set', resends: true } };
const DESIGNS = [LAST_WRITER, COMBINE, COMBINE_AND_RESEND];
const SEEDS = listSeeds(120);
const NAMES: Record<string, string> = { K: 'Kim', S: 'Sam' };

const CUT = cut('K-S');
const HEAL = heal('K-S');
const act = (action: string): Change => ({ type: 'act', action });
const STOP = set('edits', 0);

const play = (script: Script, designs: readonly (typeof COMBINE)[] = DESIGNS) =>
  playScript(shoppingList, designs, script);

/** Random play, half of it on a bad link, that ends with a repair, and with time to settle without edits. */
function drawSteps(seed: number): Script {
  const { drawChange, drawWaitUs } = createChangeSource(shoppingList, seed);
  const start =
    [[], [CUT], [], [set('delay', 3000), set('edits', 60)], [], [set('loss', 50)]][seed % 6] ?? [];
  const steps = range(4 + (seed % 13)).flatMap(() => [drawChange(), drawWaitUs() / shoppingList.gapUs]);
  const round = (step: Change | number) => (typeof step === 'number' ? Math.round(8 * step) / 8 : step);
  return [...start, ...steps.map(round), REPAIR, STOP, 6];
}

const FLOUR_RACE = [CUT, act('kim-deletes'), 1, act('sam-deletes'), 1, act('sam-re-adds'), 1];
/** Races that random play seldom finds. */
const RACES = [
  [STOP, ...FLOUR_RACE, HEAL, 3],
  [STOP, CUT, act('sam-deletes'), 1, act('sam-re-adds'), 0.5, act('kim-deletes'), 0.5, HEAL, 3],
  [
    STOP,
    CUT,
    act('kim-deletes'),
    1,
    act('kim-re-adds'),
    1,
    act('sam-deletes'),
    1,
    act('sam-re-adds'),
    1,
    HEAL,
    3,
  ],
  [CUT, 3, STOP, 30, HEAL, 3],
  [STOP, CUT, act('kim-deletes'), 1, crash('K'), HEAL, restart('K'), 3],
  [STOP, set('delay', 3000), act('kim-deletes'), 0.25, set('delay', 250), 3],
] as const;
const plays = [...SEEDS.map(drawSteps), ...RACES].map((steps) => play(steps));

interface TracedEdit {
  readonly call: string;
  readonly f: string;
  readonly item: string;
  readonly phone: string;
  readonly entry: Entry;
  /** Undefined if nothing was saved. */
  readonly saved: Entry | undefined;
  readonly tags: readonly string[];
  /** The edits that its phone's list was made of. */
  readonly seen: ReadonlySet<string>;
}

const getPeer = (phone: string) => (phone === 'K' ? 'S' : 'K');

/** Rebuilds, for every entry, the set of edits that each phone's list is made of. It uses no timestamp of a payload. */
function readTrace(trace: readonly Entry[], picksWinner: boolean) {
  const messages = traceMessages(trace);
  const lists = messages.filter(({ sent }) => sent.kind !== 'edit');
  const getPayload = (phone: string, beforeId: number) => {
    const entry = trace.findLast(
      ({ type, node, id }) => type === 'persisted' && node === phone && id < beforeId,
    );
    return entry?.type === 'persisted' ? (entry.value as Payload) : INITIAL_LIST;
  };
  const has = (phone: string, item: string, beforeId: number) =>
    getItems(getPayload(phone, beforeId)).includes(item);
  const getEventEnd = ({ event }: Entry) => trace.findLastIndex((entry) => entry.event <= event) + 1;
  const edits: TracedEdit[] = [];
  const known: Record<string, ReadonlySet<string>> = { K: new Set(), S: new Set() };
  const carried = new Map<Entry, ReadonlySet<string>>();
  const merges: { entry: Entry; sent: Entry; before: ReadonlySet<string>; after: ReadonlySet<string> }[] = [];
  for (const entry of trace) {
    if (entry.type === 'sent') carried.set(entry, known[entry.from] ?? new Set());
    if (entry.type !== 'delivered' && entry.type !== 'dropped') continue;
    const { sent } = messages.find(({ end }) => end === entry) as (typeof messages)[number];
    const before = known[entry.to] as ReadonlySet<string>;
    const next = trace[entry.id + 1];
    const saved = entry.type === 'delivered' && next?.type === 'persisted' ? next : undefined;
    if (entry.kind === 'edit') {
      const request = sent.body as { call: string; f: string; item: string };
      const [old, fresh] = [getPayload(entry.to, entry.id).tags, getPayload(entry.to, entry.id + 2).tags];
      const tags = [...old, ...fresh].filter((tag) => old.includes(tag) !== fresh.includes(tag));
      edits.push({ ...request, phone: entry.to, entry, saved, tags, seen: before });
      if (saved) known[entry.to] = new Set([...before, request.call]);
    } else if (entry.type === 'delivered') {
      const theirs = carried.get(sent) as ReadonlySet<string>;
      const getWriter = (id: number) => JSON.stringify(getPayload(entry.to, id).last);
      const isTaken = getWriter(entry.id) !== getWriter(entry.id + 2);
      const picked = isTaken ? theirs : before;
      const after = picksWinner ? picked : new Set([...before, ...theirs]);
      known[entry.to] = after;
      merges.push({ entry, sent, before, after });
    }
  }

  /** Finds the first merge that decides a saved edit, and how. */
  function findFate(edit: TracedEdit) {
    const { call, phone, item, f } = edit;
    for (const merge of merges.filter(({ entry }) => entry.id > edit.entry.id)) {
      const node = merge.entry.node as string;
      const isSuperseded = edits.some(
        (other) =>
          other.saved &&
          other.phone === phone &&
          other.item === item &&
          other.entry.id > edit.entry.id &&
          other.entry.id < merge.entry.id,
      );
      const isUndone = !isSuperseded && has(node, item, getEventEnd(merge.entry)) !== (f === 'add');
      const isHeld = merge.after.has(call);
      if (node === phone ? isUndone : isHeld && isUndone) return { ...merge, status: 'wrong', isSuperseded };
      if (node === phone && !isHeld) return { ...merge, status: 'error', isSuperseded };
      if (node !== phone && isHeld) return { ...merge, status: 'right', isSuperseded };
    }
    return undefined;
  }
  return { lists, edits, has, getPayload, getEventEnd, findFate, merges };
}

type Oracle = ReturnType<typeof readTrace>;

/** Returns the judge's last word on each edit, even one that a strip had no time to show. */
function judgeAgain(trace: readonly Entry[], { params }: typeof COMBINE): Map<string, Outcome> {
  const outcomes = new Map<string, Outcome>();
  const judge = shoppingList.createJudge(params, (outcome) => outcomes.set(outcome.id, outcome));
  for (const entry of trace) judge.onEntry(entry);
  return outcomes;
}

const cases = plays.flatMap(({ session, runs }, index) =>
  runs.map((recorded, row) => ({
    name: `play ${index}, row ${row}`,
    design: DESIGNS[row] as typeof COMBINE,
    run: session.runs[row] as EndlessRun,
    recorded,
    judged: judgeAgain(recorded.trace, DESIGNS[row] as typeof COMBINE),
    oracle: readTrace(recorded.trace, row === 0),
  })),
);

const readGauge = (id: string, { facts }: { facts: unknown }) =>
  shoppingList.gauges[id]?.read(facts as never, 0).value;

/** Asks the spec. */
function findItemsThatAreBack({ trace }: RecordedRun, { edits }: Oracle) {
  const effects = trace.flatMap((entry) => {
    if (entry.type !== 'persisted') return [];
    const { node, event, value } = entry;
    const edit = edits.find((other) => other.saved === entry);
    return [
      { name: 'list', node, event, value },
      ...(edit ? [{ name: 'edit', node, event, value: edit }] : []),
    ];
  });
  return findResurrections({ effects, getName: String } as unknown as RunSnapshot);
}

describe('the judge of a shopping list', () => {
  it('agrees with the spec on lost items, items that are back, and convergence', () => {
    for (const { name, design, run, recorded, judged, oracle } of cases) {
      const saved = oracle.edits.filter((edit) => edit.saved);
      const operations = saved.map(({ f, tags }) => ({ f, outcome: 'ok', observation: { value: tags } }));
      const { view } = run.getMoment();
      const { lost } = findAnomalies(view, operations as unknown as OperationRecord[]);
      const back = findItemsThatAreBack(recorded, oracle);
      const outcomes = new Map(listFinalOutcomes(recorded).map((outcome) => [outcome.id, outcome]));
      const replaced = saved.filter(({ call }) => judged.get(call)?.listTags().includes('replaced'));
      const isWrong = ({ call }: TracedEdit) => outcomes.get(call)?.status === 'wrong';
      // The spec follows tags, and the judge items. So the judge calls some replaced edits harmless.
      for (const item of lost)
        expect(replaced, name).toContainEqual(expect.objectContaining({ f: 'add', item }));
      for (const item of back.keys())
        expect(replaced, name).toContainEqual(expect.objectContaining({ f: 'remove', item }));
      for (const edit of saved.filter(isWrong)) {
        const { moment } = outcomes.get(edit.call) as KeptOutcome;
        const endId = recorded.trace.findLastIndex(({ event }) => event <= moment.view.index) + 1;
        const isPast = (entry: Entry) => entry.id < endId;
        if (edit.f === 'add') {
          const past = operations.filter((_, index) => isPast((saved[index] as TracedEdit).entry));
          const missing = findAnomalies(moment.view, past as unknown as OperationRecord[]).lost;
          expect(missing.includes(edit.item) || oracle.has(getPeer(edit.phone), edit.item, endId), name).toBe(
            true,
          );
          continue;
        }
        // The spec allows an addition that the deletion hasn't seen to win. The judge counts that as a price.
        const hasUnseenAddition = ['K', 'S']
          .flatMap((phone) => oracle.getPayload(phone, endId).tags)
          .some((tag) => getItem(tag) === edit.item && !edit.tags.includes(tag));
        expect(back.has(edit.item) || hasUnseenAddition, name).toBe(true);
        if (design !== LAST_WRITER) expect(hasUnseenAddition, name).toBe(true);
      }
      if (design !== LAST_WRITER) expect([lost, back.size], name).toEqual([[], 0]);
      const agrees = getConvergedItems(view) !== null;
      expect(readGauge('differences', run.getMoment()) === 0, name).toBe(agrees);
      expect(agrees || design === COMBINE, name).toBe(true);
      if (!agrees)
        expect(
          [...outcomes.values()].flatMap(({ listTags }) => listTags()),
          name,
        ).toContain('stuck');
    }
  });

  it('gives each edit the outcome that the raw trace shows', () => {
    for (const { name, run, judged, oracle } of cases) {
      let wrongCount = 0;
      for (const edit of oracle.edits) {
        const fate = edit.saved && oracle.findFate(edit);
        const expected = edit.saved ? (fate?.status ?? 'unsynced') : 'error';
        const isForgotten = fate?.isSuperseded && fate.entry.at - edit.entry.at > 18 * shoppingList.gapUs;
        if (expected === 'wrong') wrongCount++;
        if (!isForgotten) expect(judged.get(edit.call)?.status, `${name}, ${edit.call}`).toBe(expected);
      }
      expect(run.wrongCount, name).toBe(wrongCount);
    }
  });

  it('counts the items that differ and the resent lists, at the moment of each outcome', () => {
    for (const { name, recorded, oracle } of cases)
      for (const { moment, status, listTags } of recorded.outcomes.keys()) {
        const past = recorded.trace.filter(({ event }) => event <= moment.view.index);
        const differing = ['flour', 'cheese', 'pizza', 'ham', 'sushi'].filter(
          (item) => oracle.has('K', item, past.length) !== oracle.has('S', item, past.length),
        );
        expect(listTags().includes('converged'), name).toBe(status === 'right' && differing.length === 0);
        const resends = past.filter(
          ({ type }, id) => type === 'sent' && past[id - 1]?.type === 'timer fired',
        );
        expect([readGauge('differences', moment), readGauge('resends', moment)], name).toEqual([
          differing.length,
          resends.length,
        ]);
      }
  });
});

function listClaims({ trace }: RecordedRun, oracle: Oracle, outcome: KeptOutcome, resends: boolean): Claim[] {
  const { lists, edits, has } = oracle;
  const endId = trace.findLastIndex(({ event }) => event <= outcome.moment.view.index) + 1;
  const past = trace.slice(0, endId);
  const drawn = outcome.explain().entries[0];
  const edit = edits.find(({ call, entry }) =>
    outcome.id.startsWith('stuck') ? entry.event === drawn?.event : call === outcome.id,
  ) as TracedEdit;
  const { phone, item, f } = edit;
  const [name, other] = [NAMES[phone], NAMES[getPeer(phone)]];
  const first = lists.find(({ sent }) => sent.event === edit.entry.event);
  const fate = oracle.findFate(edit);
  const trigger = trace.find(({ event, type }) => event === fate?.sent.event && type !== 'command');
  const unaware = edits.filter(
    ({ saved, phone: node, seen }) => saved && node !== phone && !seen.has(edit.call),
  );
  const later = unaware.find(({ entry }) => entry.id > edit.entry.id);
  const causeId = outcome.listTags().includes('replaced') ? (later?.entry.id ?? 0) : endId;
  const firstFate = Number(first?.end?.id) < causeId ? first?.fate : 'under way';
  const expectFirst = (expected: string) => () => expect(firstFate).toBe(expected);
  const expectSeconds = (text: string, us: number) =>
    expect(Math.abs(parseMs(text) - us / 1000)).toBeLessThan(51);
  const expectItem = (node: string, text: string, isThere: boolean) =>
    expect([text, has(node, text, endId)]).toEqual([item, isThere]);
  const lastCommand = (...verbs: string[]) =>
    past
      .flatMap((entry) =>
        entry.type === 'command' && verbs.includes(entry.command.verb) ? entry.command : [],
      )
      .at(-1);
  const TIME = '([\\d.]+\\sm?s)';
  return [
    [
      /^(\w+) wanted to (add|delete) (\w+), but h\w+ (?:phone was (down)|list (already had|had no) \3)\. So nothing was changed or sent/,
      (who, verb, what, down, state) => {
        expect([who, verb === 'add', what, edit.saved, first]).toEqual([
          name,
          f === 'add',
          item,
          undefined,
          undefined,
        ]);
        if (down) expect(edit.entry).toMatchObject({ reason: 'receiver down' });
        else expect(has(phone, item, edit.entry.id)).toBe(state === 'already had');
      },
    ],
    [
      /^(\w+) (added|deleted) (\w+)/,
      (who, verb, what) =>
        expect([who, what, has(phone, what, edit.entry.id), has(phone, what, edit.entry.id + 2)]).toEqual([
          name,
          item,
          verb === 'deleted',
          verb === 'added',
        ]),
    ],
    [/h\w+ phone sent its whole list/, () => expect(fate?.sent).toBe(first?.sent)],
    [/but h\w+ list was still on its way/, expectFirst('under way')],
    [/but h\w+ list was lost/, expectFirst('lost')],
    [/but h\w+ list was stopped by the cut/, expectFirst('cut')],
    [new RegExp(`but h\\w+ list came while ${other}’s phone was down`), expectFirst('receiver down')],
    [
      new RegExp(`but h\\w+ list was ignored, because ${other}’s list was changed later`),
      () => {
        expect(firstFate).toBe('delivered');
        expect(oracle.getPayload(getPeer(phone), Number(first?.end?.id)).last.at).toBeGreaterThanOrEqual(
          edit.entry.at,
        );
      },
    ],
    [
      new RegExp(`A later edit by ${name} sent h\\w+ whole list again`),
      () => expect(trigger).toMatchObject({ kind: 'edit', to: phone }),
    ],
    [
      new RegExp(`${name}’s phone had no confirmation, so it resent its list (once|twice|\\d+ times)`),
      (times) => {
        const timers = past.filter(
          ({ type, node, id }) => type === 'timer fired' && node === phone && id > edit.entry.id,
        );
        expect([trigger?.type, timers.length]).toEqual([
          'timer fired',
          { once: 1, twice: 2 }[times] ?? Number.parseInt(times, 10),
        ]);
      },
    ],
    [
      new RegExp(`Then a list from ${other} arrived, and ${name}’s phone replied with its whole list`),
      () => expect(trigger).toMatchObject({ type: 'delivered', kind: 'list', to: phone }),
    ],
    [
      new RegExp(`${name}’s phone sent its list again after a restart`),
      () => expect(trigger?.type).toBe('restarted'),
    ],
    [
      new RegExp(`The edit reached ${other}’s phone after ${TIME}`),
      (time) => {
        expect(fate?.status).toBe('right');
        expectSeconds(time, Number(fate?.entry.at) - edit.entry.at);
      },
    ],
    [
      new RegExp(`together with a later edit of the ${item}`),
      () => {
        const arrived = edits.filter(({ call, entry }) => fate?.after.has(call) && entry.id > edit.entry.id);
        expect(arrived).toContainEqual(expect.objectContaining({ phone, item }));
      },
    ],
    [
      new RegExp(`So far, only ${name}’s phone knows of this edit`),
      () => expect(fate?.entry.id ?? Infinity).toBeGreaterThanOrEqual(endId),
    ],
    [
      new RegExp(`A phone resends its list after ${TIME} without a confirmation`),
      (time) =>
        expect(trace.find(({ type }) => type === 'timer set')).toMatchObject({
          delayUs: 1000 * parseMs(time),
        }),
    ],
    [/A phone doesn’t resend, so the edit must wait for a later list/, () => expect(resends).toBe(false)],
    [
      new RegExp(
        `Only a later list could bring that edit to ${other}, and the edits had stopped\\. So the lists stay different until the next edit or restart, although the link is up`,
      ),
      () => {
        expect(lastCommand('set')).toMatchObject({ param: 'editsPerMinute', value: 0 });
        expect(lastCommand('cut', 'heal')?.verb).not.toBe('cut');
        const next = trace.slice(endId).find(({ type }) => type === 'invoked' || type === 'restarted');
        const untilId = next?.id ?? trace.length;
        expect(has('K', item, untilId)).not.toBe(has('S', item, untilId));
      },
    ],
    [
      new RegExp(`So ${TIME} later, ${other} edited a list without that change`),
      (time) => expectSeconds(time, Number(later?.entry.at) - edit.entry.at),
    ],
    [
      new RegExp(`The last writer wins: ${other}’s list replaced ${name}’s`),
      () =>
        expect([fate?.entry.node, fate?.before.has(edit.call), fate?.after.has(edit.call)]).toEqual([
          phone,
          true,
          false,
        ]),
    ],
    [/the (\w+) (vanished|came back)\./, (what, verb) => expectItem(phone, what, verb === 'came back')],
    [/but by luck it (had|lacked) the (\w+) too/, (verb, what) => expectItem(phone, what, verb === 'had')],
    [
      new RegExp(`but ${name} had already (added|deleted) the ${item} again`),
      (verb) => expect([fate?.isSuperseded, verb === 'deleted']).toEqual([true, f === 'add']),
    ],
    [
      new RegExp(
        `but h\\w+ phone hadn’t seen ${other}’s new addition of ${item}\\. A deletion removes only the additions that its phone has seen, so the ${item} (came back|stayed) on (\\w+)’s phone\\. That is the price of never losing an addition`,
      ),
      (verb, who) => {
        const node = verb === 'stayed' ? getPeer(phone) : phone;
        expect([who, fate?.entry.node]).toEqual([NAMES[node], node]);
        expect([has(node, item, Number(fate?.entry.id)), has(node, item, endId)]).toEqual([
          verb === 'stayed',
          true,
        ]);
        const unseen = unaware.filter(({ call }) => !edit.seen.has(call) && fate?.after.has(call));
        expect(unseen).toContainEqual(expect.objectContaining({ f: 'add', item }));
      },
    ],
  ];
}

it('explains an edit only with what the raw trace shows', () => {
  const seen = new Set<number>();
  let claimCount = 0;
  for (const { recorded, oracle, design } of cases)
    for (const [outcome, firstText] of recorded.outcomes) {
      const claims = listClaims(recorded, oracle, outcome, design.params.resends);
      const sources = new Set<string>();
      checkClaims(firstText, claims, sources);
      for (const [index, [{ source }]] of claims.entries()) if (sources.has(source)) seen.add(index);
      claimCount = claims.length;
    }
  expect(range(claimCount).filter((index) => !seen.has(index))).toEqual([]);
});

it('counts a deletion as undone if one deletes and adds again, and the other deletes', () => {
  const { session, runs } = play([STOP, ...FLOUR_RACE, HEAL, 3], [COMBINE_AND_RESEND]);
  const [run] = session.runs as [EndlessRun];
  expect([run.wrongCount, getConvergedItems(run.getMoment().view)]).toEqual([1, ['cheese', 'flour', 'ham']]);
  const undone = runs.flatMap(listFinalOutcomes).find(({ status }) => status === 'wrong');
  expect(undone?.explain().text).toMatch(/^Kim deleted flour.*price of never losing an addition\.$/);
});

it('keeps the flour that Sam re-adds while Kim deletes it, although he still had it', () => {
  const script = [CUT, 1, act('kim-deletes'), 1, act('sam-re-adds'), 1, REPAIR, 8, STOP, 3];
  for (const run of play(script, [COMBINE, COMBINE_AND_RESEND]).session.runs) {
    expect(getConvergedItems(run.getMoment().view)).toContain('flour');
    expect([run.wrongCount, readGauge('differences', run.getMoment())]).toEqual([1, 0]);
  }
});

it('says that the resend timer is crossed exactly where the delay makes a phone resend', () => {
  const { min = 0, max = 0, step, describeLimit } = shoppingList.sliders.delay ?? {};
  for (const value of range(min, max + 1, step)) {
    const { session } = play([set('delay', value), 9], [COMBINE_AND_RESEND]);
    const resendCount = readGauge('resends', (session.runs[0] as EndlessRun).getMoment());
    expect(describeLimit?.(session.settings.values).isCrossed, `${value} ms`).toBe(resendCount !== 0);
  }
});

it('makes as many edits as its slider says, and skips none of the script when that changes', () => {
  const rates = [30, 10, 0, 60, 20, 50, 40];
  const { runs } = play([...rates.flatMap((rate) => [set('edits', rate), 30]), STOP, 2], [COMBINE]);
  const statuses = runs.flatMap(listFinalOutcomes).map(({ status }) => status);
  // The first gap starts at once, and so adds an edit.
  expect(statuses).toEqual(range(211).map(() => 'right'));
});

it('shows the same lists with and without compacted tombstones, of which it keeps at most 9', () => {
  for (const seed of listSeeds(30)) {
    const designs = [true, false].map((compactsTombstones) => ({
      params: { ...COMBINE.params, compactsTombstones },
    }));
    const [compact = [], full = []] = play(drawSteps(seed), designs).runs.map(({ trace }) =>
      trace.flatMap((entry) =>
        entry.type === 'sent' && entry.kind !== 'edit' ? [entry.body as Payload] : [],
      ),
    );
    expect(compact.map(getItems)).toEqual(full.map(getItems));
    for (const { removed } of compact) expect(removed.length).toBeLessThanOrEqual(9);
  }
});

describe('a list that erases its tombstones', () => {
  const ERASE = { params: { ...COMBINE_AND_RESEND.params, keepsTombstones: false } };
  /** Lets newer lists overtake one far more often than random sliders do. */
  const reordering: typeof listWithTombstones = {
    ...listWithTombstones,
    actions: {
      'delay-list': {
        label: 'Delay a list',
        requests: [],
        react(entry) {
          if (entry.type !== 'sent' || entry.kind !== 'list') return [];
          const { from, to, kind, nth } = entry;
          return [{ verb: 'delay', message: { from, to, kind, nth }, byUs: 2.5 * shoppingList.gapUs }];
        },
      },
      ...listWithTombstones.actions,
    },
  };
  const erasing = listSeeds(30).map((seed) => {
    const { drawChange, drawWaitUs } = createChangeSource(reordering, seed);
    const race = seed % 10 === 0 ? [CUT, act('sam-re-adds'), 1, act('kim-deletes'), 1, HEAL, 2] : [];
    const steps = range(6).flatMap(() => [
      drawChange(),
      act('delay-list'),
      Math.ceil(drawWaitUs() / shoppingList.gapUs),
    ]);
    const script = [...race, ...steps, REPAIR, STOP, 8];
    const { runs } = playScript(reordering, [ERASE, COMBINE_AND_RESEND, LAST_WRITER], script);
    const recorded = runs[0] as RecordedRun;
    const oracle = readTrace(recorded.trace, false);
    const { edits, merges, has, getPayload, getEventEnd } = oracle;
    // A merge returns an item if its phone had known of a deletion of each of its tags.
    const returns = merges.flatMap(({ entry, sent, before }) => {
      const phone = entry.node as string;
      const { tags } = getPayload(phone, getEventEnd(entry));
      const findDeletion = (tag: string) =>
        edits.findLast(
          ({ f, call, tags: removed }) => f === 'remove' && before.has(call) && removed.includes(tag),
        );
      return tags
        .filter((tag) => !has(phone, getItem(tag), entry.id))
        .filter((tag) => tags.every((other) => getItem(other) !== getItem(tag) || findDeletion(other)))
        .map((tag) => ({ entry, sent, tag, deletion: findDeletion(tag) as TracedEdit }));
    });
    return { name: `seed ${seed}`, runs, recorded, oracle, returns };
  });

  it('blames exactly the deletions that a merge undid, and each item that the spec finds back', () => {
    for (const { name, recorded, oracle, returns } of erasing) {
      const outcomes = listFinalOutcomes(recorded);
      const listIds = (tag: string) =>
        outcomes.filter(({ listTags }) => listTags().includes(tag)).map(({ id }) => id);
      const expected = returns
        .map(({ deletion }) => deletion.call)
        .filter((id) => !listIds('add won').includes(id));
      expect(new Set(listIds('returned')), name).toEqual(new Set(expected));
      // The spec looks only at the phone that deleted an item.
      const back = [...findItemsThatAreBack(recorded, oracle).keys()];
      for (const item of back)
        expect(
          returns.map(({ deletion }) => deletion.item),
          name,
        ).toContain(item);
      for (const { entry, deletion } of returns)
        if (entry.node === deletion.phone) expect(back, name).toContain(deletion.item);
    }
    expect(erasing.flatMap(({ returns }) => returns).length).toBeGreaterThan(20);
  });

  it('explains each undone deletion, and counts the tombstones, by the raw trace', () => {
    const seen = new Set<string>();
    for (const { runs, recorded, oracle, returns } of erasing) {
      for (const [outcome, text] of recorded.outcomes) {
        const found = returns.find(({ deletion }) => deletion.call === outcome.id);
        const claim: Claim = [
          /and (?:his|her|(\w+)’s) phone erased the tombstone\. Then an older list from (\w+) arrived late\. It still had that (\w+), so the \3 looked new/,
          (owner, sender, item) => {
            const { entry, sent, tag, deletion } = found as (typeof returns)[number];
            const phone = entry.node as string;
            expect([owner ?? NAMES[deletion.phone], sender, item]).toEqual([
              NAMES[phone],
              NAMES[getPeer(phone)],
              deletion.item,
            ]);
            expect(oracle.getPayload(phone, entry.id).removed).not.toContain(tag);
            expect(outcome.explain().entries).toContain(sent);
            const earlier = oracle.merges.filter(
              (merge) => merge.entry.node === phone && merge.entry.id < entry.id,
            );
            expect(earlier.some((merge) => merge.sent.id > sent.id)).toBe(true);
          },
        ];
        const edit = oracle.edits.find(({ call }) => call === outcome.id);
        expect(outcome.listTags().includes('deletion')).toBe(
          edit?.f === 'remove' && edit.saved !== undefined,
        );
        if (outcome.status !== 'wrong') continue;
        checkClaims(text, [claim, ...listClaims(recorded, oracle, outcome, true)], seen);
      }
      for (const [row, { outcomes }] of runs.entries())
        for (const { moment } of outcomes.keys()) {
          const stored = getPayloads(moment.view).flatMap(({ removed }) => removed);
          const reading = listWithTombstones.gauges.tombstones?.read(moment.facts as never, 0);
          expect(reading?.value).toBe(row === 2 ? 0 : stored.length);
        }
    }
    expect([...seen].filter((source) => /looked new|price of never/.test(source)).length).toBeGreaterThan(1);
  });

  it('piles tombstones up while the link is cut, and erases them once it has healed', () => {
    const scripts = [
      [8, STOP, 2],
      [CUT, 8, STOP, 2],
      [CUT, 8, STOP, HEAL, 4],
    ];
    const counts = scripts.map((script) => {
      const { view } = (play(script, [ERASE]).session.runs[0] as EndlessRun).getMoment();
      return getPayloads(view).flatMap(({ removed }) => removed).length;
    });
    expect(counts).toEqual([0, 4, 0]);
  });

  it('undoes no deletion while its lists stay in order', () => {
    const { delay, ...others } = shoppingList.sliders;
    const system = {
      ...shoppingList,
      sliders: { ...others, delay: { ...(delay as Slider), min: 500, max: 500 } },
    };
    for (const seed of listSeeds(24)) {
      const tags = playRandomly(system, [ERASE], seed)
        .runs.flatMap(listFinalOutcomes)
        .flatMap(({ listTags }) => listTags());
      expect(tags).not.toContain('returned');
    }
  });
});
