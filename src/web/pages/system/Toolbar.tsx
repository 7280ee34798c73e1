/** The rail's last row, which begins with playback, as in a puzzle. */

import { useState } from 'react';
import { useStore } from 'zustand';
import { EXAMPLES, type ExampleId } from '#/course/system/examples';
import { formatMarkdown, PART_TYPE_NAMES } from '#/course/system/markdown';
import { cleanName, encodeSystem, LINK_PREFIX } from '#/course/system/parse-system';
import type { FaultReplay } from '#/course/system/replay';
import {
  createPart,
  getPart,
  isService,
  MAX_CALLS,
  MAX_PARTS,
  mayCall,
  PART_TYPES,
  type Part,
  type PartType,
  type RequestKind,
  type System,
} from '#/course/system/system';
import { capitalize } from '#/engine/text';
import {
  Button,
  ButtonRow,
  CopyButton,
  CopyIcon,
  cx,
  Dialog,
  IconButton,
  LinkIcon,
  Menu,
  type MenuEntry,
  MoreIcon,
  PauseIcon,
  PlayIcon,
  PlusIcon,
  RedoIcon,
  UndoIcon,
  useToast,
} from '#/web/ui';
import { NameField } from './rail/fields';
import styles from './SystemFrame.module.css';
import { addSystem, deleteSystem, restoreSystem } from './saved-systems';
import type { Selection } from './selection';
import { getEndS, getHoldS, type Playhead } from './use-playhead';
import type { TableState } from './use-table';

interface ToolbarProps {
  system: System;
  savedKey: string | null;
  example: ExampleId | null;
  table: TableState;
  selection: Selection | null;
  /** Null while no fault plays. */
  replay: FaultReplay | null;
  playhead: Playhead;
  /** Keeps its room, so that nothing moves when it appears. */
  isHidden: boolean;
  onAdd: (type: PartType, caller: string) => void;
  onEdit: (system: System) => void;
  onUndo: (() => void) | null;
  onRedo: (() => void) | null;
  onOpen: (key: string) => void;
}

/** A new part is called by the selected part if that can call it, and otherwise by the users' first service. */
function listNewParts({ system, selection, onAdd }: ToolbarProps): MenuEntry[] {
  if (system.parts.length >= MAX_PARTS || system.calls.length >= MAX_CALLS) {
    const label = `A system has at most ${MAX_PARTS} parts and ${MAX_CALLS} calls`;
    return [{ id: 'full', label, unavailable: true, onSelect() {} }];
  }
  const entry = getPart(system, (system.kinds[0] as RequestKind).entry);
  const selected = selection?.type === 'part' ? getPart(system, selection.id) : entry;
  const caller: Part = selected.type === 'database' ? entry : selected;
  return [
    { heading: `Called by ${caller.name}` },
    ...PART_TYPES.filter((type) => isService(caller) || mayCall(caller, createPart('', '', { type }))).map(
      (type) => ({
        id: type,
        label: capitalize(PART_TYPE_NAMES[type]),
        onSelect: () => onAdd(type, caller.id),
      }),
    ),
  ];
}

function PlayButton({ replay, playhead }: Pick<ToolbarProps, 'replay' | 'playhead'>) {
  const label = useStore(playhead, ({ timeS, isPlaying }) => {
    if (!replay) return 'Play';
    if (isPlaying) return 'Pause';
    if (timeS >= getEndS(replay)) return 'Replay';
    return Math.abs(timeS - getHoldS(replay)) < 0.001 ? 'Repair' : 'Play';
  });
  const toggle = () =>
    playhead.setState(({ timeS }) => ({
      timeS: label === 'Replay' ? 0 : timeS,
      isPlaying: label !== 'Pause',
    }));
  return (
    <Button
      variant="quiet"
      className={styles.play}
      unavailable={!replay}
      icon={label === 'Pause' ? <PauseIcon size={16} /> : <PlayIcon size={16} />}
      onClick={toggle}
    >
      {label}
    </Button>
  );
}

export function Toolbar(props: ToolbarProps) {
  const { system, savedKey, example, table, onEdit, onUndo, onRedo, onOpen } = props;
  const [dialog, setDialog] = useState<'share' | 'rename' | null>(null);
  const showToast = useToast();

  function remove(key: string): void {
    deleteSystem(key);
    onOpen('shop');
    const restore = () => onOpen(restoreSystem(key, system));
    showToast({ text: `“${system.name}” was deleted.`, action: { label: 'Undo', onSelect: restore } });
  }

  const actions: MenuEntry[] = [
    {
      id: 'copy',
      label: savedKey === null ? 'Save as your own' : 'Copy to a new system of your own',
      onSelect: () =>
        onOpen(
          addSystem(savedKey === null ? system : { ...system, name: cleanName(`Copy of ${system.name}`) }),
        ),
    },
  ];
  if (example)
    actions.push({ id: 'reset', label: 'Reset all settings', onSelect: () => onEdit(EXAMPLES[example]) });
  else if (savedKey !== null)
    actions.push(
      { id: 'rename', label: 'Rename', onSelect: () => setDialog('rename') },
      { id: 'delete', label: 'Delete', onSelect: () => remove(savedKey) },
    );

  return (
    <div className={cx(styles.toolbar, props.isHidden && styles.hidden)} data-part="toolbar">
      <PlayButton replay={props.replay} playhead={props.playhead} />
      {!example && <Menu label="Add a part" icon={<PlusIcon size={18} />} items={listNewParts(props)} />}
      <IconButton label="Undo" icon={<UndoIcon />} unavailable={!onUndo} onClick={() => onUndo?.()} />
      <IconButton label="Redo" icon={<RedoIcon />} unavailable={!onRedo} onClick={() => onRedo?.()} />
      <Button variant="quiet" className={styles.share} onClick={() => setDialog('share')}>
        Share
      </Button>
      <Menu
        label="More"
        align="end"
        items={actions}
        renderTrigger={(trigger) => <IconButton {...trigger} label="More" icon={<MoreIcon />} />}
      />
      <Dialog open={dialog === 'share'} onClose={() => setDialog(null)} title={`Share “${system.name}”`}>
        <p>The link holds the whole system. The table also has each reason, and what the model assumes.</p>
        <ButtonRow>
          <CopyButton
            icon={<LinkIcon size={18} />}
            text={() => location.origin + location.pathname + LINK_PREFIX + encodeSystem(system)}
            successMessage="The link is copied."
          >
            Copy link
          </CopyButton>
          {table.isDone ? (
            <CopyButton
              icon={<CopyIcon size={18} />}
              text={() => formatMarkdown(system, table.rows)}
              successMessage="The table is copied."
            >
              Copy the table as Markdown
            </CopyButton>
          ) : (
            <Button unavailable>The table isn’t ready yet</Button>
          )}
        </ButtonRow>
      </Dialog>
      <Dialog
        open={dialog === 'rename'}
        onClose={() => setDialog(null)}
        title="Rename this system"
        actions={<Button onClick={() => setDialog(null)}>Done</Button>}
      >
        <NameField label="Name" value={system.name} onCommit={(name) => onEdit({ ...system, name })} />
      </Dialog>
    </div>
  );
}
