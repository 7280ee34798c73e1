/** One chip for each active fault, with a button that ends it. Chips that don't fit collapse into a menu. */

import { ChevronDownIcon, CloseIcon, cx, Menu, RestartIcon } from '#/ui';
import { useRun, useRunState } from '../run';
import { type ActiveFault, getActiveFaults } from './active-faults';
import styles from './FaultToolbar.module.css';
import { getRemoval } from './fault-actions';
import { ToolIcon } from './ToolIcon';

/** Re-renders when the faults change, not at every event. */
export function useActiveFaults(): readonly ActiveFault[] {
  const run = useRun();
  const getFaults = () => getActiveFaults(run.view(), run.scenario, run.userCommands());
  useRunState((s) => JSON.stringify([s.recordingId, s.branch, s.hasEnded, getFaults()]));
  return getFaults();
}

/** An estimate in CSS pixels, because the server can't measure text. */
const estimateWidth = ({ label }: ActiveFault) => 58 + 7.2 * label.length;

interface FaultChipsProps {
  faults: readonly ActiveFault[];
  /** The available width in CSS pixels. */
  width: number;
  /** Called before a chip is removed, so that the focus can move elsewhere. */
  onRemove: () => void;
}

export function FaultChips({ faults, width, onRemove }: FaultChipsProps) {
  const run = useRun();
  const chips = faults.map((fault) => {
    const { verb } = getRemoval(run, fault);
    const remove = () => {
      onRemove();
      getRemoval(run, fault).apply();
    };
    return { ...fault, id: JSON.stringify(fault), verb, remove };
  });

  if (faults.reduce((sum, fault) => sum + estimateWidth(fault), 0) > width) {
    const label = faults.length === 1 ? '1 fault' : `${faults.length} faults`;
    return (
      <Menu
        label={label}
        align="end"
        items={chips.map(({ id, tool, label, verb, remove }) => ({
          id,
          label: `${verb}: ${label}`,
          icon: <ToolIcon tool={tool} />,
          onSelect: remove,
        }))}
        renderTrigger={(trigger) => (
          <button
            {...trigger}
            type="button"
            className={cx(styles.chip, styles.collapsed)}
            data-part="fault-chip"
          >
            <span>{label}</span>
            <ChevronDownIcon size={16} />
          </button>
        )}
      />
    );
  }
  return chips.map(({ id, tool, label, verb, remove }) => (
    <span key={id} className={styles.chip} data-tool={tool} data-part="fault-chip">
      <ToolIcon tool={tool} size={16} />
      <span className={styles.chipLabel}>{label}</span>
      <button
        type="button"
        className={styles.remove}
        aria-label={`${verb}: ${label}`}
        title={verb}
        onClick={remove}
      >
        {verb === 'Restart' ? <RestartIcon size={15} /> : <CloseIcon size={15} />}
      </button>
    </span>
  ));
}
