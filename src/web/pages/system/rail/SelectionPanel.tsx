/** The rail while a part, a call or the users are selected: their faults, or their settings. */

import { type KeyboardEvent, useDeferredValue, useEffect, useId, useRef } from 'react';
import { describeFault, type Fault } from '#/course/system/fault';
import { isolateName } from '#/course/system/isolate-names';
import { getCall, getPart, type System } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { CloseIcon, getPanelProps, IconButton, Tabs } from '#/web/ui';
import type { PlayedFault } from '#/web/workers/system-jobs';
import type { Selection } from '../selection';
import type { Playhead } from '../use-playhead';
import { findRow } from '../use-table';
import { VerdictText } from '../VerdictText';
import { CallSettings } from './CallSettings';
import { FaultChoices } from './FaultChoices';
import { FaultReport } from './FaultReport';
import { PartSettings } from './PartSettings';
import styles from './Rail.module.css';
import { UserSettings } from './UserSettings';

export type PanelTab = 'faults' | 'settings';

interface SelectionPanelProps {
  system: System;
  isExample: boolean;
  selection: Selection;
  tab: PanelTab;
  rows: readonly FaultRow[];
  /** The fault that is played. Null is the run without one. */
  fault: Fault | null | undefined;
  played: PlayedFault | null;
  playhead: Playhead;
  onTab: (tab: PanelTab) => void;
  onPlay: (fault: Fault | null) => void;
  onSelect: (selection: Selection) => void;
  onEdit: (system: System) => void;
  onClose: () => void;
}

function PlayedRun({
  system,
  rows,
  fault,
  played,
  playhead,
  hasTitle,
}: SelectionPanelProps & { hasTitle: boolean }) {
  // The report is most of a panel and comes last in it, so it is mounted in a task of its own.
  const isDue = useDeferredValue(true, false);
  if (fault === undefined || !isDue) return null;
  const row = played?.row ?? findRow(rows, fault);
  return (
    <>
      {hasTitle && (
        <h3 className={styles.runTitle}>
          {describeFault(system, fault)} <VerdictText verdict={row?.verdict} />
        </h3>
      )}
      {row ? (
        <FaultReport system={system} row={row} replay={played?.replay ?? null} playhead={playhead} />
      ) : (
        <p className={styles.note}>Simulating this run…</p>
      )}
    </>
  );
}

function getTitle(system: System, selection: Selection): string {
  if (selection.type === 'users') return 'Users';
  if (selection.type === 'part') return getPart(system, selection.id).name;
  const { from, to } = getCall(system, selection.id);
  return [from, to].map((id) => isolateName(getPart(system, id).name)).join(' → ');
}

function PanelBody(props: SelectionPanelProps & { isOpening: boolean }) {
  const { isOpening, system, selection, tab, isExample, fault, onEdit, onSelect, onPlay } = props;
  if (selection.type === 'call') {
    const settings = (
      <CallSettings
        system={system}
        call={getCall(system, selection.id)}
        isExample={isExample}
        isOpening={isOpening}
        onEdit={onEdit}
        onCut={() => onPlay({ type: 'cut', call: selection.id })}
      />
    );
    return (
      <>
        {settings}
        {fault !== undefined && !isOpening && <PlayedRun {...props} hasTitle />}
      </>
    );
  }
  if (selection.type === 'users' && tab === 'settings' && !isExample)
    return <UserSettings system={system} onEdit={onEdit} />;
  if (selection.type === 'part' && tab === 'settings')
    return (
      <PartSettings
        system={system}
        part={getPart(system, selection.id)}
        isExample={isExample}
        onEdit={onEdit}
        onSelect={onSelect}
      />
    );
  return (
    <>
      <FaultChoices {...props} part={selection.type === 'part' ? selection.id : null} />
      <PlayedRun {...props} hasTitle={false} />
    </>
  );
}

export function SelectionPanel(props: SelectionPanelProps) {
  const { system, selection, tab, isExample, onTab, onClose } = props;
  const id = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const selectionKey = JSON.stringify(selection);
  const hasTabs = selection.type === 'part' || (selection.type === 'users' && !isExample);
  // From one call to the next, all controls come at once, because they would otherwise blink.
  const isOpening = useDeferredValue(selection.type, null) !== selection.type;
  const findSelected = () =>
    heading.current
      ?.closest('[data-part=system]')
      ?.querySelector<HTMLElement>('[data-part=diagram] [aria-pressed=true]');

  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each new selection.
  useEffect(() => {
    // This needs the layout, which the next frame computes anyway. To force it now would double the click's task.
    const frame = requestAnimationFrame(() => {
      const title = heading.current;
      if (!title || body.current?.contains(document.activeElement)) return;
      title.focus({ preventScroll: true });
      findSelected()?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      // A low window, as at a high zoom, has no room for a sheet, so the panel is below the diagram.
      if (title.getBoundingClientRect().bottom > 0.7 * innerHeight) title.scrollIntoView();
    });
    return () => cancelAnimationFrame(frame);
  }, [selectionKey]);

  function close(): void {
    findSelected()?.focus();
    onClose();
  }

  function handleKeyDown({ key, currentTarget }: KeyboardEvent): void {
    if (key === 'Escape' && !currentTarget.querySelector('[aria-expanded=true]')) close();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for the controls inside.
    <div className={styles.panel} onKeyDown={handleKeyDown}>
      <div className={styles.header}>
        <h2 ref={heading} tabIndex={-1}>
          {getTitle(system, selection)}
        </h2>
        {hasTabs && (
          <Tabs
            id={id}
            label="View"
            className={styles.tabs}
            tabs={[
              { value: 'faults', label: selection.type === 'users' ? 'If nothing fails' : 'If it fails' },
              { value: 'settings', label: 'Settings' },
            ]}
            value={tab}
            onChange={onTab}
          />
        )}
        <IconButton label="Close" icon={<CloseIcon />} onClick={close} />
      </div>
      <div
        key={`${selectionKey} ${hasTabs && tab}`}
        ref={body}
        {...(hasTabs && getPanelProps(id, tab, tab))}
        className={styles.body}
      >
        <PanelBody {...props} isOpening={isOpening} />
      </div>
    </div>
  );
}
