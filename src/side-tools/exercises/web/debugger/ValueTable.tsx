/** Every node's variables or disk at the cursor, side by side, so that they can be compared row by row. */

import { type ReactNode, useMemo } from 'react';
import { ChevronDownIcon, ChevronRightIcon } from '#/web/ui';
import type { DebugTrace, ValueText } from '../../model/debugger/debug-trace';
import type { Exercise } from '../../model/exercise';
import { RESERVED_PREFIX } from '../../model/sandbox/effects';
import styles from './Debugger.module.css';
import { findLastChange, formatCollapsed, getItem, getValues, listNames } from './trace-queries';

interface Props {
  trace: DebugTrace;
  nodes: Exercise['nodes'];
  cursor: number;
  store: 'variables' | 'disk';
  /** The ids of the rows whose items are shown. */
  expanded: ReadonlySet<string>;
  onExpand: (expanded: ReadonlySet<string>) => void;
  onSeek: (index: number) => void;
}

/** Code may invent disk keys without end. */
const MAX_NAMES = 100;

export function ValueTable({ trace, nodes, cursor, store, expanded, onExpand, onSeek }: Props) {
  const { steps } = trace;
  const names = useMemo(() => listNames(trace, store), [trace, store]);
  const owners = useMemo(
    () =>
      nodes.filter(({ id }) =>
        steps.some((step) => step.node === id && Object.keys(step[store] ?? {}).length > 0),
      ),
    [nodes, steps, store],
  );
  if (owners.length === 0)
    return (
      <p className={styles.empty}>
        {store === 'disk' ? 'No node saves anything in this run.' : 'The code has no top-level variables.'}
      </p>
    );

  const columns = owners.map(({ id, label }) => ({
    id,
    label,
    values: getValues(trace, cursor, id, store),
    previous: steps[cursor]?.node === id ? getValues(trace, cursor - 1, id, store) : null,
    isDown:
      steps.findLast(
        ({ node, type }, i) => i <= cursor && node === id && (type === 'crash' || type === 'start'),
      )?.type === 'crash',
  }));

  function renderRows(path: readonly string[]): ReactNode[] {
    const [name = '', ...keys] = path;
    const read = (values: ReadonlyMap<string, ValueText>) => getItem(values.get(name), keys);
    const itemKeys = [
      ...new Set(columns.flatMap(({ values }) => read(values)?.items?.map(([key]) => key) ?? [])),
    ];
    const id = JSON.stringify([store, path]);
    const isOpen = expanded.has(id) && itemKeys.length > 0;
    const label =
      keys.at(-1) ?? (name.startsWith(RESERVED_PREFIX) ? <i>{name.slice(RESERVED_PREFIX.length)}</i> : name);
    const toggle = () =>
      onExpand(new Set(isOpen ? [...expanded].filter((other) => other !== id) : [...expanded, id]));
    const row = (
      <tr key={id}>
        <th scope="row" data-depth={keys.length}>
          {itemKeys.length > 0 ? (
            <button type="button" aria-expanded={isOpen} onClick={toggle}>
              {isOpen ? <ChevronDownIcon size={14} /> : <ChevronRightIcon size={14} />}
              {label}
            </button>
          ) : (
            <span>{label}</span>
          )}
        </th>
        {columns.map(({ id: node, values, previous }) => {
          const value = read(values);
          const isChanged = previous && JSON.stringify(read(previous)) !== JSON.stringify(value);
          return (
            <td key={node} data-changed={isChanged || undefined}>
              {value && !(isOpen && value.items) && (
                <button
                  type="button"
                  title={value.summary}
                  data-clamped={itemKeys.length > 0 || undefined}
                  onClick={() => onSeek(findLastChange(trace, cursor, node, store, path))}
                >
                  {formatCollapsed(value)}
                </button>
              )}
            </td>
          );
        })}
      </tr>
    );
    return [row, ...(isOpen ? itemKeys.flatMap((key) => renderRows([...path, key])) : [])];
  }

  const present = names.filter((name) => columns.some(({ values }) => values.has(name)));
  return (
    <>
      <table className={styles.values} translate="no">
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">Name</span>
            </th>
            {columns.map(({ id, label, previous, isDown }) => (
              <th key={id} scope="col" data-current={previous !== null || undefined}>
                {label} {isDown && <span className={styles.aside}>is down</span>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{present.slice(0, MAX_NAMES).flatMap((name) => renderRows([name]))}</tbody>
      </table>
      <p className={styles.hint}>
        {present.length > MAX_NAMES && `${present.length - MAX_NAMES} more names are left out. `}
        {present.length > 0
          ? 'Click a value to go to the first step that has it.'
          : 'Nothing has a value yet.'}
      </p>
    </>
  );
}
