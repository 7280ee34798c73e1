/** Judges the swept tries of a Live puzzle or a sandbox, and groups them by what the learner reads. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Case, LivePuzzle, OutcomeCase } from '../schema/puzzle';
import type { LiveSystem } from '../schema/sandbox';
import type { CasePlays } from './audit-break';
import { validateCoverage } from './case-coverage';
import type { Judge } from './judge';
import { listAuditedTries, listSandboxTries, type Sweep, type SweptTries } from './list-tries';
import { getLiveResult, judgeTry, type LiveResult } from './live';
import { getLiveMoveId } from './live-moves';
import { getSandboxResult, type LoadedSandbox } from './sandbox';
import type { LoadedPuzzle } from './solution';

/** For each sentence, in the golden file. */
const MAX_LISTED_TRIES = 3;
/** The headline and three lines on a phone. */
const MAX_RESULT_LENGTH = 140;

/** Joins the tries that give one sentence, in `CasePlays`. */
export const TRY_SEPARATOR = ' | ';

export interface LiveAudit {
  /** What to change. */
  readonly problems: readonly string[];
  readonly tries: number;
  readonly wins: number;
  /** How many tries get no reason. */
  readonly unexplained: number;
  /** The first tries that give each sentence, whatever its numbers. */
  readonly plays: CasePlays;
}

interface AuditSubject {
  readonly system: LiveSystem;
  readonly module: ProtocolModule;
  readonly tries: SweptTries;
  readonly reasons: readonly Case[];
  readonly outcomes: readonly OutcomeCase[];
  getResult(judge: Judge): LiveResult;
  /** Returns what to change, if anything. */
  validate(result: LiveResult): string | false;
}

function audit(subject: AuditSubject, sweep: Sweep): LiveAudit {
  const { system, module, tries, reasons, outcomes } = subject;
  const problems = new Map<string, string>();
  const groups = new Map<string, string[]>();
  const shown = new Set<unknown>();
  let [wins, unexplained] = [0, 0];
  for (const moves of tries.all) {
    const name = moves.map(getLiveMoveId).join(', ');
    const judge = judgeTry(system, module, moves);
    const result = subject.getResult(judge);
    const { isWon, outcome, reason, source } = result;
    shown.add(source).add(judge.findCase(outcomes));
    const sentence = `${outcome.text} ${reason}`;
    const wording = `${isWon ? 'win' : 'miss'}: ${sentence.replace(/(?<![$\d])\d+([,.]\d+)*/g, '#')}`;
    groups.set(wording, [...(groups.get(wording) ?? []), name]);
    if (isWon) wins++;
    if (!reason) unexplained++;
    const found = [
      subject.validate(result),
      !reason && tries.basic.has(moves) && `Add a reason for “${outcome.text}”.`,
      sentence.length > MAX_RESULT_LENGTH && `Shorten “${wording}” to ${MAX_RESULT_LENGTH} characters.`,
      outcome.status === 'ok' &&
        judge.getResult().status === 'violated' &&
        `The outcome “${outcome.text}” has the status ok, although a safety property is violated.`,
    ];
    for (const problem of found)
      if (problem && !problems.has(problem)) problems.set(problem, `${problem} For example: ${name}.`);
  }
  return {
    problems: [
      ...problems.values(),
      ...(wins === tries.all.length ? ['Every fault wins. Choose a goal that needs the idea.'] : []),
      // `unreached` is about the sample, which is what the golden file pins.
      ...(sweep === 'sample' ? validateCoverage([...reasons, ...outcomes], shown) : []),
    ],
    tries: tries.all.length,
    wins,
    unexplained,
    plays: Object.fromEntries(
      [...groups].map(([wording, names]) => [wording, names.slice(0, MAX_LISTED_TRIES).join(TRY_SEPARATOR)]),
    ),
  };
}

export const auditLive = ({ puzzle, module }: LoadedPuzzle<LivePuzzle>, sweep: Sweep = 'sample'): LiveAudit =>
  audit(
    {
      system: puzzle,
      module,
      tries: listAuditedTries(puzzle, module, sweep),
      reasons: [...puzzle.explanations, ...puzzle.misses],
      outcomes: puzzle.outcomes ?? [],
      getResult: (judge) => getLiveResult(puzzle, judge),
      validate: ({ isWon, source }) => isWon && !source && 'Add a case to explanations: none fits some wins.',
    },
    sweep,
  );

export const auditSandbox = ({ sandbox, module }: LoadedSandbox, sweep: Sweep = 'sample'): LiveAudit =>
  audit(
    {
      system: sandbox,
      module,
      tries: listSandboxTries(sandbox, module, sweep),
      reasons: sandbox.reasons,
      outcomes: sandbox.outcomes,
      getResult: (judge) => getSandboxResult(sandbox, judge),
      validate({ isWon, outcome, source }) {
        if (!outcome.when?.length) return 'Add an outcome: none fits some runs.';
        return isWon && !source && 'Add a reason: none fits some runs that reach a goal.';
      },
    },
    sweep,
  );
