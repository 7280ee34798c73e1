import type { History, HistoryOperation, ObjectName } from '#/engine/checkers';

function serializeOperation(op: HistoryOperation): string {
  const { line: _, outcome, ...fields } = op;
  return JSON.stringify(outcome === 'ok' ? fields : { ...fields, outcome });
}

/**
 * Serializes a history as native JSON, one operation per line. `parseHistories` reverses it.
 * @param object Written as `model`, so that the parser need not infer it.
 */
export function serializeHistory(history: History, object?: ObjectName): string {
  const { name, initial, operations, replicas } = history;
  const headerFields = [
    `"name": ${JSON.stringify(name)}`,
    ...(object === undefined ? [] : [`"model": ${JSON.stringify(object)}`]),
    `"initial": ${JSON.stringify(initial)}`,
    ...(replicas === undefined ? [] : [`"replicas": ${JSON.stringify(replicas)}`]),
  ];
  const ops = operations.map((op) => `    ${serializeOperation(op)}`);
  const opsJson = ops.length === 0 ? '[]' : `[\n${ops.join(',\n')}\n  ]`;
  return `{\n  ${[...headerFields, `"ops": ${opsJson}`].join(',\n  ')}\n}\n`;
}
