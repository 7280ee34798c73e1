import type { Choice } from '#/engine/cards/by-hand/choices';
import { getMoveId } from '#/engine/cards/by-hand/referee';
import { Button, Menu, PlayIcon } from '#/web/ui';
import styles from './Dare.module.css';

/** A row for each actor that can move next, with a menu of the ways in which its step can fail. */
export function ChoiceList({
  choices,
  isBusy,
  onMove,
}: {
  choices: readonly Choice[];
  isBusy: boolean;
  onMove: (id: string) => void;
}) {
  return (
    <div className={styles.choices} aria-busy={isBusy} data-part="choices">
      {choices.map(({ actor, action, move, failures }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a row keeps the focus while its step changes.
        <div key={i} className={styles.choice}>
          <Button
            icon={move && <PlayIcon size={12} />}
            unavailable={!move}
            data-move="step"
            onClick={() => move && onMove(getMoveId(move))}
          >
            <span>
              <strong>{`${actor}:`}</strong> {action}
            </span>
          </Button>
          {failures.length > 0 && (
            <Menu
              align="end"
              label={`Fail: ${actor}`}
              renderTrigger={(trigger) => (
                <Button {...trigger} aria-label={`Fail: ${actor}`}>
                  Fail…
                </Button>
              )}
              items={failures.map((failure) => {
                const id = getMoveId(failure.move);
                return { id, label: failure.text, onSelect: () => onMove(id) };
              })}
            />
          )}
        </div>
      ))}
    </div>
  );
}
