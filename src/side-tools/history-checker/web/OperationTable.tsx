/** A paginated table of all operations. Clicking one selects it. */

import { useState } from 'react';
import { isOpen } from '#/engine/checkers';
import { Button, ButtonRow, type Column, Table } from '#/web/ui';
import type { DraftOperation } from './editor/draft';
import type { EditorStore } from './editor/editor-store';
import { useEditorState } from './editor/editor-store';
import { formatAction, formatHistoryTime } from './editor/format-operation';
import styles from './OperationTable.module.css';
import type { Annotations } from './verdicts/annotations';

const PAGE_SIZE = 25;

function formatOutcome(op: DraftOperation): string {
  if (op.outcome === 'failed') return 'failed';
  if (isOpen(op)) return 'unknown';
  return 'answered';
}

export function OperationTable({ editor, annotations }: { editor: EditorStore; annotations: Annotations }) {
  const draft = useEditorState(editor, (state) => state.draft);
  const selected = useEditorState(editor, (state) => state.selected);
  const [page, setPage] = useState(0);
  const { length } = draft.operations;
  const pageCount = Math.max(1, Math.ceil(length / PAGE_SIZE));
  const pageIndex = Math.min(page, pageCount - 1);
  const rows = draft.operations.slice(pageIndex * PAGE_SIZE, (pageIndex + 1) * PAGE_SIZE);
  const columns: readonly Column<DraftOperation>[] = [
    {
      id: 'operation',
      header: 'Operation',
      rowHeader: true,
      cell: (op) => (
        <button type="button" className={styles.selectButton} onClick={() => editor.select(op.id)}>
          {formatAction(op, draft.object)}
        </button>
      ),
    },
    { id: 'process', header: 'Process', cell: (op) => op.process },
    { id: 'start', header: 'Start', align: 'end', cell: (op) => formatHistoryTime(op.start) },
    {
      id: 'end',
      header: 'End',
      align: 'end',
      cell: (op) => (op.end === null ? 'none' : formatHistoryTime(op.end)),
    },
    { id: 'outcome', header: 'Outcome', cell: formatOutcome },
    {
      id: 'verdict',
      header: 'In the verdict',
      cell: (op) => {
        if (annotations.blamed.has(op.id)) return 'blamed';
        if (annotations.ranks.has(op.id)) return `number ${annotations.ranks.get(op.id)?.rank}`;
        return '';
      },
    },
  ];
  return (
    <>
      <Table
        caption={
          pageCount === 1
            ? `The operations of ${draft.name}`
            : `The operations of ${draft.name}, ${pageIndex * PAGE_SIZE + 1} to ${pageIndex * PAGE_SIZE + rows.length} of ${length}`
        }
        columns={columns}
        rows={rows}
        rowKey={(op) => op.id}
        isCurrent={(op) => op.id === selected}
        empty="There is no operation yet."
      />
      {pageCount > 1 && (
        <ButtonRow label="Pages of the table">
          <Button unavailable={pageIndex === 0} onClick={() => setPage(pageIndex - 1)}>
            Earlier operations
          </Button>
          <Button unavailable={pageIndex === pageCount - 1} onClick={() => setPage(pageIndex + 1)}>
            Later operations
          </Button>
        </ButtonRow>
      )}
    </>
  );
}
