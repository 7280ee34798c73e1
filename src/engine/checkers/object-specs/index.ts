/** The sequential specifications of the supported object types. */

import type { ObjectName } from '../names';
import { counter } from './counter';
import { kv } from './kv';
import { multiRegister } from './multi-register';
import { mutex } from './mutex';
import { queue, stack } from './queue-and-stack';
import { casRegister, register } from './register';
import type { SequentialObject } from './sequential-object';
import { set } from './set';

export { jsonEquals } from './json-equals';
export {
  createRelevanceFilter,
  findHistoryError,
  hasResult,
  type SequentialObject,
  type State,
} from './sequential-object';

const objectsByName: Readonly<Record<ObjectName, SequentialObject>> = {
  register,
  'cas-register': casRegister,
  kv,
  'multi-register': multiRegister,
  queue,
  stack,
  mutex,
  set,
  counter,
};

export const getSequentialObject = (name: ObjectName): SequentialObject => objectsByName[name];
