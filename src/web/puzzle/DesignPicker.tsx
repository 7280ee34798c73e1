import type { ReactNode } from 'react';
import { type Design, listDesigns } from '#/course/puzzles/defend';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { attachUnits, Button, CloseIcon, cx, RadioGroup, VisuallyHidden } from '#/web/ui';
import styles from './Puzzle.module.css';

interface DesignPickerProps {
  puzzle: DefendPuzzle;
  selected: Design;
  /** The ids of the designs that the learner has seen fail. */
  failed: readonly string[];
  onSelect: (design: Design) => void;
  onCommit: (design: Design) => void;
  /** Set to ask for a prediction: which design always works, or none. */
  onRejectAll: (() => void) | undefined;
  /** A small button, which shares a row to save height. */
  children: ReactNode;
}

/** With a single choice, one press commits. Several choices are set first, and then committed together. */
export function DesignPicker(props: DesignPickerProps) {
  const { puzzle, selected, failed, onSelect, onCommit, onRejectAll, children } = props;
  const designs = listDesigns(puzzle);
  if (puzzle.choices.length === 1) {
    return (
      <>
        <strong className={styles.question}>
          {onRejectAll ? 'Predict: which choice is always right?' : puzzle.choices[0]?.label}
        </strong>
        {children}
        {designs.map((design) => (
          <Button
            key={design.id}
            className={cx(
              designs.length > 3 ? styles.halfOption : styles.option,
              !failed.includes(design.id) && styles.move,
            )}
            icon={failed.includes(design.id) && <CloseIcon />}
            data-design={design.id}
            onClick={() => onCommit(design)}
          >
            {attachUnits(design.options[0]?.label ?? '')}
            {failed.includes(design.id) && <VisuallyHidden>(failed)</VisuallyHidden>}
          </Button>
        ))}
        {onRejectAll && (
          <Button className={cx(styles.option, styles.move)} onClick={onRejectAll}>
            {designs.length > 2 ? 'None of them' : 'Neither'}
          </Button>
        )}
      </>
    );
  }
  const withOption = (choice: number, option: string) =>
    designs.find(({ options }) =>
      options.every(({ id }, i) => id === (i === choice ? option : selected.options[i]?.id)),
    );
  return (
    <>
      {puzzle.choices.map(({ label, options }, i) => (
        <RadioGroup
          key={label}
          className={styles.choice}
          variant="segmented"
          legend={label}
          value={selected.options[i]?.id ?? null}
          options={options.map((option) => ({ value: option.id, label: attachUnits(option.label) }))}
          onChange={(option) => onSelect(withOption(i, option) as Design)}
        />
      ))}
      <Button variant="primary" data-design={selected.id} onClick={() => onCommit(selected)}>
        {failed.includes(selected.id) ? 'Watch it fail again' : 'Test this design'}
      </Button>
      {children}
    </>
  );
}
