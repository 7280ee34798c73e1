/** The jobs of “Your system”. */

import type { Fault } from '#/course/system/fault';
import { createReplay, type FaultReplay } from '#/course/system/replay';
import type { System } from '#/course/system/system';
import { computeHealthy, computeRow, computeTable, type FaultRow } from '#/course/system/table';
import type { JobContext } from './jobs';

/** Reports each row of a system's table as soon as it is known. */
export function reportRows(system: System, { report }: JobContext<FaultRow>): void {
  for (const row of computeTable(system)) report(row);
}

export interface PlayedFault {
  readonly row: FaultRow;
  readonly replay: FaultReplay | null;
}

/** Prepares one fault for playback. Computes its row, unless the table already has it. */
export function playFault(input: {
  system: System;
  fault: Fault | null;
  row: FaultRow | undefined;
}): PlayedFault {
  const { system, fault } = input;
  const compute = () => {
    const healthy = computeHealthy(system);
    return fault ? computeRow(system, fault, healthy.baseline) : healthy.row;
  };
  const row = input.row ?? compute();
  return { row, replay: createReplay(system, row) };
}
