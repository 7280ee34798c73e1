/** What a learner declares with `design({ … })`, as plain data. */

import type { ObjectName } from '#/engine/checkers';
import type { Json, Verb } from '#/engine/sim';
import type { CodeOutline } from '../sandbox/code-sites';
import type { Blocks } from './blocks/blocks';

/** The simulator's commands for each fault that a design can declare. */
export const FAULT_VERBS = {
  crash: ['crash', 'restart'],
  partition: ['cut', 'heal'],
  drop: ['drop'],
  delay: ['delay'],
  duplicate: ['duplicate'],
  pause: ['pause', 'resume'],
  clock: ['clock'],
} as const satisfies Record<string, readonly Verb[]>;

export type FaultName = keyof typeof FAULT_VERBS;

/** The checker's object for each value of `linearizable`, and the calls whose results it judges. */
export const LINEARIZABLE_OBJECTS = {
  register: { object: 'cas-register', readers: ['read', 'cas'], usage: "['a', 'write', 7], ['b', 'read']" },
  kv: {
    object: 'kv',
    readers: ['get'],
    usage: "['a', 'put', { key: 'x', value: 7 }], ['b', 'get', { key: 'x' }]",
  },
  counter: { object: 'counter', readers: ['read'], usage: "['a', 'add', 1], ['b', 'read']" },
  queue: { object: 'queue', readers: ['dequeue', 'length'], usage: "['a', 'enqueue', 7], ['b', 'dequeue']" },
} as const satisfies Record<string, { object: ObjectName; readers: readonly string[]; usage: string }>;

export type LinearizableName = keyof typeof LINEARIZABLE_OBJECTS;

export const LINEARIZABLE = 'Linearizable';

export interface DeclaredCheck {
  readonly kind: 'always' | 'eventually';
  readonly name: string;
  readonly line: number;
}

export interface DeclaredFields {
  /** The learner's nodes, and then one per building block. */
  readonly nodes: readonly string[];
  /** The nodes that never crash, which include the blocks. */
  readonly reliable: readonly string[];
  readonly calls: readonly (readonly [node: string, name: string, body: Json])[];
  readonly faults: readonly FaultName[];
  /** The nodes that record each output. */
  readonly outputs: Readonly<Record<string, readonly string[]>>;
  readonly blocks: Blocks;
  /** Those of `always`, and then those of `eventually`. The functions stay in the sandbox. */
  readonly checks: readonly DeclaredCheck[];
  readonly linearizable: LinearizableName | null;
  /** The first value of the linearizable object. */
  readonly initial: Json;
}

export interface Declaration extends DeclaredFields {
  /** Derived from the nodes' code. */
  readonly code: CodeOutline;
}
