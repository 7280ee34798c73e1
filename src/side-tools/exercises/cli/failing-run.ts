/** The schedule and the console of an exercise's failing run, for `lab exercise test`. */

import { formatTable } from '#/cli/command';
import { CodeError } from '../model/code-error';
import { debugRun } from '../model/debugger/debug-run';
import type { Comparison, DebugStep } from '../model/debugger/debug-trace';
import { formatStepTime } from '../model/debugger/format-step-time';
import type { Exercise } from '../model/exercise';
import type { ExerciseRun } from '../model/exercise-run';
import { loadProgram } from '../model/program';
import type { SandboxHost } from '../model/sandbox/sandbox';
import type { ExerciseOutput } from './exercise-output';
import { withDeadline } from './run-watched';

type FailingRun = Pick<
  Extract<ExerciseOutput, { results: unknown }>['results'][number],
  'steps' | 'console' | 'tables' | 'explanation' | 'isAbridged'
>;

/** Of the schedule, and of the console. */
const MAX_LINES = 60;
const MAX_LINES_AFTER_VIOLATION = 10;

const isInSchedule = ({ type, isScheduled }: DebugStep) =>
  isScheduled || type === 'answer' || type === 'output' || type === 'violation';

/** What a long schedule leaves out, first to last. Faults matter most. */
const OPTIONAL_STEPS: readonly DebugStep['type'][] = ['output', 'answer', 'call'];

const CONFLICT_MARK = '(!)';

const toTextTables = ({ columns, tables }: Comparison): string[][][] =>
  tables.map(({ keyLabel, rows }) => [
    [keyLabel, ...columns],
    ...rows.map(({ key, cells }) => [
      String(key),
      ...cells.map(
        (cell) =>
          cell
            .map(({ text, note, isConflict }) =>
              `${isConflict ? `${CONFLICT_MARK} ` : ''}${text} ${note}`.trim(),
            )
            .join(', then ') || '-',
      ),
    ]),
  ]);

/** Returns nothing if the code breaks its sandbox. The verdict stands without the details. */
export async function describeFailingRun(
  host: SandboxHost,
  exercise: Exercise,
  source: string,
  run: ExerciseRun,
): Promise<FailingRun> {
  try {
    const program = await loadProgram(withDeadline(host), exercise, source);
    const { steps, isTruncated, comparison } = await debugRun(program, run);
    const end = steps.findIndex(({ type }) => type === 'violation') + 1 || steps.length;
    let isAbridged = isTruncated || (comparison?.tables ?? []).some(({ omittedRows }) => omittedRows > 0);
    function select(isWanted: (step: DebugStep) => boolean) {
      const after = steps.slice(end).filter(isWanted).slice(0, MAX_LINES_AFTER_VIOLATION);
      const selected = [...steps.slice(0, end).filter(isWanted), ...after].slice(-MAX_LINES);
      isAbridged ||= selected.length < steps.filter(isWanted).length;
      return selected;
    }
    // A comparison already shows the outputs.
    let wanted = steps.filter((step) => isInSchedule(step) && !(comparison && step.type === 'output'));
    for (const optional of OPTIONAL_STEPS) {
      if (wanted.length <= MAX_LINES) break;
      wanted = wanted.filter(({ type }) => type !== optional);
      isAbridged = true;
    }
    const wantedSet = new Set(wanted);
    const schedule = select((step) => wantedSet.has(step));
    const logs = select(({ type }) => type === 'log');
    return {
      steps: schedule.map(({ at, type, text }) => ({ atMs: at / 1000, type, text })),
      console: logs.map(({ at, node, lines: [line], logged = '' }) => ({
        atMs: at / 1000,
        node: exercise.nodes.find(({ id }) => id === node)?.label ?? '',
        ...(line !== undefined && { line }),
        text: logged,
      })),
      ...(comparison && { tables: toTextTables(comparison) }),
      ...(comparison?.explanation && { explanation: comparison.explanation }),
      isAbridged,
    };
  } catch (error) {
    if (error instanceof CodeError) return {};
    throw error;
  }
}

/** The texts come from the learner, so the lines must be printed with `printEarly`, which escapes them. */
export function formatFailingRun({
  steps = [],
  console: logs = [],
  tables = [],
  explanation,
  isAbridged,
}: FailingRun): string[] {
  const width = Math.max(...[...steps, ...logs].map(({ atMs }) => formatStepTime(1000 * atMs).length));
  const formatLine = (atMs: number, text: string) =>
    `  ${formatStepTime(1000 * atMs).padStart(width)}  ${text}`;
  const formatSection = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? [heading, ...lines] : [];
  return [
    ...formatSection(
      'The run:',
      steps.map(({ atMs, type, text }) =>
        formatLine(atMs, type === 'violation' ? `Violation: ${text}` : text),
      ),
    ),
    ...formatSection(
      `The servers, side by side. ${CONFLICT_MARK} marks a conflict with an earlier entry of its row:`,
      tables.flatMap(formatTable).map((line) => `    ${line}`),
    ),
    ...(explanation ? [`Why: ${explanation}`] : []),
    ...formatSection(
      'The console:',
      logs.map(({ atMs, node, line, text }) =>
        formatLine(atMs, `${node}${line ? `, line ${line}` : ''}: ${text}`),
      ),
    ),
    ...(isAbridged ? ['The run is long, so some lines are left out.'] : []),
  ];
}
