/**
 * Judges a run with a design's checks. The checks' sandbox is one more process in the effect cache, whose inputs
 * are the run's calls and outputs, one simulator event at a time. So the checks see every moment of a run, their
 * work is counted, and the page gets their results with the recorded rows.
 */

import { z } from '#/engine/scenario/schema/zod';
import { formatSuggestion, type Json } from '#/engine/sim';
import { CodeError } from '../code-error';
import { type CacheRow, type EffectCache, NO_ROW } from '../effect-cache';
import type { Finding, RunEvent, RunFacts } from '../exercise';
import type { Input } from '../sandbox/effects';
import type { StepResult } from '../sandbox/sandbox';
import { BLOCK_KEYS, type BlockChange, type BlockKey, getRecordKey, listCollections } from './blocks/blocks';
import { describeChange } from './blocks/describe-change';
import type { Declaration, DeclaredCheck } from './declaration';

/** The id of the checks' sandbox. No node can have it. */
export const CHECKS_ID = '@checks';
export const CHECKS_ENVIRONMENT = '[0,0,1]';
export const CHECKS_BOOT = JSON.stringify([
  'boot',
  { id: CHECKS_ID, peers: [], neighbours: [], disk: {}, incarnation: 0, outputs: [], hasTransactions: false },
] satisfies Input);

const line = z.nullable(z.int());
/** Whether each list that the check looked at has had entries so far. */
const reads = z.record(z.string(), z.boolean());
const checkOutcomes = z.array(
  z.discriminatedUnion('type', [
    z.object({ type: z.literal('held'), reads }),
    z.object({
      type: z.literal('failed'),
      reads,
      sentence: z.nullable(z.string()),
      evidence: z.array(z.int()),
    }),
    z.object({ type: z.literal('threw'), reads, message: z.string(), line }),
    z.object({ type: z.literal('not-boolean'), reads, kind: z.string() }),
    z.object({ type: z.literal('no-sentence'), reads, line }),
    z.object({
      type: z.literal('typo'),
      noun: z.enum(['run', 'outputs', 'call', 'entry', 'record', ...BLOCK_KEYS]),
      reads,
      key: z.string(),
      known: z.array(z.string()),
      line,
    }),
  ]),
);
type CheckOutcome = z.infer<typeof checkOutcomes>[number];

interface Observation extends RunEvent {
  readonly type: 'call' | 'answer' | 'output' | 'change';
  readonly name: string;
}

export type CheckedRun = Pick<RunFacts, 'getCalls' | 'getOutputs' | 'getEventIndex' | 'getName' | 'waiting'>;

interface CheckResult {
  /** For `always`, the first violation in the run. For `eventually`, the one at its end. */
  finding: Finding | null;
  /** The lists that the check looked at, such as `outputs.sent`, and whether they had ever had an entry by then. */
  readonly reads: Map<string, boolean>;
}

export const TAMPERED = 'The code has changed a built-in object that the checks need. Remove that change.';

/**
 * Returns what the handler of the checks' sandbox returned.
 * @throws {CodeError} If the sandbox reported an error, such as an endless loop.
 */
export function getReply({ effects }: StepResult, defaultLine: number | null): Json | undefined {
  const error = effects.find((effect) => effect[0] === 'error');
  if (error) throw new CodeError(error[1], error[2] ?? defaultLine);
  return effects.find((effect) => effect[0] === 'answer')?.[2];
}

const TYPO_SUBJECTS = {
  run: 'A check’s argument',
  outputs: '`outputs`',
  call: 'A call',
  entry: 'An output’s entry',
  record: 'A message or request',
  tables: '`tables`',
  queues: '`queues`',
  services: '`services`',
};

const TYPO_ADVICE: ReadonlyMap<string, string> = new Map([
  ['entry', ' What the node recorded is in `value`.'],
  ['record', ' What the node sent is in `body`.'],
]);

const RETURN_ADVICE: ReadonlyMap<string, string> = new Map([
  ['undefined', 'returned nothing. End it with `return true`, or return its condition.'],
  ['promise', 'is async, but a check can’t wait. Remove `async`, and return true or false.'],
  ['string', "returned a string. Return true or false, or call `fail('…')` to fail with your own sentence."],
  ['array', 'returned an array. Return true or false, for example with `every` or `some`.'],
]);

function toMistake(
  check: DeclaredCheck,
  outcome: Exclude<CheckOutcome, { type: 'held' | 'failed' }>,
): CodeError {
  const subject = `The check “${check.name}”`;
  const at = ('line' in outcome && outcome.line) || check.line;
  switch (outcome.type) {
    case 'threw':
      return new CodeError(
        `${subject} threw an error: ${outcome.message.replace(/\.$/, '')}. It must also work when a list is empty, and when a call hasn’t returned. To report a violation, return false or call \`fail('…')\`.`,
        at,
      );
    case 'not-boolean':
      return new CodeError(
        `${subject} ${RETURN_ADVICE.get(outcome.kind) ?? `returned a value of type ${outcome.kind}. Return true or false.`}`,
        at,
      );
    case 'no-sentence':
      return new CodeError("`fail` needs a sentence first, such as `fail('Two nodes hold the lock.')`.", at);
    case 'typo': {
      const { noun, key, known } = outcome;
      const advice = TYPO_ADVICE.get(noun) ?? '';
      return new CodeError(
        `${TYPO_SUBJECTS[noun]} has no \`${key.slice(0, 40)}\`.${formatSuggestion(key, known)}${advice}`,
        at,
      );
    }
  }
}

/** Returns what each event added to the calls, outputs and blocks, after an empty list for the start of the run. */
function listObservations({ outputs, blocks }: Declaration, run: CheckedRun): Observation[][] {
  const observations = [
    ...run
      .getCalls()
      .flatMap((call): Observation[] => [
        { ...call, type: 'call' },
        ...(call.answer ? [{ ...call.answer, type: 'answer' as const, name: call.name }] : []),
      ]),
    ...Object.keys(outputs).flatMap((name) =>
      run.getOutputs(name).map((entry): Observation => ({ ...entry, type: 'output', name })),
    ),
    ...listCollections(blocks).flatMap((name) =>
      run.getOutputs(name).map((entry): Observation => ({ ...entry, type: 'change', name })),
    ),
  ].sort((a, b) => a.order - b.order);
  const byEvent = new Map<number, Observation[]>();
  for (const observation of observations) {
    const index = run.getEventIndex(observation);
    if (!byEvent.has(index)) byEvent.set(index, []);
    byEvent.get(index)?.push(observation);
  }
  return [[], ...byEvent.values()];
}

function describe(run: CheckedRun, { type, name, node, value }: Observation): string {
  const text = JSON.stringify(value);
  const shown = text.length > 60 ? `${text.slice(0, 59)}…` : text;
  switch (type) {
    case 'call':
      return `'${name}' started on ${run.getName(node)}`;
    case 'answer':
      return `'${name}' returned${value === null ? '' : ` ${shown}`} on ${run.getName(node)}`;
    case 'output':
      return `${run.getName(node)} added ${shown} to \`${name}\``;
    case 'change': {
      const [key, collection] = name.split('.') as [BlockKey, string];
      const { id, record } = value as BlockChange;
      return `the ${run.getName(node).toLowerCase()} ${describeChange(key, getRecordKey(collection, id), record).past}`;
    }
  }
}

/** Newcomers forget that `calls` also has the calls that a crash ended. */
function describeCrashedCall(run: CheckedRun): string {
  const crashed = run.waiting.length === 0 && run.getCalls().find(({ answer }) => !answer);
  return crashed
    ? ` ${run.getName(crashed.node)} crashed during '${crashed.name}', so its \`returned\` is false.`
    : '';
}

const parsedRows = new WeakMap<CacheRow, readonly CheckOutcome[]>();

function getOutcomes(row: CacheRow, checks: readonly DeclaredCheck[]): readonly CheckOutcome[] {
  const known = parsedRows.get(row);
  if (known) return known;
  const firstLine = checks[0]?.line ?? null;
  const { data } = checkOutcomes.safeParse(getReply(row, firstLine));
  if (data?.length !== checks.length) throw new CodeError(TAMPERED);
  if (row.usesEnvironment)
    throw new CodeError(
      'A check can’t read a clock or use random numbers. Use the `time` of an entry, or the `start` and `end` of a call.',
      checks.length === 1 ? firstLine : null,
    );
  parsedRows.set(row, data);
  return data;
}

/**
 * Returns the result of each check, in the order of `declaration.checks`.
 * @throws {CodeError} If a check has a mistake, or the budget is used up.
 * @throws {SimulationError} If the cache has no sandboxes, and the run wasn't recorded.
 */
export function runChecks(
  declaration: Declaration,
  cache: EffectCache,
  run: CheckedRun,
): readonly CheckResult[] {
  const { checks } = declaration;
  const results = checks.map((): CheckResult => ({ finding: null, reads: new Map() }));
  if (checks.length === 0) return results;
  const batches = listObservations(declaration, run);
  let row = cache.getSharedRow(CHECKS_ID, NO_ROW, CHECKS_BOOT, CHECKS_ENVIRONMENT);
  for (const batch of batches) {
    const body = batch.map(({ type, name, node, value, atMs, order }) => [
      type,
      name,
      node,
      value,
      atMs,
      order,
    ]);
    const input: Input = ['call', 'observe', 'observe', body];
    row = cache.getSharedRow(CHECKS_ID, row, JSON.stringify(input), CHECKS_ENVIRONMENT);
    for (const [index, outcome] of getOutcomes(cache.rows[row] as CacheRow, checks).entries()) {
      const [check, result] = [checks[index] as DeclaredCheck, results[index] as CheckResult];
      for (const [list, hasEntries] of Object.entries(outcome.reads))
        result.reads.set(list, hasEntries || (result.reads.get(list) ?? false));
      const isJudged = check.kind === 'always' ? !result.finding : batch === batches.at(-1);
      if (outcome.type === 'held') continue;
      if (outcome.type === 'failed') {
        if (!isJudged) continue;
        const cause =
          check.kind === 'always'
            ? (batch.findLast(({ type }) => type === 'output') ?? batch.at(-1))
            : undefined;
        const sentence =
          outcome.sentence ??
          (cause
            ? `“${check.name}” became false when ${describe(run, cause)}.`
            : `“${check.name}” is still false.`);
        const evidence = batches.flat().filter(({ order }) => outcome.evidence.includes(order));
        result.finding = {
          sentence:
            check.kind === 'always' || outcome.sentence || !('calls' in outcome.reads)
              ? sentence
              : sentence + describeCrashedCall(run),
          evidence: evidence.length === 0 && cause ? [cause] : evidence,
        };
      } else if (outcome.type === 'threw' && (check.kind === 'eventually' || !isJudged)) {
        // The data that an `eventually` check expects may still come.
        const mistake = toMistake(check, outcome);
        if (isJudged) result.finding = { sentence: mistake.message, evidence: [], mistake };
      } else throw toMistake(check, outcome);
    }
  }
  return results;
}

const resultsByRun = new WeakMap<RunFacts, readonly CheckResult[]>();

/** Like `runChecks`, but runs them only once for the same facts. */
export function getCheckResults(
  declaration: Declaration,
  cache: EffectCache,
  run: RunFacts,
): readonly CheckResult[] {
  const results = resultsByRun.get(run) ?? runChecks(declaration, cache, run);
  resultsByRun.set(run, results);
  return results;
}
