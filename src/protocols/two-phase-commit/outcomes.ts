/** What each resource manager has come to, also one that is down, if it wrote it. */

import type { View } from '#/sim';
import type { ResourceState } from './resource';

export function outcomes(view: View): readonly string[] {
  return view.nodes.flatMap(({ role, state, durable }) => {
    if (role !== 'resource') return [];
    const its = state as unknown as ResourceState | null;
    return [its?.state ?? (typeof durable.state === 'string' ? durable.state : 'working')];
  });
}
