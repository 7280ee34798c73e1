/** Exports a run, as far as it plays, for other tools. */

import { buildExportHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import { exportMermaid } from '#/engine/run-export/export-mermaid';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import type { Player } from '#/web/player';
import { formatEntryClause } from './format-entry';

export type ExportFormat = 'history' | 'mermaid';

export interface ExportedFile {
  readonly name: string;
  readonly type: string;
  readonly text: string;
}

/** Returns null for a history if the protocol has no shared object. */
export function exportRun(player: Player, format: ExportFormat): ExportedFile | null {
  const { scenario, module, recording, endUs } = player;
  const trace = recording.traceAt(recording.indexAt(endUs));
  const describe = (entry: (typeof trace)[number]) => formatEntryClause(entry, player);
  if (format === 'mermaid') {
    const nodes = scenario.nodes.map(({ id, label }) => ({ id, ...(label === undefined ? {} : { label }) }));
    return { name: `${scenario.name}.mmd`, type: 'text/plain', text: exportMermaid(trace, nodes, describe) };
  }
  const history = buildExportHistory(scenario.name, player.finishedRun().operations, module, scenario.nodes);
  const object = getHistoryObject(module);
  if (!history || !object) return null;
  return {
    name: `${scenario.name}-history.json`,
    type: 'application/json',
    text: serializeHistory(history, object),
  };
}
