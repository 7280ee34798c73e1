import { capitalize } from '#/engine/text';
import { formatLiteral } from '../../debugger/format-value';
import type { BlockKey, BlockRecord } from './blocks';

const QUEUE_VERBS = {
  pending: ['accepts', 'accepted'],
  done: ['removes the acknowledged', 'removed the acknowledged'],
  dead: ['gives up on', 'gave up on'],
} as const;

function getWords(block: BlockKey, key: string, record: BlockRecord | null) {
  if (!record) return { verbs: ['deletes', 'deleted'], object: key };
  const body = formatLiteral(record.body, 80);
  const [name] = key.split(' ');
  switch (block) {
    case 'tables':
      return { verbs: ['commits', 'committed'], object: `${formatLiteral(record, 80)} to “${name}”` };
    case 'queues':
      return {
        verbs: QUEUE_VERBS[record.status as keyof typeof QUEUE_VERBS],
        object: `message ${record.id} in “${name}”, ${body}`,
      };
    case 'services':
      return {
        verbs: ['carries out', 'carried out'],
        object: `“${name}” number ${record.id} for ${capitalize(String(record.node))}, ${body}`,
      };
  }
}

/**
 * Says what a block does in one write, without a subject: "commits { id: 7 } to “orders”".
 * @param key The result of `getRecordKey`.
 */
export function describeChange(block: BlockKey, key: string, record: BlockRecord | null) {
  const { verbs, object } = getWords(block, key, record);
  return { present: `${verbs[0]} ${object}`, past: `${verbs[1]} ${object}` };
}
