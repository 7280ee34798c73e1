/** Finds a scenario's display, and ties what is drawn in red to the run's result. */

import type { Display, DisplayRun, ProtocolModule, Subject } from '#/engine/contracts';
import type { Harmed } from '#/engine/contracts/display';
import { createSubjectMatcher, type Result } from '#/engine/results/result';
import { assertKnown } from '#/engine/scenario/build-config';
import type { Scenario } from '#/engine/scenario/schema/scenario';

/** Creates `DisplayRun.mark`. The result is computed on first use. */
export function createMarker(getResult: () => Pick<Result, 'harmed'>): DisplayRun['mark'] {
  let isHarmed: ((subject: Subject) => boolean) | undefined;
  return (subjects = [], otherwise) => {
    isHarmed ??= createSubjectMatcher(getResult().harmed);
    return [subjects].flat().some(isHarmed) ? ('wrong' as Harmed) : otherwise;
  };
}

/**
 * Returns the display that is named like the scenario's spec, else the first.
 * @throws {SimulationError} If the protocol has no display.
 */
export function getDisplay({ spec }: Scenario, { displays }: ProtocolModule): Display {
  const names = Object.keys(displays);
  const name = names.find((key) => key === spec) ?? names[0] ?? '';
  assertKnown('display', name, names);
  return displays[name] as Display;
}
