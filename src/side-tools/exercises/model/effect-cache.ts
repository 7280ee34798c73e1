/**
 * A cache of what a program does, as a tree of inputs. The simulator copies node state, which closures don't
 * allow, so a node's state is only the number of a row here. The page plays runs from these rows, and never
 * runs a learner's code itself.
 */

import { SimulationError } from '#/engine/sim';
import type { Sandbox, StepResult } from './sandbox/sandbox';
import type { WorkBudget } from './work-budget';

export interface CacheRow extends StepResult {
  /** The previous row of the same process, or `NO_ROW` for its `boot` input. */
  readonly parent: number;
  readonly input: string;
  readonly environment: string;
  /** The cost of the step, in the units of `WORK`. */
  readonly work: number;
}

export const NO_ROW = -1;

const getKey = (parent: number, input: string, environment = '') => `${parent} ${input} ${environment}`;

export class EffectCache {
  readonly rows: CacheRow[] = [];
  /** The approximate memory use, in characters. */
  size = 0;
  private readonly rowsByKey = new Map<string, number>();
  /** The last row that each node's sandbox has executed. */
  private readonly positions = new Map<string, number>();

  /** @param sandboxes By node id. Without them, only recorded rows can be played. */
  constructor(
    private readonly sandboxes?: ReadonlyMap<string, Pick<Sandbox, 'reset' | 'step' | 'lastWork'>>,
    private readonly budget?: WorkBudget,
  ) {}

  /**
   * Returns the row for an input that follows `parent`, and runs the program if there is none yet.
   * @throws {SimulationError} If the row is missing and there are no sandboxes.
   * @throws {CodeError} If a sandbox fails, or the budget is used up.
   */
  getRow(node: string, parent: number, input: string, environment: string): number {
    const row = this.find(parent, input, environment) ?? this.run(node, parent, input, environment);
    this.budget?.spend((this.rows[row] as CacheRow).work);
    return row;
  }

  private run(node: string, parent: number, input: string, environment: string): number {
    const sandbox = this.sandboxes?.get(node);
    if (!sandbox) throw new SimulationError('Your code has not been run with these faults.');

    const missedRows: CacheRow[] = [];
    let ancestor = parent;
    while (ancestor !== NO_ROW && ancestor !== this.positions.get(node)) {
      const row = this.rows[ancestor] as CacheRow;
      missedRows.push(row);
      ancestor = row.parent;
    }
    if (ancestor === NO_ROW) sandbox.reset();
    // If a step throws, the sandbox is at no known row.
    this.positions.delete(node);
    for (const row of missedRows.reverse()) sandbox.step(row.environment, row.input);
    const result = sandbox.step(environment, input);
    // Whole units, so that a sum doesn't depend on its order.
    const added = this.add({ parent, input, environment, ...result, work: Math.round(sandbox.lastWork) });
    this.positions.set(node, added);
    return added;
  }

  /** Adds the rows of another cache of the same program. */
  merge(rows: readonly CacheRow[]): void {
    const numbers: number[] = [];
    for (const row of rows) {
      const parent = numbers[row.parent] ?? NO_ROW;
      numbers.push(this.find(parent, row.input, row.environment) ?? this.add({ ...row, parent }));
    }
  }

  /** Frees all rows. No simulation may be in progress. */
  clear(): void {
    this.rows.length = 0;
    this.size = 0;
    this.rowsByKey.clear();
    this.positions.clear();
  }

  private find(parent: number, input: string, environment: string): number | undefined {
    return (
      this.rowsByKey.get(getKey(parent, input)) ?? this.rowsByKey.get(getKey(parent, input, environment))
    );
  }

  private add(row: CacheRow): number {
    const key = getKey(row.parent, row.input, row.usesEnvironment ? row.environment : '');
    this.rowsByKey.set(key, this.rows.length);
    this.size += key.length + row.size;
    return this.rows.push(row) - 1;
  }
}
