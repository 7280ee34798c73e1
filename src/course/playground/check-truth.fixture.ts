/** Checks that a playground teaches nothing false. Each check returns its problems, as sentences for the author. */

import { cross, least, range } from 'd3-array';
import { getLabels } from '#/engine/presentation/labels';
import { listFinalOutcomes, playRandomly, recordSession } from '#/engine/running/random-play.fixture';
import type { RunningSystem, Slider } from '#/engine/running/running-system';
import { getLinkId, type Script } from '#/engine/running/session';
import { traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, EntryOf, Json, Params } from '#/engine/sim';
import { isQuickRun, sample } from '#/engine/sim/testing/sample.fixture';
import { GAPS_BETWEEN_STARTS, PATIENCE_GAPS, solveStep } from './judge-task';
import {
  FULL_SAMPLE,
  listCurveScripts,
  listStops,
  measurePoint,
  measureRun,
  readLongRuns,
  SETTLING_GAPS,
} from './long-run';
import {
  listChanges,
  listTasks,
  type Meter,
  narrowPlayground,
  type Playground,
  type Row,
  type Step,
} from './playground';
import { readMeter } from './read-meter';

type WithoutLabel<T> = T extends unknown ? Omit<T, 'label'> : never;

/** Something that a step says, as a measurement. */
export interface Claim {
  /** Words of the step's conclusion, facts or right option. */
  readonly quote: string;
  /** By default, the step's solution. */
  readonly script?: Script;
  readonly row: string;
  readonly meter: WithoutLabel<Meter>;
  /** The lowest and highest reading of any run. */
  readonly is: readonly [number, number];
  /** Counts all since the script's last change, instead of per 100 requests once the run has settled. */
  readonly isTotal?: boolean;
  /** A row that has the same reading, or a lower one, in every run. */
  readonly equals?: string;
  readonly beats?: string;
  /** Takes the blamed mechanism away. The reading must then leave its range. */
  readonly without?: { readonly row: string } | { readonly params: Params } | { readonly script: Script };
  /** The words of the conclusion that admit that other constants can reverse the comparison. */
  readonly condition?: string;
}

export interface LessonClaims {
  /** The rows that no fault can harm or ruin. */
  readonly safeRows: readonly string[];
  /** By a step's id. */
  readonly steps: Readonly<Record<string, readonly Claim[]>>;
}

const SEEDS = range(1, 21);
/** A quick run takes some of them for the long measurements. */
const SAMPLED_SEEDS = isQuickRun ? sample(SEEDS, 7) : SEEDS;
const RUN_GAPS = 200;
const TOTAL_GAPS = 20;
const LONG_FACTOR = 10;
/** A point of a curve may differ from a longer run by this many points, or by this share of its value. */
const CURVE_TOLERANCE = { points: 6, share: 0.12 };
const RUINED: Meter = { type: 'ruined', label: 'ruined' };

const getRow = ({ rows }: Playground, id: string): Row => {
  const row = rows.find((other) => other.id === id);
  if (!row) throw new Error(`There is no row called ${id}.`);
  return row;
};

const getSolution = (step: Step): Script =>
  listTasks(step).flatMap(({ solution }, index) => (index > 0 ? [PATIENCE_GAPS, ...solution] : solution));

interface Experiment {
  readonly row: Row;
  readonly script: Script;
}

/** Without their owners, the other rows' sliders would set this row. */
function keepRow(playground: Playground, row: Row): Playground {
  const { system, rows } = playground;
  const foreign = rows.flatMap(({ id, ownSliders = [] }) => (id === row.id ? [] : ownSliders));
  const sliders = Object.entries(system.sliders).map(([id, slider]) => [
    id,
    foreign.includes(id) ? { ...slider, getCommands: () => [] } : slider,
  ]);
  return { ...playground, system: { ...system, sliders: Object.fromEntries(sliders) }, rows: [row] };
}

/** Each seed also starts at another moment, because many systems have no chance in them. */
function read(playground: Playground, claim: Claim, { row, script }: Experiment, seed: number, factor = 1) {
  const meter = { ...claim.meter, label: claim.quote } as Meter;
  const [settling, gaps] = claim.isTotal ? [0, TOTAL_GAPS] : [SETTLING_GAPS, RUN_GAPS];
  const runs = measureRun(
    { ...keepRow(playground, row), meters: [meter] },
    [seed * GAPS_BETWEEN_STARTS, ...script, settling],
    factor * gaps,
    seed,
  );
  return readLongRuns(playground.system, meter, runs, claim.isTotal).value ?? Number.NaN;
}

/** Returns the claim's own experiment, and the one that it is compared with. */
function getExperiments(playground: Playground, step: Step, claim: Claim): [Experiment, Experiment | null] {
  const own = { row: getRow(playground, claim.row), script: claim.script ?? getSolution(step) };
  const rival = claim.beats ?? claim.equals;
  const without = rival === undefined ? claim.without : { row: rival };
  if (!without) return [own, null];
  if ('row' in without) return [own, { ...own, row: getRow(playground, without.row) }];
  if ('script' in without) return [own, { ...own, script: without.script }];
  return [own, { ...own, row: { ...own.row, params: { ...own.row.params, ...without.params } } }];
}

/** Lists ways to halve and double each time of the system, and each slider that the script leaves alone. */
function listVariations({ system }: Playground, script: Script) {
  const setSliders = listChanges(script).flatMap((change) => (change.type === 'set' ? change.slider : []));
  const times = Object.entries(system.scenario.params ?? {}).filter(
    ([name, us]) => name.endsWith('Us') && us,
  );
  const sliders = Object.entries(system.sliders).filter(
    ([id, { defaultValue }]) => defaultValue !== 0 && !setSliders.includes(id),
  );
  return [
    ...cross(times, [0.5, 2], ([name, us], factor) => ({
      name: `${name} × ${factor}`,
      vary: (one: Experiment): Experiment => ({
        ...one,
        row: { ...one.row, params: { ...one.row.params, [name]: Number(us) * factor } },
      }),
    })),
    ...cross(sliders, [0.5, 2], ([id, slider], factor) => {
      const value = least(listStops(slider), (stop) =>
        Math.abs(stop - slider.defaultValue * factor),
      ) as number;
      return {
        name: `${id} at ${value}`,
        vary: (one: Experiment): Experiment => ({
          ...one,
          script: [{ type: 'set', slider: id, value }, ...one.script],
        }),
      };
    }),
  ];
}

/** A claim holds on 20 seeds and in a run ten times as long, and its effect goes with its mechanism. */
export function checkClaim(playground: Playground, step: Step, claim: Claim): string[] {
  const [own, other] = getExperiments(playground, step, claim);
  const [min, max] = claim.is;
  const isWithin = (value: number) => min <= value && value <= max;
  const problems: string[] = [];
  for (const [seed, factor] of [
    ...SAMPLED_SEEDS.map((one) => [one, 1] as const),
    [1, LONG_FACTOR] as const,
  ]) {
    const value = read(playground, claim, own, seed, factor);
    const where = factor > 1 ? 'in the long run' : `with seed ${seed}`;
    if (!isWithin(value)) problems.push(`it is ${value} ${where}`);
    if (!other) continue;
    const otherValue = read(playground, claim, other, seed, factor);
    if (claim.equals ? otherValue !== value : claim.beats && otherValue >= value)
      problems.push(`it is ${value} ${where}, and ${otherValue} in “${other.row.id}”`);
    if (claim.without && isWithin(otherValue))
      problems.push(`it is still ${otherValue} without its cause, ${where}`);
  }
  if (other && claim.condition === undefined) {
    const compare = (vary: (one: Experiment) => Experiment) =>
      Math.sign(read(playground, claim, vary(own), 1) - read(playground, claim, vary(other), 1));
    const usual = compare((one) => one);
    for (const { name, vary } of listVariations(playground, own.script))
      if (compare(vary) * usual < 0) problems.push(`it is reversed with ${name}, so name its condition`);
  }
  return problems.map((problem) => `“${claim.quote}”: ${problem}.`);
}

/** The right option and every number have a claim, and every “because”, “but” and “price” has one with `without`. */
export function checkWords({ conclusion, guess }: Step, claims: readonly Claim[]): string[] {
  const answer = guess?.options[guess.answer];
  const texts = [conclusion, guess?.facts, answer];
  const isCovered = (index: number, candidates: readonly Claim[]) =>
    candidates.some(({ quote }) => {
      const start = conclusion.indexOf(quote);
      return start >= 0 && start <= index && index < start + quote.length;
    });
  const listUncovered = (pattern: RegExp, candidates: readonly Claim[]) =>
    [...conclusion.matchAll(pattern)].flatMap(({ 0: word, index }) =>
      isCovered(index, candidates) ? [] : word,
    );
  return [
    ...claims
      .flatMap(({ quote, condition }) => [quote, condition ?? ''])
      .filter((words) => !texts.some((text) => text?.includes(words)))
      .map((words) => `The step doesn’t say “${words}”.`),
    ...(answer && !claims.some(({ quote }) => quote === answer) ? [`No claim tests “${answer}”.`] : []),
    // A number in quotation marks is part of a design's name.
    ...listUncovered(/\d+(?![^“]*”)/g, claims).map((number) => `No claim tests the number ${number}.`),
    ...listUncovered(
      /\b(?:because|but|price)\b/gi,
      claims.filter(({ without }) => without),
    ).map((word) => `No claim with \`without\` tests “${word}”.`),
  ];
}

/** The solution works on 20 seeds. Harm is the first number. */
export function checkNumbers(whole: Playground, step: Step): string[] {
  const playground = narrowPlayground(whole, step);
  const sessions = SEEDS.map((seed) => solveStep(playground, step, seed, seed));
  const [first] = playground.meters as [Meter];
  const hidesHarm = sessions.some(
    (session) =>
      session?.runs.some(({ wrongCount }) => wrongCount > 0) &&
      !readMeter(first, session).some(({ tone }) => tone === 'failed'),
  );
  const problems = {
    'Its solution fails with some seeds.': sessions.includes(null),
    [`“${first.label}” comes before the harm.`]: hidesHarm,
  };
  return Object.entries(problems).flatMap(([text, isFound]) => (isFound ? text : []));
}

/** At some stops, a curve agrees with one run that is ten times as long, or else it shows the share of ruined runs. */
export function checkCurve(whole: Playground, step: Step, size = FULL_SAMPLE): string[] {
  if (!step.curve) return [];
  const { slider, labels } = step.curve;
  const playground = narrowPlayground(whole, step);
  const { rows, meters } = playground;
  const stops = listStops(whole.system.sliders[slider] as Slider);
  const tried = [1, 2, 4, 6].map((sixths) => stops[Math.round((sixths * (stops.length - 1)) / 6)] as number);
  const showsRuin = meters.some(({ type }) => type === 'ruined');
  const withRuin = { ...playground, meters: [...meters, RUINED] };
  return cross(listCurveScripts(step), tried).flatMap(([script, at]) => {
    const point = measurePoint(withRuin, script, slider, at, size);
    const long = measurePoint(withRuin, script, slider, at, {
      ...size,
      runCount: 1,
      gaps: LONG_FACTOR * size.gaps,
    });
    return rows.flatMap(({ id }, row) => {
      const [values = [], longValues = []] = [point, long].map(({ readings }) =>
        readings[row]?.map(({ value }) => value ?? 0),
      );
      const isRuined = [values, longValues].some((list) => Number(list.at(-1)) > 0);
      if (isRuined && showsRuin) return [];
      const differing = meters.flatMap(({ label }, index) => {
        const [value = 0, longValue = 0] = [values[index], longValues[index]];
        const tolerance = Math.max(CURVE_TOLERANCE.points, CURVE_TOLERANCE.share * value);
        return Math.abs(value - longValue) > tolerance
          ? `At ${at}, “${id}” has ${value} ${label}, but ${longValue} in a longer run.`
          : [];
      });
      // A second curve shows what lasts.
      return isRuined && !labels
        ? [...differing, `At ${at}, “${id}” stays broken, and no meter says so.`]
        : differing;
    });
  });
}

/** Words with which a card admits a mechanism. */
const MECHANISMS = { resends: /repeat|resend|retr[yi]|again/i, forwards: /forward|pass(?:es)? (?:it )?on/i };

const listStrings = (value: Json): string[] =>
  typeof value === 'object'
    ? Object.values(value ?? {}).flatMap(listStrings)
    : [value].filter((leaf) => typeof leaf === 'string');

function listMechanisms(system: RunningSystem, trace: readonly Entry[]): (keyof typeof MECHANISMS)[] {
  const labels = getLabels(system.scenario, system.module);
  const isClient = (node: string) => system.clientGroups.some(({ nodes }) => nodes.includes(node));
  const messages = traceMessages(trace);
  const firsts = new Map(trace.toReversed().map((entry) => [entry.event, entry]));
  const findSetEvent = ({ node, name, event }: EntryOf<'timer fired' | 'timer cancelled'>) =>
    trace.findLast(
      (entry) =>
        entry.type === 'timer set' && entry.node === node && entry.name === name && entry.event < event,
    )?.event;
  const sends = new Set<string>();
  const dropped = new Set<string>();
  const found = new Set<keyof typeof MECHANISMS>();
  for (const { sent, end } of messages) {
    const trigger = firsts.get(sent.event);
    const key = `${sent.from} ${sent.to} ${sent.kind}`;
    sends.add(`${sent.event} ${key}`);
    // A timer that only delays a first message wasn't set together with an earlier one.
    if (trigger?.type === 'timer fired' && dropped.has(key) && sends.has(`${findSetEvent(trigger)} ${key}`))
      found.add('resends');
    if (end?.type === 'dropped') dropped.add(key);
    if (trigger?.type !== 'delivered' || sent.to === trigger.from) continue;
    if (isClient(trigger.from) || isClient(sent.to) || labels.getMessage(trigger.kind).isReply) continue;
    // One server's message goes on to a third, perhaps with more in it.
    const [received, passed] = [listStrings(trigger.body), listStrings(sent.body)];
    if (received.length > 0 && received.every((text) => passed.includes(text))) found.add('forwards');
  }
  return [...found];
}

/** A design that resends or forwards messages, while a rival doesn't, says so on its card. */
export function checkRivals({ system, rows }: Playground): string[] {
  const { session, runs, waitGaps } = recordSession(system, rows);
  for (const link of system.cuttable.map(getLinkId))
    for (const type of ['cut', 'heal'] as const) {
      session.apply({ type, link });
      waitGaps(12);
    }
  const mechanisms = runs.map(({ trace }) => listMechanisms(system, trace));
  return rows.flatMap(({ id, rule }, row) =>
    (mechanisms[row] ?? [])
      .filter((name) => mechanisms.some((others) => !others.includes(name)) && !MECHANISMS[name].test(rule))
      .map((name) => `“${id}” ${name} messages, unlike a rival, and its rule doesn’t say so.`),
  );
}

/** Some step harms or ruins each unsafe design, and neither the steps nor random faults do that to a safe one. */
export function checkSafety(playground: Playground, safeRows: readonly string[]): string[] {
  const { system, rows, steps } = playground;
  const results = steps.map(({ solution }) =>
    measureRun({ ...playground, meters: [RUINED] }, solution, 2 * TOTAL_GAPS, 1),
  );
  const plays = SEEDS.map((seed) => playRandomly(system, rows, seed));
  return rows.flatMap(({ id }, row) => {
    const fails = results.some((runs) => runs[row]?.isRuined || runs[row]?.harm.length);
    if (!safeRows.includes(id)) return fails ? [] : `No step makes the unsafe “${id}” fail.`;
    const outcomes = plays.flatMap(({ runs }) => runs.slice(row, row + 1).flatMap(listFinalOutcomes));
    return fails || outcomes.some(({ status }) => status === 'wrong') ? `The safe “${id}” fails.` : [];
  });
}
