/** What a learner takes home: their own calls, by six questions. Each “no” says what to do first, and why. */

import { useEffect, useState } from 'react';
import { Button, ButtonRow, CopyButton, CopyIcon, PlusIcon, TextField } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { learnersProgress, useAllProgress } from '../progress/use-progress';
import styles from './Checklist.module.css';
import {
  type Answer,
  answers,
  type Call,
  emptyCall,
  emptyChecklist,
  type Checklist as List,
  LONGEST_LINE,
  LONGEST_NAME,
  MOST_CALLS,
} from './checklist-state';
import { type Item, items } from './items';
import { markdownOf, nameOf, tasksOf } from './to-do';

const change = (make: (list: List) => List) => learnersProgress().changeChecklist(make);

const put = (list: List, place: number, changed: Partial<Call>): List => ({
  ...list,
  calls: list.calls.map((call, i) => (i === place ? { ...call, ...changed } : call)),
});

const withCall = (list: List): List =>
  list.calls.length < MOST_CALLS ? { ...list, calls: [...list.calls, emptyCall] } : list;

export function Checklist() {
  const progress = useAllProgress();
  const checklist = progress?.checklist ?? emptyChecklist;
  const { base } = useLesson();
  const { calls, own } = checklist;
  const [monday] = tasksOf(checklist);

  return (
    // What is written before the kept list has been read would take its place.
    <section
      className={styles.checklist}
      data-part="checklist"
      aria-label="Your checklist"
      inert={progress === null}
    >
      {calls.map((call, place) => (
        <OneCall
          // biome-ignore lint/suspicious/noArrayIndexKey: calls are only added at the end, and never move.
          key={place}
          {...{ call, place }}
          monday={monday?.place === place ? monday.item : null}
          onChange={(changed) => change((list) => put(list, place, changed))}
        />
      ))}
      <TextField
        label="A line of your own"
        hint="What did your last incident teach you?"
        value={own}
        maxLength={LONGEST_LINE}
        onChange={(text) => change((list) => ({ ...list, own: text }))}
      />
      <ButtonRow className={styles.acts}>
        {calls.length < MOST_CALLS && (
          <Button icon={<PlusIcon size={16} />} onClick={() => change(withCall)}>
            Add a call
          </Button>
        )}
        <CopyButton
          icon={<CopyIcon size={16} />}
          copied="Copied."
          text={() => markdownOf(checklist, (slug) => new URL(`${base}learn/${slug}/`, location.href).href)}
        >
          Copy as Markdown
        </CopyButton>
        <PrintButton />
      </ButtonRow>
    </section>
  );
}

interface OneCallProps {
  call: Call;
  place: number;
  /** The item to begin with, if it is one of this call. */
  monday: Item | null;
  onChange: (changed: Partial<Call>) => void;
}

function OneCall({ call, place, monday, onChange }: OneCallProps) {
  const answer = (item: Item, value: string) => {
    const { [item.id]: _, ...others } = call.answers;
    onChange({ answers: value === '' ? others : { ...others, [item.id]: value as Answer } });
  };
  return (
    <fieldset className={styles.call}>
      <legend className="visually-hidden">{nameOf(call, place)}</legend>
      <TextField
        label={`Call ${place + 1}`}
        placeholder="Payments, database, mail …"
        value={call.name}
        maxLength={LONGEST_NAME}
        onChange={(name) => onChange({ name })}
      />
      <ul className={styles.items}>
        {items.map((item) => (
          <li key={item.id}>
            <label className={styles.item}>
              {item.asks}
              <select
                className={styles.answer}
                value={call.answers[item.id] ?? ''}
                onChange={(event) => answer(item, event.target.value)}
              >
                <option value="">?</option>
                {answers.map((each) => (
                  <option key={each}>{each}</option>
                ))}
              </select>
            </label>
            {call.answers[item.id] === 'no' && <FirstStep item={item} isForMonday={item === monday} />}
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

function FirstStep({ item, isForMonday }: { item: Item; isForMonday: boolean }) {
  const { base } = useLesson();
  const { without, first, code, lesson } = item;
  return (
    <div className={styles.step} data-monday={isForMonday}>
      <p>
        {without} <a href={`${base}learn/${lesson}/`}>What helps</a>
      </p>
      <p>
        <strong>{isForMonday ? 'Start here on Monday:' : 'First step:'}</strong> {first}
      </p>
      {code && (
        <>
          <pre translate="no" className={styles.code}>
            <code>{code.text}</code>
          </pre>
          <div className={styles.acts}>
            <CopyButton icon={<CopyIcon size={16} />} copied="Copied." text={() => code.text}>
              {code.language === 'sql' ? 'Copy the query' : 'Copy the code'}
            </CopyButton>
          </div>
        </>
      )}
    </div>
  );
}

/** Prints the checklist and nothing else of the page. */
function PrintButton() {
  const [isPrinting, print] = useState(false);
  useEffect(() => {
    if (!isPrinting) return;
    document.documentElement.dataset.prints = 'checklist';
    window.print();
    delete document.documentElement.dataset.prints;
    print(false);
  }, [isPrinting]);
  return <Button onClick={() => print(true)}>Print</Button>;
}
