/** A word of a sentence that can be changed: a native select, which turns into a text field where a name is asked for. */

import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { normalizeName, removeBidiControls } from '#/engine/designs/normalize-name';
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
  /** Offered beside the field, to save typing. */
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
  useEffect(() => {
    input.current?.focus();
    input.current?.select();
    input.current?.scrollIntoView({ block: 'nearest' });
  }, []);

  useEffect(() => {
    // Closing the field moves what is below it, so a pressed button would be gone before its click.
    function keepFocus(event: MouseEvent): void {
      if ((event.target as Element).closest('button, a')) event.preventDefault();
    }
    function blurOutside(event: MouseEvent): void {
      if (
        !input.current?.parentElement?.contains(event.target as Node) &&
        (event.target as Element).closest('button, a')
      )
        input.current?.blur();
    }
    const listeners = new AbortController();
    addEventListener('mousedown', keepFocus, { signal: listeners.signal });
    addEventListener('click', blurOutside, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, []);

  function close(text: string, byKey: boolean): void {
    // Some browsers blur a field as it is removed.
    if (isClosed.current) return;
    isClosed.current = true;
    onClose(byKey);
    const name = normalizeName(text.trim());
    if (name) option.onEnter(name);
  }
  function handleKeyDown(event: KeyboardEvent<HTMLInputElement>): void {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    close(event.key === 'Enter' ? event.currentTarget.value : '', true);
  }
  return (
    <span className={styles.entry}>
      <input
        ref={input}
        className={styles.input}
        aria-label={label}
        placeholder={label}
        defaultValue={removeBidiControls(option.initial ?? '')}
        enterKeyHint="done"
        maxLength={MAX_NAME_LENGTH}
        autoCapitalize="none"
        spellCheck={false}
        onKeyDown={handleKeyDown}
        onBlur={(event) => close(event.currentTarget.value, false)}
      />
      {option.suggestions && option.suggestions.length > 0 && (
        <span className={styles.suggestions}>
          Or use
          {option.suggestions.map((name) => (
            <button
              key={name}
              type="button"
              tabIndex={-1}
              translate="no"
              className={cx(styles.choice, styles.name)}
              onClick={() => close(name, false)}
            >
              {name}
            </button>
          ))}
        </span>
      )}
    </span>
  );
}

/** Returns a ref for the control that replaces a field, and a function that says whether it then takes the focus. */
function useReturnFocus<Control extends HTMLElement>() {
  const control = useRef<Control>(null);
  const needsFocus = useRef(false);
  useEffect(() => {
    if (needsFocus.current) control.current?.focus();
    needsFocus.current = false;
  });
  const setNeedsFocus = (value: boolean) => {
    needsFocus.current = value;
  };
  return [control, setNeedsFocus] as const;
}

/** A name that turns into its field when pressed. */
export function TypedName({ label, option }: { label: string; option: TextOption }) {
  const [isTyping, setIsTyping] = useState(false);
  const [button, setNeedsFocus] = useReturnFocus<HTMLButtonElement>();
  function close(byKey: boolean): void {
    setNeedsFocus(byKey);
    setIsTyping(false);
  }
  if (isTyping) return <TextEntry label={label} option={option} onClose={close} />;
  return (
    <button
      ref={button}
      type="button"
      translate="no"
      className={cx(styles.choice, styles.name)}
      aria-label={`Rename “${option.initial}”`}
      onClick={() => setIsTyping(true)}
    >
      {option.initial}
    </button>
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
  const [select, setNeedsFocus] = useReturnFocus<HTMLSelectElement>();
  const typing = textOptions[typingIndex];
  if (typing) {
    const close = (byKey: boolean) => {
      setNeedsFocus(byKey);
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
