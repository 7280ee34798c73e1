/** Grades an attempt at a challenge: whether it follows the rules, and which conditions its run meets. */

import type { ProtocolModule } from '#/engine/contracts';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { evaluateCheck } from '#/engine/scenario/evaluate-check';
import type { FinishedRun } from '#/engine/scenario/finished-run';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import { getResult } from '#/engine/scenario/result';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Command, canonicalJson } from '#/engine/sim';
import { groupDigits } from '#/engine/text';
import type { Challenge, ChallengeFault, Condition } from '../schema/challenge';

/** What a learner has done, starting from the challenge's `start`. */
export interface Attempt {
  /** Knob values by id. Knobs that are left out keep their value from the start. */
  readonly knobs: NonNullable<Variant['knobs']>;
  readonly commands: readonly Command[];
}

/** Returns the fault that a command injects or repairs, or null if no challenge allows the command. */
function getFault(command: Command): ChallengeFault | null {
  if (command.verb === 'crash') return command.disk === 'kept' ? 'crash' : null;
  if (command.verb === 'rule') {
    const rules = Object.keys(command.rules).join();
    return rules === 'delayUs' ? 'delay' : rules === 'loss' ? 'drop' : null;
  }
  return FAULTS_BY_VERB[command.verb] ?? null;
}

const FAULTS_BY_VERB: Partial<Record<Command['verb'], ChallengeFault>> = {
  restart: 'crash',
  cut: 'partition',
  heal: 'partition',
  delay: 'delay',
  drop: 'drop',
  duplicate: 'duplicate',
};

const isRepair = (command: Command): boolean =>
  command.verb === 'restart' ||
  command.verb === 'heal' ||
  (command.verb === 'rule' && Object.values(command.rules).every((value) => value === 0));

/** Returns a sentence for the learner about each rule that the attempt breaks. */
export function findBrokenRules(
  { allowed, start }: Pick<Challenge, 'allowed' | 'start'>,
  scenario: Scenario,
  { knobs, commands }: Attempt,
): readonly string[] {
  const messages = scenario.knobs
    .filter(({ id }) => Object.hasOwn(knobs, id) && !allowed.knobs?.includes(id))
    .filter((knob) => knobs[knob.id] !== getInitialKnobValue(knob, start?.knobs))
    .map(({ label }) => `“${label}” must stay as it was.`);

  const buttonCommands = scenario.actions
    .filter(({ id }) => allowed.actions?.includes(id))
    .flatMap(getActionCommands)
    .map(({ command }) => canonicalJson(command));
  const faults = commands.filter((command) => !buttonCommands.includes(canonicalJson(command)));
  const isAllowed = (command: Command) => allowed.faults?.some((fault) => fault === getFault(command));
  const faultCount = faults.filter((command) => !isRepair(command)).length;
  if (faults.some((command) => command.verb === 'crash' && command.disk === 'lost'))
    messages.push('Every disk must survive.');
  else if (!faults.every(isAllowed)) messages.push('You used a fault or a repair that isn’t allowed here.');
  else if (faultCount > (allowed.maxFaults ?? faultCount))
    messages.push(`You used ${faultCount} faults. The limit is ${allowed.maxFaults}.`);
  return messages;
}

/** Returns the attempt that leads from the challenge's start to a variant, or null if no attempt does. */
export function toAttempt(start: Variant, variant: Variant, scenario: Scenario): Attempt | null {
  const getFixedFields = ({ knobs, script, ...others }: Variant) => canonicalJson(others);
  const [startItems, items] = [start.script ?? [], variant.script ?? []];
  if (getFixedFields(start) !== getFixedFields(variant)) return null;
  if (canonicalJson(startItems) !== canonicalJson(items.slice(0, startItems.length))) return null;
  return {
    knobs: Object.fromEntries(
      scenario.knobs.map((knob) => [knob.id, getInitialKnobValue(knob, variant.knobs)]),
    ),
    commands: items.slice(startItems.length).map(({ command }) => command),
  };
}

export interface ConditionGrade {
  readonly isMet: boolean;
  /** What the run showed, such as "Sam saw the pizza 17 s late." Null if the label says it all. */
  readonly detail: string | null;
}

/** Formats "10.67", or "2,100" without decimals from 100 on. */
const formatMeasurement = (value: number): string =>
  value < 100 ? String(Number(value.toFixed(2))) : groupDigits(value.toFixed(0));

/** Returns one grade per condition, in order. */
export function gradeConditions(
  conditions: readonly Condition[],
  run: FinishedRun,
  scenario: Scenario,
  module: ProtocolModule,
): readonly ConditionGrade[] {
  const outcomes = conditions.map((condition) => ({
    ...condition,
    ...evaluateCheck(condition.check, run, scenario, module),
  }));
  // The result has one sentence for the whole run, which may be the reason why another condition fails.
  const isResultAmbiguous = outcomes.some(({ check, holds }) => !holds && !('status' in check));
  return outcomes.map(({ check, measured, holds, value, violation }) => {
    if ('status' in check)
      return { isMet: holds, detail: isResultAmbiguous ? null : getResult(scenario, module, run).text };
    if (measured === undefined || value === undefined) return { isMet: holds, detail: violation ?? null };
    const detail = measured.replace('{n}', formatMeasurement(value)).replace('{s}', value === 1 ? '' : 's');
    return { isMet: holds, detail };
  });
}
