/** Finds checks that could fail for no reason. */

import type { FuzzCase } from '#/engine/search/trial';
import { CodeError } from '../code-error';
import { judgeTrial } from '../judge-trial';
import type { Program } from '../program';
import { listCollections } from './blocks/blocks';
import { type CheckedRun, runChecks } from './check-runner';
import type { Declaration } from './declaration';

const EMPTY_RUN: CheckedRun = {
  getCalls: () => [],
  getOutputs: () => [],
  getEventIndex: () => 0,
  getName: (id) => id,
  waiting: [],
};

/** Runs a trial, and also returns its calls and outputs. */
function observeTrial(program: Program, trial: FuzzCase) {
  let run = EMPTY_RUN;
  const findViolation = (facts: CheckedRun) => {
    run = facts;
    return null;
  };
  const safety = { '': { description: '', findViolation }, ...program.exercise.safety };
  const outcome = judgeTrial({ ...program, exercise: { ...program.exercise, safety } }, trial);
  return { ...outcome, run };
}

/**
 * Rejects checks that fail when nothing happens: each of their failures would shrink to that run.
 * @throws {CodeError}
 */
export function validateChecks(program: Program, declaration: Declaration): void {
  const { checks, calls, outputs } = declaration;
  const results = runChecks(declaration, program.cache, EMPTY_RUN);
  for (const [index, { kind, name, line }] of checks.entries()) {
    const finding = results[index]?.finding;
    if (finding && kind === 'always')
      throw new CodeError(
        `“${name}” is false before anything has happened, but \`always\` means at every moment. Let it accept empty lists, or move it to \`eventually\`.`,
        line,
      );
    if (finding && calls.length > 0) {
      const { violation, isSafetyViolation, run } = observeTrial(program, {
        seed: null,
        calls: [],
        faults: [],
      });
      // Nodes that record outputs of their own accord may really fail without calls.
      const isSilent = [...Object.keys(outputs), ...listCollections(declaration.blocks)].every(
        (output) => run.getOutputs(output).length === 0,
      );
      if (violation && !isSafetyViolation && isSilent)
        throw new CodeError(
          `“${name}” never holds in a run without calls, but the lab also tries runs with only some of the calls, or none. Say what must follow from the calls that were made, such as \`calls.every((call) => …)\`.`,
          line,
        );
    }
  }
}
