/** Derives an ordinary exercise from a declaration, so that designs are tested and played like exercises. */

import type { Verb } from '#/engine/sim';
import { crash, schedule, stepClock } from '../author';
import type { EffectCache } from '../effect-cache';
import type { Exercise, FaultSchedule, PlannedCall, RunFacts } from '../exercise';
import { BLOCKS, listBlockKeys } from './blocks/blocks';
import { getCheckResults } from './check-runner';
import {
  type Declaration,
  type DeclaredCheck,
  FAULT_VERBS,
  type FaultName,
  LINEARIZABLE,
  LINEARIZABLE_OBJECTS,
} from './declaration';
import { DESIGN_TEXT } from './design-api';
import { createLinearizableProperty } from './linearizable';

const getCallTimeMs = (index: number): number => 100 + 300 * index;

const getLabel = (id: string): string => id.charAt(0).toUpperCase() + id.slice(1);

function getVerbs(faults: readonly FaultName[]): readonly Verb[] {
  // A random `rule` loses, duplicates and delays messages at once.
  const hasRules = (['drop', 'duplicate', 'delay'] as const).every((name) => faults.includes(name));
  return [...faults.flatMap((name) => FAULT_VERBS[name]), ...(hasRules ? (['rule'] as const) : [])];
}

/** Restarts a node between its first two calls, also with a clock that then repeats the time of the first. */
function getRestarts({ reliable, calls, faults }: Declaration, id: string): readonly FaultSchedule[] {
  const [firstMs, secondMs] = calls.flatMap(([node], i) => (node === id ? getCallTimeMs(i) : []));
  if (!firstMs || !secondMs || !faults.includes('crash') || reliable.includes(id)) return [];
  const name = `a restart of ${getLabel(id)}`;
  const restart = crash(id, secondMs - 20, secondMs - 10);
  const jump = stepClock(id, firstMs - secondMs, secondMs - 5);
  return [
    schedule(`${name} between two calls`, restart),
    ...(faults.includes('clock') ? [schedule(`${name} with its clock set back`, restart, jump)] : []),
  ];
}

/** @param getCache Returns the cache that runs the checks, or that has their recorded results. */
export function createDesignExercise(declaration: Declaration, getCache: () => EffectCache): Exercise {
  const { nodes, reliable, calls, outputs, checks, linearizable, initial } = declaration;
  const findBlock = (id: string) => listBlockKeys(declaration.blocks).find((key) => BLOCKS[key].id === id);
  const getProperties = <Fields>(kind: DeclaredCheck['kind'], getFields: (line: number) => Fields) =>
    Object.fromEntries(
      checks.flatMap((check, index) => {
        const findViolation = (run: RunFacts) =>
          getCheckResults(declaration, getCache(), run)[index]?.finding ?? null;
        return check.kind === kind
          ? [[check.name, { ...getFields(check.line), findViolation }] as const]
          : [];
      }),
    );
  return {
    ...DESIGN_TEXT,
    declaration,
    nodes: nodes.map((id) => {
      const block = findBlock(id);
      if (block) return { id, label: BLOCKS[block].label, icon: BLOCKS[block].icon, service: {}, block };
      const isReliable = reliable.includes(id);
      return { id, label: getLabel(id), icon: isReliable ? 'database' : 'server', isReliable };
    }),
    calls: calls.map((call, i): PlannedCall => [getCallTimeMs(i), ...call]),
    // Building blocks don't talk to each other.
    links: nodes.flatMap((a, i) => (findBlock(a) ? [] : nodes.slice(i + 1).map((b) => [a, b] as const))),
    extraCalls: [],
    handlers: [],
    outputs: Object.fromEntries(
      Object.entries(outputs).map(([name, writers]) => {
        const description = `Records a JSON value, which checks find in \`outputs.${name}\`.`;
        return [
          name,
          { nodes: writers, label: getLabel(name), writer: { method: 'add', shape: 'any', description } },
        ];
      }),
    ),
    hasTransactions: true,
    ...(linearizable && { history: { object: LINEARIZABLE_OBJECTS[linearizable].object, initial } }),
    faults: getVerbs(declaration.faults),
    schedules: nodes.flatMap((id) => getRestarts(declaration, id)),
    safety: {
      ...getProperties('always', (line) => ({
        description: `Your check on line ${line} holds at every moment.`,
      })),
      ...(linearizable && { [LINEARIZABLE]: createLinearizableProperty(linearizable, initial) }),
    },
    liveness: getProperties('eventually', (line) => ({
      description: `Your check on line ${line} holds in the end, once the faults are over.`,
      harm: 'lost' as const,
    })),
    hints: [],
    explanation: [],
  };
}
