/** The whole table with its reasons, which takes the rail's place on paper. */

import { createTableText } from '#/course/system/markdown';
import type { System } from '#/course/system/system';
import { attachUnits } from '#/web/ui';
import styles from './PrintedTable.module.css';
import type { TableState } from './use-table';

/** Leaves out the last cell. It has the reasons, which need a line of their own. */
const renderCells = (Cell: 'th' | 'td', cells: readonly string[]) => (
  <tr>
    {cells.slice(0, -1).map((text, column) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: cells repeat.
      <Cell key={column}>{attachUnits(text)}</Cell>
    ))}
  </tr>
);

export function PrintedTable({ system, table }: { system: System; table: TableState }) {
  const { header, lines } = createTableText(system, table.rows);
  return (
    <table className={styles.table}>
      <caption>
        {system.name}: what happens when each part fails
        {!table.isDone && ` (only ${lines.length} of ${table.rowCount} rows are simulated so far)`}
      </caption>
      <thead>{renderCells('th', header)}</thead>
      {lines.map((cells, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two parts can have the same name.
        <tbody key={index}>
          {renderCells('td', cells)}
          <tr>
            <td colSpan={cells.length - 1}>{attachUnits(cells.at(-1) ?? '')}</td>
          </tr>
        </tbody>
      ))}
    </table>
  );
}
