/** Loads the component of each kind of picture on demand. */

import type { ComponentType } from 'react';
import type { picture } from '#/course/author/pictures';
import type { ComputedPicture } from '#/course/pictures/computed-picture';
import type { Computed } from '#/course/pictures/definition';

type Builders = typeof picture;
type AnyPicture = { [Name in keyof Builders]: Computed<Builders[Name]> }[keyof Builders];

const loaders: { readonly [P in AnyPicture as P['kind']]: () => Promise<ComponentType<{ picture: P }>> } = {
  'call-tree': async () => (await import('./call-tree/CallTree')).CallTree,
  causality: async () => (await import('./causality/Causality')).Causality,
  history: async () => (await import('./history/History')).History,
  curve: async () => (await import('./curve/Curve')).Curve,
  'crash-point': async () => (await import('./crash-point/CrashPoint')).CrashPoint,
  interleaving: async () => (await import('./interleaving/Interleaving')).Interleaving,
  logs: async () => (await import('./logs/Logs')).Logs,
  grid: async () => (await import('./grid/Grid')).Grid,
  quorums: async () => (await import('./quorums/Quorums')).Quorums,
  timeline: async () => (await import('./timeline/TimelineFigure')).TimelineFigure,
  'two-worlds': async () => (await import('./two-worlds/TwoWorlds')).TwoWorlds,
};

export type KindComponent = ComponentType<{ picture: ComputedPicture }>;

export const loadKind = (kind: string): Promise<KindComponent> =>
  loaders[kind as keyof typeof loaders]() as Promise<KindComponent>;
