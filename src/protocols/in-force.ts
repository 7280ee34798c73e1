/**
 * For protocols whose mistakes are parameters, so that a lesson can make several at once: a parameter as it is in force. What the
 * mistake that a search asks for says of it comes first.
 */

import type { Context, Params } from '#/sim';
import type { Mutant } from './module';

export const inForce =
  (mutants: Readonly<Record<string, Mutant>>) =>
  ({ params }: Pick<Context, 'params'>, name: string): Params[string] | undefined =>
    mutants[String(params.mutant)]?.params?.[name] ?? params[name];
