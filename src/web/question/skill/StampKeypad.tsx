/** Enters a timestamp one number at a time. A text field would open a phone's keyboard over the diagram. */

import { type KeyboardEvent, useState } from 'react';
import { formatStamp } from '#/course/grading/clock-script';
import {
  formatStampResponse,
  listAskedEvents,
  listSlots,
  type StampCase,
} from '#/course/grading/fill-clocks';
import type { SkillState } from '#/course/grading/skill-grader';
import type { Stamp } from '#/course/question-clocks';
import { announce, Button, IconButton, UndoIcon } from '#/web/ui';
import styles from './Skill.module.css';

interface StampKeypadProps {
  stampCase: StampCase;
  state: SkillState;
  /** Called with the last number. */
  onRespond: (response: string) => void;
}

export function StampKeypad({
  stampCase,
  state: { answers, accepted, struck },
  onRespond,
}: StampKeypadProps) {
  // Any answer clears the draft, also that of Show me. A React key would do that too, but lose the focus.
  const [entry, setEntry] = useState<{ row: Stamp; answerCount: number }>();
  const draft = entry?.answerCount === answers.length ? entry.row : [];
  const slots = listSlots(stampCase);
  const slot = slots[draft.length];
  const event = listAskedEvents(stampCase)[accepted.length];
  if (!slot || !event) return null;
  const isStruck = (row: Stamp) => struck.includes(formatStampResponse(event.id, row));

  const enter = (row: Stamp): void => {
    if (isStruck(row)) announce(`You have already tried ${formatStamp(stampCase, row)}.`);
    else if (row.length === slots.length) onRespond(formatStampResponse(event.id, row));
    else {
      setEntry({ row, answerCount: answers.length });
      const entered = row.map((value, i) => `${slots[i]?.prefix}${value}`).join(' ');
      announce(`${entered || 'Nothing'} so far. Choose number ${row.length + 1} of ${slots.length}.`);
    }
  };

  const handleKeyDown = ({ key, ctrlKey, metaKey, altKey, repeat }: KeyboardEvent): void => {
    if (ctrlKey || metaKey || altKey || repeat) return;
    if (key === 'Backspace') enter(draft.slice(0, -1));
    else if (slot.values.map(String).includes(key)) enter([...draft, Number(key)]);
  };

  return (
    <fieldset className={styles.keypad} aria-label={`The timestamp of ${event.id}`} onKeyDown={handleKeyDown}>
      {slots.length > 1 && (
        <div className={styles.draft} data-part="draft">
          {slots.map(({ prefix }, i) => (
            <span
              key={prefix}
              data-current={i === draft.length}
              translate="no"
            >{`${prefix}${draft[i] ?? '?'}`}</span>
          ))}
          <IconButton
            label="Undo the last number"
            icon={<UndoIcon />}
            unavailable={draft.length === 0}
            onClick={() => enter(draft.slice(0, -1))}
          />
        </div>
      )}
      <div className={styles.keys} translate="no">
        {slot.values.map((value, i) => (
          <Button
            // biome-ignore lint/suspicious/noArrayIndexKey: a key keeps the focus while its number changes.
            key={i}
            // Two quick taps may enter two numbers, but not answer two events.
            data-move={`${event.id} ${i}`}
            data-option={value}
            unavailable={isStruck([...draft, value])}
            onClick={() => enter([...draft, value])}
          >
            {`${slot.prefix}${value}`}
          </Button>
        ))}
      </div>
    </fieldset>
  );
}
