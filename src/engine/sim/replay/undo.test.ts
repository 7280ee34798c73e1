/** Any command can be undone by forking a branch without it. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Intervention, selectCommand, selectTime } from '../testing/interventions';
import { ring, ringConfig } from '../testing/ring-protocol';
import { getCaseCount } from '../testing/sample.fixture';
import { Recording } from './recording';

// Property tests are slow on a busy machine.
const intervention = fc.record({ events: fc.nat(30), verb: fc.nat(999), detail: fc.nat(1 << 30) });

type Undo = (recording: Recording, id: number, index: number) => ReturnType<Recording['undoLastCommand']>;

/** After an undo, the run must equal one in which the command was never applied. */
function undoProperty(undo: Undo) {
  return fc.property(
    fc.integer(),
    fc.array(intervention, { minLength: 1, maxLength: 8 }),
    fc.nat(40),
    (seed, interventionList, rewindEvents) => {
      const recording = new Recording(ringConfig(seed), ring);
      let id = 0;
      let at = 0;
      const appliedCommands: { branch: number; index: number }[] = [];
      for (const current of interventionList as Intervention[]) {
        recording.advance(id, undefined, current.events);
        const position = Math.max(
          0,
          recording.frontier(id) - (appliedCommands.length % 2 === 0 ? 0 : rewindEvents),
        );
        const next =
          position < recording.frontier(id) ? recording.timeAt(id, position + 1) : recording.nextAt(id);
        const command = selectCommand(recording.viewAt(id, position), ring, current);
        const result = recording.applyCommand(
          id,
          position,
          selectTime(recording.timeAt(id, position), next, current),
          command,
        );
        if (result.rejection !== null) continue;
        appliedCommands.push({ branch: id, index: position });
        id = result.branch;
        at = result.index;
      }
      const last = appliedCommands.at(-1);
      if (!last) return;
      const undone = undo(recording, id, at);
      expect(undone?.index).toBe(last.index);
      const branch = undone?.branch as number;
      expect(recording.viewAt(branch, last.index)).toEqual(recording.viewAt(last.branch, last.index));

      // Compare the continuations, unless the branch has later steps of its own.
      recording.advance(branch, undefined, 60);
      const { steps, trace } = recording.branch(branch);
      const earlierSteps = steps.filter((step) => step.index < last.index);
      if (earlierSteps.length < steps.length) return;
      const reference = new Recording(ringConfig(seed), ring, { steps: earlierSteps });
      reference.advance(0, undefined, recording.frontier(branch) - reference.frontier(0));
      expect(trace).toEqual(reference.branch(0).trace);
    },
  );
}

it('any command can be undone by a branch without it', () => {
  fc.assert(
    undoProperty((recording, id, index) => recording.undoLastCommand(id, index)),
    { numRuns: getCaseCount(300) },
  );
});

it('the undo test fails if the command is kept', () => {
  const brokenUndo: Undo = (recording, id, index) => {
    const result = recording.undoLastCommand(id, index);
    return result && { branch: id, index: result.index + 1 };
  };
  expect(fc.check(undoProperty(brokenUndo), { numRuns: 50 }).failed).toBe(true);
});

it('returns null if there is no command to undo', () => {
  const recording = new Recording(ringConfig(1), ring);
  recording.advance(0, undefined, 20);
  expect(recording.undoLastCommand(0, 20)).toBeNull();
});
