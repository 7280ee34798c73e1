/** One chip for each active fault, with buttons to edit and end it. The user's own come first, and the others collapse first. */

import { formatCount } from '#/engine/text';
import { textWidth } from '#/web/drawing/text-metrics';
import { ChevronDownIcon, CloseIcon, cx, Popover, RestartIcon } from '#/web/ui';
import { clientLazy } from '../client-lazy';
import { useRun, useRunState } from '../run';
import { type ActiveFault, getActiveFaults } from './active-faults';
import type { FaultEditorProps } from './FaultEditor';
import styles from './FaultToolbar.module.css';
import { getRemoval } from './fault-actions';
import { removeFault } from './fault-schedule';
import { ToolIcon } from './ToolIcon';

/** Re-renders when the faults change, not at every event. */
export function useActiveFaults(): readonly ActiveFault[] {
  const run = useRun();
  // A fault on one message can't be repaired, so an endless run would collect their chips for ever.
  const getFaults = () => getActiveFaults(run.view(), run, run.isEndless ? [] : run.userCommands());
  useRunState((s) => JSON.stringify([s.recordingId, s.branch, s.hasEnded, getFaults()]));
  return getFaults();
}

/** An estimate in CSS pixels, because the server can't measure text. */
const estimateWidth = ({ label }: ActiveFault) => 78 + textWidth(label, 13, true);

interface FaultChipsProps {
  faults: readonly ActiveFault[];
  /** The available width in CSS pixels. */
  width: number;
  /** Called before a chip may disappear, so that the focus can move elsewhere. */
  onRemove: () => void;
}

/** The room for the chip that stands for the scenario's faults. */
const COLLAPSED_WIDTH = 56;

export function FaultChips({ faults, width, onRemove }: FaultChipsProps) {
  const run = useRun();
  const isOwn = (fault: ActiveFault) =>
    run.isEndless || 'cause' in fault || removeFault(run.userCommands(), fault.repair) !== null;
  const own = faults.filter(isOwn);
  const preset = faults.filter((fault) => !own.includes(fault));
  const toChips = (list: readonly ActiveFault[]) =>
    list.map((fault) => (
      <FaultChip key={JSON.stringify(fault)} isPreset={preset.includes(fault)} {...{ fault, onRemove }} />
    ));
  const getWidth = (list: readonly ActiveFault[]) =>
    list.reduce((sum, fault) => sum + estimateWidth(fault), 0);
  if (getWidth(faults) <= width) return toChips([...own, ...preset]);

  // A single chip can shorten its label.
  const showsOwn =
    own.length === 1 ? width > 0 && preset.length > 0 : getWidth(own) + COLLAPSED_WIDTH <= width;
  const hiddenOwn = showsOwn ? [] : own;
  const presetName = formatCount(preset.length, 'preset fault');
  const name =
    hiddenOwn.length > 0 ? `Your ${own.length === 1 ? 'fault' : `${own.length} faults`}` : presetName;
  const isBesideOwn = showsOwn && own.length > 0;
  return (
    <>
      {showsOwn && toChips(own)}
      <span
        className={cx(styles.chip, styles.group, hiddenOwn.length === 0 && styles.preset)}
        data-part="fault-chip"
      >
        <Popover
          className={cx(styles.chipButton, styles.collapsed)}
          align="end"
          aria-label={isBesideOwn ? `+${presetName}` : name}
          label={
            <>
              <span>{isBesideOwn ? `+${preset.length}` : name}</span>
              <ChevronDownIcon size={16} />
            </>
          }
          onClick={() => run.pause()}
        >
          {(_, isOpen) =>
            isOpen && (
              <div className={styles.chipList}>
                {toChips(hiddenOwn)}
                {preset.length > 0 && <p>From the scenario or a slider:</p>}
                {toChips(preset)}
              </div>
            )
          }
        </Popover>
      </span>
    </>
  );
}

const lazyEditor = clientLazy<FaultEditorProps>(() => import('./FaultEditor').then((m) => m.FaultEditor));

function LazyEditor(props: FaultEditorProps) {
  const Editor = lazyEditor.useComponent();
  return Editor && <Editor {...props} />;
}

function FaultChip({
  fault,
  isPreset,
  onRemove,
}: {
  fault: ActiveFault;
  isPreset: boolean;
  onRemove: () => void;
}) {
  const run = useRun();
  const { verb } = getRemoval(run, fault);
  const isEditable =
    'repair' in fault
      ? !run.isEndless || fault.repair.verb === 'rule' || fault.repair.verb === 'slow'
      : fault.cause.command.verb === 'delay';
  const content = (
    <>
      <ToolIcon tool={fault.tool} size={16} />
      <span className={styles.chipLabel}>{fault.label}</span>
    </>
  );
  return (
    <span
      className={cx(styles.chip, isPreset && styles.preset)}
      data-tool={fault.tool}
      data-part="fault-chip"
    >
      {isEditable ? (
        <Popover
          className={styles.chipButton}
          align="end"
          label={content}
          aria-label={`Edit: ${fault.label}`}
          onClick={() => run.pause()}
        >
          {(close, isOpen) =>
            isOpen && (
              <LazyEditor
                fault={fault}
                onApply={() => {
                  close();
                  onRemove();
                }}
              />
            )
          }
        </Popover>
      ) : (
        <span className={styles.chipButton}>{content}</span>
      )}
      <button
        type="button"
        className={styles.remove}
        aria-label={`${verb}: ${fault.label}`}
        title={verb}
        onClick={() => {
          onRemove();
          getRemoval(run, fault).apply();
        }}
      >
        {verb === 'Restart' ? <RestartIcon size={15} /> : <CloseIcon size={15} />}
      </button>
    </span>
  );
}
