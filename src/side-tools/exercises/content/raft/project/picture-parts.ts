/** What the guides' pictures share. They run Faultline's Raft, mostly on three servers like the project. */

import { bothWays, constantLatency, ms, type Variant } from '#/course/author';
import type { LogRow } from '#/course/author/pictures';
import type { View } from '#/engine/sim';

export const SERVERS = ['S1', 'S2', 'S3'];
export const aroundS1 = bothWays('S1', 'S2', 'S3');

/** For the scenario `raft-three`: each message takes 10 ms, and S1 leads term 1 from 177 ms. */
export const steadyLinks = [...aroundS1, ...bothWays('S2', 'S3'), ...bothWays('alice', ...SERVERS)].map(
  (link) => ({ ...link, rules: constantLatency(10 * ms) }),
) satisfies Variant['rules'];

export const aliceWrites = {
  id: 'write',
  at: 300 * ms,
  node: 'alice',
  op: { f: 'write', value: 'pizza' },
} as const;
export const aliceReads = (atMs: number) =>
  ({ id: 'read', at: atMs * ms, node: 'alice', op: { f: 'read' } }) as const;

export const elected = (node: string) => ({ type: 'persisted', node, key: 'leaderships' }) as const;
export const logWrite = (node: string, nth: number) =>
  ({ type: 'persisted', node, key: 'log', nth }) as const;

const COMMITTED = { text: 'known to be committed', tone: 'ok', look: 'solid' } as const;
const STORED = { text: 'stored', tone: 'stored' } as const;
export const legend = [COMMITTED, STORED];

/** Returns each server's log. An entry shows its command above its term, or only its term. */
export const readLogs = ({ nodes, links }: View, shows: 'command' | 'term'): LogRow[] =>
  nodes.flatMap(({ id, log, status, facts }) => {
    if (!log) return [];
    const role = status === 'crashed' ? 'crashed' : (facts.find(({ name }) => name === 'role')?.value ?? '');
    const isPeer = (other: string) => nodes.some((node) => node.id === other && node.log);
    const isCutOff =
      role !== 'crashed' && links.every(({ from, to, cut }) => cut || from !== id || !isPeer(to));
    return {
      label: id,
      icon: role === 'crashed' || role === 'leader' ? role : 'server',
      note: isCutOff ? 'cut off' : role,
      entries: log.cells.map(({ term, label, committed }) => ({
        ...(committed ? COMMITTED : STORED),
        ...(shows === 'term' ? { text: String(term) } : { text: label, detail: `term ${term}` }),
      })),
    };
  });
