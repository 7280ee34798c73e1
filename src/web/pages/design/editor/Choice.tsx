/** A word of a sentence that can be changed: a native select, which turns into a text field where a name is asked for. */

import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { ChevronDownIcon, cx } from '#/web/ui';
import styles from './Choice.module.css';

const MAX_NAME_LENGTH = 60;

export interface Option<Value> {
  readonly value: Value;
  readonly label: string;
  /** Shown after the label in the list only. */
  readonly hint?: string | undefined;
}

/** An entry of the list that asks for a text. */
export interface TextOption {
  readonly label: string;
  readonly initial?: string;
  readonly suggestions?: readonly string[];
  readonly onEnter: (text: string) => void;
}

interface ChoiceProps<Value> {
  /** Names what it sets. */
  label: string;
  /** Compared as JSON. */
  value: Value;
  options: readonly Option<NoInfer<Value>>[];
  onChange: (value: Value) => void;
  textOptions?: readonly TextOption[];
  /** The one of `textOptions` that is open at first. */
  startsTyping?: TextOption | undefined;
  /** `name` is the designer's own word, and `default` an option that was left alone. */
  tone?: 'name' | 'default' | undefined;
}

export const toOptions = (names: readonly string[]): Option<string>[] =>
  names.map((name) => ({ value: name, label: name }));

function TextEntry({
  label,
  option,
  onClose,
}: {
  label: string;
  option: TextOption;
  onClose: (byKey: boolean) => void;
}) {
  const input = useRef<HTMLInputElement>(null);
  const isClosed = useRef(false);
  const listId = useId();
  useEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);

  function close(text: string, byKey: boolean): void {
    // Some browsers blur a field as it is removed.
    if (isClosed.current) return;
    isClosed.current = true;
    onClose(byKey);
    if (text.trim()) option.onEnter(text.trim());
  }
  function handleKeyDown(event: KeyboardEvent<HTMLInputElement>): void {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    close(event.key === 'Enter' ? event.currentTarget.value : '', true);
  }
  return (
    <>
      <input
        ref={input}
        className={styles.input}
        aria-label={label}
        placeholder={label}
        defaultValue={option.initial}
        list={listId}
        maxLength={MAX_NAME_LENGTH}
        autoCapitalize="none"
        spellCheck={false}
        onKeyDown={handleKeyDown}
        onBlur={(event) => close(event.currentTarget.value, false)}
      />
      <datalist id={listId}>
        {option.suggestions?.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </>
  );
}

export function Choice<const Value>({
  label,
  value,
  options,
  onChange,
  textOptions = [],
  startsTyping,
  tone,
}: ChoiceProps<Value>) {
  const [typingIndex, setTypingIndex] = useState(startsTyping ? textOptions.indexOf(startsTyping) : -1);
  const select = useRef<HTMLSelectElement>(null);
  const needsFocus = useRef(false);
  useEffect(() => {
    if (needsFocus.current) select.current?.focus();
    needsFocus.current = false;
  });
  const typing = textOptions[typingIndex];
  if (typing) {
    const close = (byKey: boolean) => {
      needsFocus.current = byKey;
      setTypingIndex(-1);
    };
    return <TextEntry label={label} option={typing} onClose={close} />;
  }

  const toId = (data: unknown) => JSON.stringify(data ?? null);
  // A file may name something that doesn't exist.
  const current = options.find((option) => toId(option.value) === toId(value)) ?? {
    value,
    label: String(value),
  };
  const listed: readonly Option<Value>[] = options.includes(current) ? options : [current, ...options];
  function choose(index: number): void {
    const option = listed[index];
    if (option) onChange(option.value);
    else setTypingIndex(index - listed.length);
  }
  return (
    <span className={cx(styles.choice, tone && styles[tone === 'name' ? 'name' : 'quiet'])}>
      <span aria-hidden="true" translate={tone === 'name' ? 'no' : undefined}>
        {current.label}
      </span>
      {tone !== 'name' && <ChevronDownIcon size={13} />}
      <select
        ref={select}
        aria-label={label}
        value={toId(value)}
        onChange={(event) => choose(event.target.selectedIndex)}
      >
        {listed.map((option) => (
          <option key={toId(option.value)} value={toId(option.value)}>
            {option.hint ? `${option.label} (${option.hint})` : option.label}
          </option>
        ))}
        {textOptions.map((option) => (
          <option key={option.label}>{option.label}</option>
        ))}
      </select>
    </span>
  );
}
