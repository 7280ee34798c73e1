/**
 * Checks commands and variants from outside against their scenario, before they run or are drawn. Share links, moves in
 * an address, saved runs, saved plays and hand-ins all come through here. The schemas have checked their shapes, and
 * the ranges that are the same in every scenario, such as those of times, seeds and probabilities.
 */

import type { ProtocolModule } from '#/engine/contracts';
import {
  type Command,
  type Json,
  type LinkRef,
  type LinkRules,
  type Micros,
  SimulationError,
  validateClock,
  validateLinkRules,
} from '#/engine/sim';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { assertKnown, assertKnownNames, assertValidParam } from './build-config';
import type { Scalar } from './knobs';
import { getParamRange } from './param-range';
import type { Scenario, Variant } from './schema/scenario';
import { MAX_MESSAGE_NUMBER, MAX_MICROS } from './schema/zod';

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

/** Protocols use an argument as an amount, a duration, a label, or a key of a plain object. */
function assertValidOperand(value: Json): void {
  if (typeof value === 'number') assertInRange('A number in a request', value, { min: 0, max: MAX_MICROS });
  else if (typeof value === 'string') {
    if (value.length > MAX_TEXT_LENGTH || escapeInvisible(value) !== value)
      throw new SimulationError(
        `A text in a request must have at most ${MAX_TEXT_LENGTH} visible characters.`,
      );
    if (value in Object.prototype) throw new SimulationError(`A request can’t contain the text “${value}”.`);
  } else if (typeof value === 'object' && value !== null)
    for (const part of Object.entries(value).flat()) assertValidOperand(part);
}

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
      assertValidOperand(command.op.value ?? null);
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
