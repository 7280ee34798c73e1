/** Typed selectors over a `View`, for specs, scenes and invariants. */

import type { Message, NodeView, View } from '#/engine/sim';

export const getRoleNodes = (view: View, role: string): readonly NodeView[] =>
  view.nodes.filter((node) => node.role === role);

/** Returns a node's in-memory state as the given type (unchecked), or null if the node is down or absent. */
export const getNodeState = <State>(node: NodeView | undefined) => (node?.state ?? null) as State | null;

/** Returns a node's durable values as the given type (unchecked), or an empty object if the node is absent. */
export const getNodeDisk = <Disk>(node: NodeView | undefined) => (node?.durable ?? {}) as Partial<Disk>;

/** Narrows a message of a view or trace to a protocol's message union. */
export const asMessage = <Messages>(message: { readonly kind: string; readonly body: unknown }) =>
  message as Message<Messages>;

/** Returns the current parameters of a run as the given type (unchecked). */
export const getRunParams = <P>(view: View) => view.params as P;

/** Returns the in-memory states of a role's running nodes. */
export const getRoleStates = <T>(view: View, role: string): readonly T[] =>
  getRoleNodes(view, role).flatMap(({ state }) => (state === null ? [] : [state as T]));
