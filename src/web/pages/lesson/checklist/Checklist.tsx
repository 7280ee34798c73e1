/** The take-home checklist: six questions about each remote call in the learner's own system. */

import { useEffect, useState } from 'react';
import {
  type Call,
  type ChecklistAnswer,
  type Checklist as ChecklistData,
  checklistAnswers,
  emptyCall,
  emptyChecklist,
  MAX_CALL_NAME_LENGTH,
  MAX_CALLS,
  MAX_CUSTOM_ITEM_LENGTH,
} from '#/web/progress/checklist';
import { getProgressStore, useAllProgress } from '#/web/progress/use-progress';
import { Button, ButtonRow, CopyButton, CopyIcon, PlusIcon, TextField } from '#/web/ui';
import { useLesson } from '../LessonContext';
import styles from './Checklist.module.css';
import {
  type ChecklistItem,
  checklistItems,
  formatChecklist,
  getCallName,
  getTasks,
} from './checklist-items';

const updateChecklist = (update: (list: ChecklistData) => ChecklistData) =>
  getProgressStore().updateChecklist(update);

const updateCall = (list: ChecklistData, index: number, patch: Partial<Call>): ChecklistData => ({
  ...list,
  calls: list.calls.map((call, i) => (i === index ? { ...call, ...patch } : call)),
});

const addCall = (list: ChecklistData): ChecklistData =>
  list.calls.length < MAX_CALLS ? { ...list, calls: [...list.calls, emptyCall] } : list;

export function Checklist() {
  const progress = useAllProgress();
  const checklist = progress?.checklist ?? emptyChecklist;
  const { base } = useLesson();
  const { calls, customItem } = checklist;
  const [firstTask] = getTasks(checklist);

  return (
    // Inert until the saved checklist has loaded, because an earlier edit would overwrite it.
    <section
      className={styles.checklist}
      data-part="checklist"
      aria-label="Your checklist"
      inert={progress === null}
    >
      {calls.map((call, index) => (
        <CallFieldset
          // biome-ignore lint/suspicious/noArrayIndexKey: calls are only added at the end, and never move.
          key={index}
          call={call}
          index={index}
          firstItem={firstTask?.index === index ? firstTask.item : null}
          onChange={(patch) => updateChecklist((list) => updateCall(list, index, patch))}
        />
      ))}
      <TextField
        label="A line of your own"
        hint="What did your last incident teach you?"
        value={customItem}
        maxLength={MAX_CUSTOM_ITEM_LENGTH}
        onChange={(text) => updateChecklist((list) => ({ ...list, customItem: text }))}
      />
      <ButtonRow className={styles.actions}>
        {calls.length < MAX_CALLS && (
          <Button icon={<PlusIcon size={16} />} onClick={() => updateChecklist(addCall)}>
            Add a call
          </Button>
        )}
        <CopyButton
          icon={<CopyIcon size={16} />}
          successMessage="Copied."
          text={() =>
            formatChecklist(checklist, (slug) => new URL(`${base}learn/${slug}/`, location.href).href)
          }
        >
          Copy as Markdown
        </CopyButton>
        <PrintButton />
      </ButtonRow>
    </section>
  );
}

interface CallFieldsetProps {
  call: Call;
  index: number;
  /** The highest-priority item, if it belongs to this call. */
  firstItem: ChecklistItem | null;
  onChange: (patch: Partial<Call>) => void;
}

function CallFieldset({ call, index, firstItem, onChange }: CallFieldsetProps) {
  const setAnswer = (item: ChecklistItem, value: string) => {
    const { [item.id]: _, ...others } = call.answers;
    onChange({ answers: value === '' ? others : { ...others, [item.id]: value as ChecklistAnswer } });
  };
  return (
    <fieldset className={styles.call}>
      <legend className="visually-hidden">{getCallName(call, index)}</legend>
      <TextField
        label={`Call ${index + 1}`}
        placeholder="Payments, database, mail …"
        value={call.name}
        maxLength={MAX_CALL_NAME_LENGTH}
        onChange={(name) => onChange({ name })}
      />
      <ul className={styles.items}>
        {checklistItems.map((item) => (
          <li key={item.id}>
            <label className={styles.item}>
              {item.statement}
              <select
                className={styles.answer}
                value={call.answers[item.id] ?? ''}
                onChange={(event) => setAnswer(item, event.target.value)}
              >
                <option value="">?</option>
                {checklistAnswers.map((choice) => (
                  <option key={choice}>{choice}</option>
                ))}
              </select>
            </label>
            {call.answers[item.id] === 'no' && <FirstStep item={item} isFirstTask={item === firstItem} />}
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

function FirstStep({ item, isFirstTask }: { item: ChecklistItem; isFirstTask: boolean }) {
  const { base } = useLesson();
  const { risk, firstStep, code, lesson } = item;
  return (
    <div className={styles.firstStep} data-first-task={isFirstTask}>
      <p>
        {risk} <a href={`${base}learn/${lesson}/`}>What helps</a>
      </p>
      <p>
        <strong>{isFirstTask ? 'Start here on Monday:' : 'First step:'}</strong> {firstStep}
      </p>
      {code && (
        <>
          <pre translate="no" className={styles.code}>
            <code>{code.text}</code>
          </pre>
          <div className={styles.actions}>
            <CopyButton icon={<CopyIcon size={16} />} successMessage="Copied." text={() => code.text}>
              {code.language === 'sql' ? 'Copy the query' : 'Copy the code'}
            </CopyButton>
          </div>
        </>
      )}
    </div>
  );
}

const listAncestors = (element: Element | null): readonly Element[] =>
  element?.parentElement ? [element.parentElement, ...listAncestors(element.parentElement)] : [];

/** Prints only the checklist. It marks its ancestors, because a `:has()` rule for them would slow every stage. */
function PrintButton() {
  const [isPrinting, setIsPrinting] = useState(false);
  useEffect(() => {
    if (!isPrinting) return;
    const around = listAncestors(document.querySelector('[data-part=checklist]'));
    for (const element of around) element.toggleAttribute('data-prints-part', true);
    window.print();
    for (const element of around) element.removeAttribute('data-prints-part');
    setIsPrinting(false);
  }, [isPrinting]);
  return <Button onClick={() => setIsPrinting(true)}>Print</Button>;
}
