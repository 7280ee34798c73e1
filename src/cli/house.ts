/** What the commands work on: what was found on the disk, read, and the protocols, loaded by name. */

import { type Catalogue, type Found, readCatalogue, scenarioNamed } from '#/course/catalogue/read';
import type { LessonData } from '#/course/schema/lesson';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, type Variant, variant } from '#/scenario/schema/scenario';
import { insteadOf } from '#/sim';
import { BadInput } from './answer';

export interface House {
  readonly found: Found;
  readonly catalogue: Catalogue<LessonData>;
  /** What was left out of the catalogue, and why. */
  readonly wrong: readonly string[];
}

export const houseOf = (found: Found): House => ({ found, ...readCatalogue(found) });

/** Throws a sentence that names what there is. */
export async function scenarioOf(
  { catalogue }: House,
  name: string | undefined,
): Promise<{ readonly scenario: Scenario; readonly module: ProtocolModule }> {
  const all = Object.keys(catalogue.scenarios).sort().join(', ') || 'none';
  if (name === undefined) throw new BadInput(`Which scenario? There are: ${all}.`);
  const scenario = scenarioNamed(catalogue, name);
  if (!scenario)
    throw new BadInput(
      `There is no scenario called ${name}.${insteadOf(name, Object.keys(catalogue.scenarios).sort())}`,
    );
  return { scenario, module: await protocolOf(scenario.protocol) };
}

/**
 * A world that a lesson speaks of, by its name in the lesson's `scenario.ts`, and the name of the lesson's scenario. The rest
 * of the lesson need not be there yet.
 */
export function worldOf(
  { found }: House,
  slug: string | undefined,
  name: string,
): { readonly scenario: string | undefined; readonly world: Variant } {
  const lesson = found.lessons.find((each) => each.slug === slug);
  if (!lesson) {
    const all = found.lessons.map((each) => each.slug);
    throw new BadInput(
      slug === undefined
        ? `Which lesson?${insteadOf('', all)}`
        : `There is no lesson called ${slug}.${insteadOf(slug, all)}`,
    );
  }
  const { worlds = {} } = lesson;
  const read = Object.hasOwn(worlds, name) ? variant.safeParse(worlds[name]) : null;
  const { scenario } = (lesson.data ?? {}) as { scenario?: { name?: string } };
  if (read?.success) return { scenario: scenario?.name, world: read.data };
  const all = Object.keys(worlds).filter((each) => variant.safeParse(worlds[each]).success);
  throw new BadInput(`Lesson ${slug} has no world called ${name}.${insteadOf(name, all)}`);
}

export async function protocolOf(name: string): Promise<ProtocolModule> {
  try {
    return await loadProtocol(name);
  } catch (error) {
    throw new BadInput(error instanceof Error ? error.message : String(error));
  }
}
