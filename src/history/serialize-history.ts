import type { History, HistoryOperation, ObjectName } from '#/checkers';

function serializeOperation(op: HistoryOperation): string {
  const { line: _, outcome, ...members } = op;
  return JSON.stringify(outcome === 'ok' ? members : { ...members, outcome });
}

/**
 * Serializes a history as native JSON, one operation per line. `parseHistories` reverses it.
 * @param object Written as `model`, so that the parser need not infer it.
 */
export function serializeHistory(history: History, object?: ObjectName): string {
  const { name, initial, operations, replicas } = history;
  const head = [
    `"name": ${JSON.stringify(name)}`,
    ...(object === undefined ? [] : [`"model": ${JSON.stringify(object)}`]),
    `"initial": ${JSON.stringify(initial)}`,
    ...(replicas === undefined ? [] : [`"replicas": ${JSON.stringify(replicas)}`]),
  ];
  const ops = operations.map((op) => `    ${serializeOperation(op)}`);
  const list = ops.length === 0 ? '[]' : `[\n${ops.join(',\n')}\n  ]`;
  return `{\n  ${[...head, `"ops": ${list}`].join(',\n  ')}\n}\n`;
}
