/** The saved states from which a recording replays when it seeks. Their number and total size are bounded. */

import type { Simulation } from '../runtime/simulation';
import { type SimulationState, sizeOfState } from '../runtime/state';

interface Checkpoint {
  readonly index: number;
  readonly state: SimulationState;
  /** The approximate number of values that this state does not share with other states. */
  readonly size: number;
}

const INITIAL_SPACING = 250;
/** If either limit is exceeded, every second checkpoint is dropped, at the cost of longer replays. */
const MAX_CHECKPOINTS = 200;
const MAX_CHECKPOINT_VALUES = 4_000_000;
/** Large states are checkpointed less often, so that copying stays a small share of the run time. */
const EVENTS_PER_VALUE = 0.25;

export class Checkpoints {
  private list: Checkpoint[] = [];
  /** The minimum number of events between checkpoints. */
  private spacing = INITIAL_SPACING;
  /** The earliest position of the next checkpoint. */
  private nextIndex = 0;

  /** Saves the simulation's state if a checkpoint is due, as it always is before the first event. */
  saveIfDue(simulation: Simulation): void {
    const { index } = simulation;
    if (index % this.spacing !== 0 || index < this.nextIndex) return;
    const state = simulation.checkpoint();
    const size = sizeOfState(state);
    this.list.push({ index, state, size });
    this.nextIndex = index + Math.floor(size * EVENTS_PER_VALUE);
    while (this.list.length > 2 && this.exceedsLimits()) {
      this.spacing *= 2;
      this.list = this.list.filter((checkpoint) => checkpoint.index % this.spacing === 0);
    }
  }

  /** Returns the last checkpoint at or before a position. */
  find(index: number): Checkpoint {
    return this.list.findLast((checkpoint) => checkpoint.index <= index) as Checkpoint;
  }

  private exceedsLimits(): boolean {
    const totalSize = this.list.reduce((sum, { size }) => sum + size, 0);
    return this.list.length > MAX_CHECKPOINTS || totalSize > MAX_CHECKPOINT_VALUES;
  }
}
