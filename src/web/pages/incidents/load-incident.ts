import { parseTry } from '#/course/puzzles/live';
import type { LiveMove } from '#/course/puzzles/live-moves';
import type { LivePuzzle } from '#/course/schema/puzzle';
import type { ProtocolModule } from '#/engine/contracts';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { fallacies, type Incident, incidents } from '../../../../lessons/incidents';

export interface LoadedIncident {
  readonly incident: Incident;
  readonly puzzle: LivePuzzle;
  readonly module: ProtocolModule;
  /** The puzzle's recorded solution. */
  readonly moves: readonly LiveMove[];
}

/**
 * Loads an incident of `lessons/incidents.ts` with its run, which is cached offline with its fallacy's lesson.
 * @throws If the incident, its lesson or its puzzle is unknown, or the lesson's puzzles can't be fetched.
 */
export async function loadIncident(id: string): Promise<LoadedIncident> {
  const incident = incidents.find((other) => other.id === id);
  if (!incident) throw new Error(`There is no incident called ${id}.`);
  const { lesson } = fallacies[incident.fallacy];
  const loaded = await loadPuzzle({ lesson, id: incident.puzzle });
  if (loaded?.puzzle.kind !== 'live' || !loaded.module)
    throw new Error(`The incident ${id} needs a Live puzzle called ${incident.puzzle} in ${lesson}.`);
  const { puzzle, module, solution } = loaded;
  const moves = parseTry(puzzle, module, solution.moves);
  if (!moves) throw new Error(`The recorded solution of ${puzzle.id} is out of date.`);
  return { incident, puzzle, module, moves };
}
