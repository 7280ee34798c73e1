/**
 * Whether what a lesson's page places is there to be placed: each component is in the vocabulary, and each name given to
 * one is the name of something in the data beside the page. Reading the page is for others.
 */

import { insteadOf } from '#/sim';
import type { LessonData } from '../schema/lesson';
import { type Finding, unless } from './verdict';

/** A component on a page, as its author wrote it. */
export interface Placed {
  readonly component: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly line: number;
}

/** The signs that every lesson's figure has; a scenario adds its kinds of message. */
const signNames = [
  'dropped',
  'held',
  'duplicate',
  'timer',
  'time-out',
  'written',
  'crashed',
  'paused',
  'leader',
  'candidate',
  'follower',
  'partition',
  'operation',
  'unknown',
  'stale',
] as const;
export type SignName = (typeof signNames)[number];

type Names = (data: LessonData) => readonly string[];

/** The components that a page may place, each with its attributes that name something, and what there is to name. */
const components = {
  Hook: {},
  Bet: {},
  Beats: {},
  Chip: { kind: ({ scenario }) => [...Object.keys(scenario.kinds), ...signNames] },
  Term: {},
  Claims: { only: ({ claims }) => claims.map(({ id }) => id) },
  Twin: { name: ({ twins }) => Object.keys(twins ?? {}) },
  World: { name: ({ figures }) => Object.keys(figures ?? {}) },
  Puzzle: {},
  Grid: { claim: ({ claims }) => claims.flatMap(({ kind, id }) => (kind === 'grid' ? [id] : [])) },
  Checklist: {},
  Bites: {},
  Model: {},
  Quiz: {},
  Sources: {},
} satisfies Readonly<Record<string, Readonly<Record<string, Names>>>>;
export type PageWord = keyof typeof components;

/** Without it, the component shows everything there is. */
const mayBeLeftOut = 'only';

export function provePage(placed: readonly Placed[], data: LessonData): Finding {
  const wrong = placed.flatMap((part) => problems(part, data).map((what) => `Line ${part.line}: ${what}`));
  return unless(wrong, `It places ${placed.length} parts, and every name on it is the name of something.`);
}

function problems({ component, attributes }: Placed, data: LessonData): readonly string[] {
  if (!Object.hasOwn(components, component)) {
    return [`there is no <${component}>.${insteadOf(component, Object.keys(components))}`];
  }
  const naming: Readonly<Record<string, Names>> = components[component as PageWord];
  return Object.entries(naming).flatMap(([attribute, names]) => {
    const given = attributes[attribute];
    if (given === undefined) {
      return attribute === mayBeLeftOut ? [] : [`<${component}> has no ${attribute}="…".`];
    }
    const known = names(data);
    return given
      .split(',')
      .map((name) => name.trim())
      .filter((name) => !known.includes(name))
      .map((name) => `<${component} ${attribute}="${name}"> names nothing.${insteadOf(name, known)}`);
  });
}
