/**
 * Checks commands and variants from outside against their scenario, before they run or are drawn. Share links, moves in
 * an address, saved runs, saved plays and hand-ins all come through here. The schemas have checked their shapes, and
 * the ranges that are the same in every scenario, such as those of times, seeds and probabilities.
 */

import type { ProtocolModule } from '#/engine/contracts';
import {
  type Command,
  type LinkRef,
  type LinkRules,
  type Micros,
  type OperationCall,
  SimulationError,
  validateClock,
  validateLinkRules,
} from '#/engine/sim';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { getActionCommands } from './action-commands';
import { assertKnown, assertKnownNames, assertValidParam } from './build-config';
import type { Scalar } from './knobs';
import { getParamRange } from './param-range';
import { MAX_MESSAGE_NUMBER, MAX_MICROS } from './schema/limits';
import type { Scenario, Variant } from './schema/scenario';

/** The most requests in a variant, and among a user's commands. Checking their consistency takes ever longer. */
export const MAX_CALLS = 100;
/** A longer text doesn't fit on a message or in a node. */
const MAX_TEXT_LENGTH = 40;

function assertNoError(error: string | null): void {
  if (error !== null) throw new SimulationError(error);
}

function assertInRange(subject: string, value: number, { min, max }: { min: number; max: number }): void {
  if (!Number.isInteger(value) || value < min || value > max)
    throw new SimulationError(`${subject} must be a whole number from ${min} to ${max}.`);
}

function assertParamInRange(scenario: Scenario, module: ProtocolModule, param: string, value: Scalar): void {
  assertValidParam(module, param, value);
  if (typeof value === 'number') assertInRange(param, value, getParamRange(scenario, module, param));
  // A text that is no choice names a node.
  if (typeof value === 'string' && !module.choices[param] && value !== module.protocol.params[param]) {
    const nodes = scenario.nodes.map(({ id }) => id);
    assertKnown('node', value, nodes);
  }
}

function assertLinked({ links }: Scenario, { from, to }: LinkRef): void {
  if (from === to || !links.some(({ between }) => between.includes(from) && between.includes(to)))
    throw new SimulationError(`No link goes from ${from} to ${to}.`);
}

/** True if the scenario itself passes a text to an operation. Any other operation may compute with its argument. */
function takesText({ workload = [], script = [], actions }: Scenario, f: string): boolean {
  const commands = [...script, ...actions.flatMap(getActionCommands)].map(({ command }) => command);
  const calls = [...workload, ...commands.filter((command) => command.verb === 'invoke')];
  return calls.some(({ op }) => op.f === f && typeof op.value === 'string');
}

/** An argument is nothing, a number, a text, or a list of these. A protocol may use a text as an object's key. */
function assertValidArgument(scenario: Scenario, { f, value = null }: OperationCall): void {
  const parts = [value].flat();
  if (f === 'cas' && parts.length !== 2) throw new SimulationError('cas takes an old and a new value.');
  for (const part of parts) {
    if (typeof part === 'number') assertInRange(`The argument of ${f}`, part, { min: 0, max: MAX_MICROS });
    else if (part !== null && !(isPlainText(part) && takesText(scenario, f)))
      throw new SimulationError(`${f} can’t take this argument.`);
  }
}

const isPlainText = (value: unknown): boolean =>
  typeof value === 'string' &&
  value.length <= MAX_TEXT_LENGTH &&
  escapeInvisible(value) === value &&
  !(value in Object.prototype);

/**
 * Checks all that doesn't depend on the moment. The simulator still rejects, say, the restart of a running node.
 * @throws {SimulationError} If the command names something that the scenario lacks, or a value is out of range.
 */
export function assertValidCommand(scenario: Scenario, module: ProtocolModule, command: Command): void {
  const { labels, protocol } = module;
  assertKnownNames([{ at: 0, command }], scenario, module);
  switch (command.verb) {
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'delay':
      assertLinked(scenario, command.message);
      assertKnown('message', command.message.kind, labels.messageKinds);
      assertInRange('A message’s number', command.message.nth, { min: 1, max: MAX_MESSAGE_NUMBER });
      break;
    case 'cut':
    case 'heal':
    case 'rule':
      for (const link of command.links) assertLinked(scenario, link);
      if (command.verb === 'rule') assertNoError(validateLinkRules(command.rules));
      break;
    case 'crash': {
      const { on = 'invoke' } = command;
      // What is neither a call nor a message must be a timer, or this throws.
      if (on !== 'invoke' && !labels.messageKinds.includes(on)) labels.getTimer(on);
      break;
    }
    case 'clock':
      assertNoError(validateClock(command));
      break;
    case 'set':
      assertParamInRange(scenario, module, command.param, command.value);
      break;
    case 'invoke':
      assertKnown('operation', command.op.f, labels.operationNames);
      if (!scenario.nodes.some(({ id, role }) => id === command.node && protocol.roles[role]?.onInvoke))
        throw new SimulationError(`${command.node} takes no requests.`);
      assertValidArgument(scenario, command.op);
      break;
    case 'disarm':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'slow':
    case 'repair':
      break;
    default:
      command satisfies never;
  }
}

/**
 * Checks a variant's parameters, link rules, script and calls. `buildConfig` checks its knobs.
 * @throws {SimulationError} As `assertValidCommand` does.
 */
export function assertValidVariant(scenario: Scenario, module: ProtocolModule, variant: Variant = {}): void {
  const { params = {}, rules = [], script = [], workload = [] } = variant;
  const commands = [
    ...Object.entries(params).map(([param, value]): Command => ({ verb: 'set', param, value })),
    ...rules.map((link): Command => ({ verb: 'rule', links: [link], rules: link.rules as LinkRules })),
    ...script.map(({ command }) => command),
    ...workload.map(({ node, op }) => ({ verb: 'invoke', node, op }) as Command),
  ];
  if (commands.filter(({ verb }) => verb === 'invoke').length > MAX_CALLS)
    throw new SimulationError(`A run can have at most ${MAX_CALLS} requests.`);
  for (const command of commands) assertValidCommand(scenario, module, command);
}

/** False for a time limit that leaves nothing to play or to draw. */
export const isValidTimeLimit = ({ tryStartUs = 0 }: Scenario, untilUs: Micros | undefined): boolean =>
  untilUs === undefined || untilUs > tryStartUs;

/** Like `assertValidCommand`, for a caller that leaves out what doesn't fit. */
export function isValidCommand(scenario: Scenario, module: ProtocolModule, command: Command): boolean {
  try {
    assertValidCommand(scenario, module, command);
    return true;
  } catch (error) {
    if (error instanceof SimulationError) return false;
    throw error;
  }
}
