/** Evaluates a puzzle's conditions and texts on a run. */

import type { ProtocolModule } from '#/engine/contracts';
import { evaluateCheck, isInRange } from '#/engine/results/evaluate-check';
import { type Judgement, judgeRun } from '#/engine/results/judge-run';
import { getResult, type Result } from '#/engine/results/result';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { assertKnown } from '#/engine/scenario/build-config';
import type { Check } from '#/engine/scenario/schema/check';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import {
  canonicalJson,
  type EntryOf,
  type Json,
  type Micros,
  type NodeView,
  SimulationError,
} from '#/engine/sim';
import { extractFaultPeriods } from '#/engine/sim/trace/fault-periods';
import { containsValue, findMatch, type Pattern } from '#/engine/sim/trace/pattern';
import type { Case, Condition, MessageFilter } from '../schema/puzzle';
import { formatGap } from './fault-spans';
import { type LiveMove, matchesMove } from './live-moves';

export function matchesFilter(
  filter: MessageFilter,
  { kind, from, to }: { readonly kind: string; readonly from: string; readonly to: string },
): boolean {
  if (typeof filter === 'string') return filter === kind;
  return filter.kind === kind && (filter.from ?? from) === from && (filter.to ?? to) === to;
}

/** An object may have more fields than are expected, but a list may not have more items. */
function matchesPartly(actual: unknown, expected: Json): boolean {
  if (expected === null || typeof expected !== 'object') return (actual ?? null) === expected;
  if (actual === null || typeof actual !== 'object') return false;
  if (Array.isArray(expected) && (actual as unknown[]).length !== expected.length) return false;
  return Object.entries(expected).every(([key, value]) =>
    matchesPartly((actual as Record<string, unknown>)[key], value),
  );
}

/** Lists the conditions inside any `not` and `any`. */
export const flattenConditions = (conditions: readonly Condition[]): readonly Condition[] =>
  conditions.flatMap((condition) => {
    if ('not' in condition) return flattenConditions(condition.not);
    return 'any' in condition ? flattenConditions(condition.any) : condition;
  });

/** How a run differs from its system's own. */
interface TryContext {
  readonly moves: readonly LiveMove[];
  /** How much longer it goes on. */
  readonly extensionUs: Micros;
}

/** Judges one moment of a run. It asks the spec at most once. Its methods throw a `SimulationError` for an unknown name. */
export class Judge {
  private cachedJudgement: Judgement | undefined;

  constructor(
    readonly scenario: Scenario,
    readonly module: ProtocolModule,
    readonly run: FinishedRun,
    private readonly hasEnded: boolean,
    readonly context: TryContext = { moves: [], extensionUs: 0 },
  ) {}

  meets(conditions: readonly Condition[]): boolean {
    return conditions.every((condition) => this.evaluate(condition));
  }

  findCase<Item extends Case>(cases: readonly Item[]): Item | undefined {
    return cases.find(({ when }) => this.meets(when));
  }

  /** Returns the text of the first case that fits, or null. */
  findText(cases: readonly Case[]): string | null {
    const found = this.findCase(cases);
    return found ? this.format(found.text, found.when) : null;
  }

  /**
   * Replaces `{name}` by that fact of the spec, `{measure}` by the first load measure in `conditions`, and `{gap}` by the
   * time between the events of their first `run.inOrder`.
   */
  format(text: string, conditions: readonly Condition[]): string {
    return text.replace(/\{([^}]+)\}/g, (_, name: string) => {
      const check = flattenConditions(conditions).find((condition) => 'measure' in condition);
      if (name === 'measure' && check) return this.evaluateCheck(check).actual;
      const order = conditions.find((condition) => 'earlier' in condition);
      if (name === 'gap' && order)
        return formatGap(this.getTime(order.later as Pattern) - this.getTime(order.earlier as Pattern));
      const fact = this.getFact(name);
      if (typeof fact === 'object') throw new SimulationError(`{${name}} is no number or text in “${text}”.`);
      return String(fact);
    });
  }

  /** Returns the number that a check compares with its bounds, or null if the run has none. */
  getValue(check: Check): number | null {
    const value = 'number' in check ? this.getFact(check.number) : this.evaluateCheck(check).value;
    return typeof value === 'number' ? value : null;
  }

  /** Returns the spec's own verdict on what the stage shows. */
  getResult(): Result {
    return getResult(this.scenario, this.module, this.run, this.hasEnded);
  }

  private get judgement(): Judgement {
    this.cachedJudgement ??= judgeRun(this.scenario, this.module, this.run, this.hasEnded);
    return this.cachedJudgement;
  }

  /** In an extended run, a measure of the last seconds moves to the new end, and one of the whole run grows. */
  evaluateCheck(check: Check) {
    const { run, scenario, module } = this;
    const { extensionUs } = this.context;
    if (!('measure' in check) || check.to + extensionUs < scenario.stop.atUs)
      return evaluateCheck(check, run, scenario, module);
    const from = check.from === 0 ? 0 : check.from + extensionUs;
    return evaluateCheck({ ...check, from, to: check.to + extensionUs }, run, scenario, module);
  }

  private getFact(name: string): Json {
    return this.judgement.getFacts([name])[name] ?? null;
  }

  private getTime(pattern: Pattern): Micros {
    const entry = findMatch(pattern, this.run.trace);
    if (!entry) throw new SimulationError(`No event matches ${JSON.stringify(pattern)}.`);
    return entry.at;
  }

  private isDisturbed(filter: MessageFilter): boolean {
    const { trace } = this.run;
    const delays = extractFaultPeriods(trace).filter(({ kind }) => kind === 'delay');
    const isDelayed = (sent: EntryOf<'sent'>) =>
      delays.some(
        ({ nodes, from, to }) =>
          nodes[0] === sent.from && nodes[1] === sent.to && from <= sent.at && sent.at < (to ?? Infinity),
      );
    return trace.some(
      (entry) =>
        (entry.type === 'dropped' ||
          entry.type === 'delayed' ||
          (entry.type === 'sent' && isDelayed(entry))) &&
        matchesFilter(filter, entry),
    );
  }

  private getNode(id: string): NodeView {
    const { nodes } = this.run.view;
    const ids: readonly string[] = nodes.map((node) => node.id);
    assertKnown('node', id, ids);
    return nodes[ids.indexOf(id)] as NodeView;
  }

  private evaluate(condition: Condition): boolean {
    if ('not' in condition) return !this.meets(condition.not);
    if ('any' in condition) return condition.any.some((other) => this.evaluate(other));
    if ('matches' in condition) return matchesPartly(this.getNode(condition.node), condition.matches);
    if ('contains' in condition)
      return containsValue(
        this.getNode(condition.node).durable[condition.key],
        canonicalJson(condition.contains),
      );
    if ('waiting' in condition)
      return this.run.view.messages.some((message) => matchesFilter(condition.waiting, message));
    if ('disturbed' in condition) return this.isDisturbed(condition.disturbed);
    if ('move' in condition) return this.context.moves.some((move) => matchesMove(condition.move, move));
    if ('params' in condition) return matchesPartly(this.run.view.params, condition.params);
    // `evaluateCheck` would measure the run anew for each of these, and as if it had ended.
    if ('facts' in condition)
      return matchesPartly(this.judgement.getFacts(Object.keys(condition.facts)), condition.facts);
    if ('property' in condition)
      return (this.judgement.findViolation(condition.property) === null) === condition.holds;
    if ('number' in condition) {
      const value = this.getFact(condition.number);
      if (value === null) return false;
      if (typeof value === 'number') return isInRange(condition, value);
      throw new SimulationError(
        `The fact "${condition.number}" is no number. Use run.hasFacts, or a number that \`lab protocol ${this.scenario.protocol}\` lists.`,
      );
    }
    return this.evaluateCheck(condition).holds;
  }
}
