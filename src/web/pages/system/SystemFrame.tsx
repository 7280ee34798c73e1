/** One system: its goal, the diagram, and the rail that explains or edits what is selected. */

import { greatest } from 'd3-array';
import { useEffect, useMemo, useState } from 'react';
import { addPart } from '#/course/system/edit';
import type { ExampleId } from '#/course/system/examples';
import { type Fault, getFailedPart } from '#/course/system/fault';
import { judgeGoal } from '#/course/system/goals';
import { getWinKey } from '#/course/system/stored-systems';
import type { PartType, System } from '#/course/system/system';
import { cx } from '#/web/ui';
import { useIsPrinting } from '#/web/ui/use-is-printing';
import { Diagram } from './diagram/Diagram';
import { GoalBand } from './GoalBand';
import { PrintedTable } from './PrintedTable';
import { Overview } from './rail/Overview';
import { type PanelTab, SelectionPanel } from './rail/SelectionPanel';
import { TableStatus } from './rail/TableStatus';
import styles from './SystemFrame.module.css';
import { saveSystem } from './saved-systems';
import { getFaultTarget, hasFault, hasSelection, type Selection } from './selection';
import { Toolbar } from './Toolbar';
import { usePlayhead } from './use-playhead';
import { useSystemHistory } from './use-system-history';
import { usePlayedFault, useTable } from './use-table';

interface SystemFrameProps {
  /** Null for a shared link. */
  savedKey: string | null;
  system: System;
  example: ExampleId | null;
  /** False until an example's first question is answered or skipped. */
  isStarted: boolean;
  isWon: boolean;
  nextExample: ExampleId | null;
  onOpen: (key: string) => void;
  /** Called when the first edit of a shared system has saved it under this key. */
  onAdopt: (key: string) => void;
}

export function SystemFrame({
  savedKey,
  system,
  example,
  isStarted,
  isWon,
  nextExample,
  onOpen,
  onAdopt,
}: SystemFrameProps) {
  const table = useTable(system);
  const history = useSystemHistory(savedKey, system, onAdopt);
  const [picked, setPicked] = useState<Selection | null>(null);
  const [chosenFault, setChosenFault] = useState<Fault | null>();
  const [tab, setTab] = useState<PanelTab>('faults');
  const [guess, setGuess] = useState<string | null>(null);
  const selection = picked && hasSelection(system, picked) ? picked : null;
  const fault = chosenFault !== undefined && hasFault(system, chosenFault) ? chosenFault : undefined;
  const played = usePlayedFault(system, fault, table.rows);
  const replay = played?.replay ?? null;
  const playhead = usePlayhead(replay);
  const isPrinting = useIsPrinting();
  const goal = useMemo(
    () => (example && table.isDone ? judgeGoal(example, table.rows) : null),
    [example, table.isDone, table.rows],
  );
  const isMet = goal?.missed.length === 0;

  useEffect(() => {
    if (example && isMet && !isWon) saveSystem(getWinKey(example), system);
  }, [example, isMet, isWon, system]);

  function edit(next: System): void {
    setGuess(null);
    history.save(next);
  }

  function showFault(next: Fault | null): void {
    setPicked(getFaultTarget(next));
    setChosenFault(next);
    setTab('faults');
  }

  function getWorstFault(part: string): Fault {
    const rows = table.rows.filter((row) => getFailedPart(row.fault) === part);
    // Of two that are about as bad, the first is the one on the part's box.
    return (
      greatest(rows, ({ verdict }) => Math.round(verdict.severity * 5))?.fault ?? { type: 'hangs', part }
    );
  }

  function start(guessedPart: string | null): void {
    if (savedKey !== null) saveSystem(savedKey, system);
    setGuess(guessedPart);
  }

  function select(next: Selection): void {
    if (!isStarted) {
      if (next.type === 'part') start(next.id);
      return;
    }
    setPicked(next);
    // The fault goes on playing while a call is edited, so that the learner sees what the edit does.
    if (next.type === 'call') return;
    if (tab === 'settings') setChosenFault(undefined);
    else setChosenFault(next.type === 'part' ? getWorstFault(next.id) : null);
  }

  function changeTab(next: PanelTab): void {
    setTab(next);
    // The boxes then show the loads with no fault, which are those that a setting is compared with.
    if (next === 'settings') setChosenFault(undefined);
    if (next === 'settings' || !selection || selection.type === 'call') return;
    const part = selection.type === 'part' ? selection.id : null;
    if (fault === undefined || getFailedPart(fault) !== part)
      setChosenFault(part === null ? null : getWorstFault(part));
  }

  function close(): void {
    setPicked(null);
    setChosenFault(undefined);
  }

  function add(type: PartType, caller: string): void {
    const next = addPart(system, type, caller);
    edit(next);
    setPicked({ type: 'part', id: next.parts.at(-1)?.id ?? caller });
    setChosenFault(undefined);
    setTab('settings');
  }

  return (
    <section
      className={styles.frame}
      aria-label={system.name}
      data-part="system"
      data-tone={isMet ? 'success' : undefined}
      data-announcer-scope=""
    >
      <GoalBand
        system={system}
        example={example}
        isShared={savedKey === null}
        isStarted={isStarted}
        isMet={isMet}
      />
      <div className={styles.stage}>
        <Diagram
          system={system}
          rows={isStarted ? table.rows : null}
          selection={isPrinting ? null : selection}
          played={isPrinting ? null : played}
          playhead={playhead}
          isPrinting={isPrinting}
          onSelect={select}
        />
      </div>
      {isPrinting && isStarted && <PrintedTable system={system} table={table} />}
      <div className={cx(styles.rail, selection && styles.sheet)}>
        {selection ? (
          <SelectionPanel
            system={system}
            isExample={example !== null}
            selection={selection}
            tab={tab}
            rows={table.rows}
            fault={fault}
            played={played}
            playhead={playhead}
            onTab={changeTab}
            onPlay={setChosenFault}
            onSelect={setPicked}
            onEdit={edit}
            onClose={close}
          />
        ) : (
          <Overview
            system={system}
            example={example}
            isStarted={isStarted}
            guess={guess}
            table={table}
            goal={goal}
            onSkip={() => start(null)}
            onFault={showFault}
          />
        )}
        {/* The wrapper stays, because a new sibling would restyle the whole panel. */}
        <div>
          {isStarted && (
            <TableStatus
              system={system}
              table={table}
              goal={goal}
              nextExample={nextExample}
              onFault={showFault}
              selection={selection}
              onCall={(id) => setPicked({ type: 'call', id })}
              onOpen={onOpen}
            />
          )}
        </div>
        <Toolbar
          system={system}
          savedKey={savedKey}
          example={example}
          table={table}
          selection={selection}
          replay={replay}
          playhead={playhead}
          isHidden={!isStarted}
          onAdd={add}
          onEdit={edit}
          onUndo={history.undo}
          onRedo={history.redo}
          onOpen={onOpen}
        />
      </div>
    </section>
  );
}
