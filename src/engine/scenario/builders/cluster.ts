/** The topology of the Lab's clusters: a ring of servers, with the clients Alice and Bob beside it. */

export const CLUSTER_SIZES = [3, 5, 7] as const;
export type ClusterSize = (typeof CLUSTER_SIZES)[number];

/** Returns the nodes of a cluster and their ids. Servers are called S1, S2 and so on. */
export function createCluster(size: ClusterSize, serverRole: string, clientRole: string) {
  const servers = Array.from({ length: size }, (_, i) => ({ id: `S${i + 1}`, role: serverRole }));
  const clients = [
    { id: 'alice', role: clientRole, label: 'Alice' },
    { id: 'bob', role: clientRole, label: 'Bob' },
  ];
  return {
    nodes: [...servers, ...clients],
    servers: servers.map(({ id }) => id),
    clients: clients.map(({ id }) => id),
  };
}
