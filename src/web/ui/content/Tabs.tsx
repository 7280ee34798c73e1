/** A row of tabs with arrow-key navigation. The caller renders each panel, with the props of `getPanelProps`. */

import type { KeyboardEvent } from 'react';
import { cx } from '../cx';
import styles from './Tabs.module.css';

interface TabsProps<Value extends string> {
  /** Unique on the page. */
  id: string;
  label: string;
  tabs: readonly { readonly value: Value; readonly label: string }[];
  value: Value;
  onChange: (value: Value) => void;
  className?: string | undefined;
}

const KEY_OFFSETS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 };

export const getPanelProps = (tabsId: string, value: string, selected: string) => ({
  id: `${tabsId}-${value}-panel`,
  role: 'tabpanel',
  'aria-labelledby': `${tabsId}-${value}`,
  hidden: value !== selected,
});

export function Tabs<Value extends string>({
  id,
  label,
  tabs,
  value,
  onChange,
  className,
}: TabsProps<Value>) {
  function handleKeyDown(event: KeyboardEvent): void {
    const offset = KEY_OFFSETS[event.key];
    const next = offset && tabs.at((tabs.findIndex((tab) => tab.value === value) + offset) % tabs.length);
    if (!next) return;
    event.preventDefault();
    onChange(next.value);
    document.getElementById(`${id}-${next.value}`)?.focus();
  }
  return (
    <div role="tablist" aria-label={label} className={cx(styles.tabs, className)} onKeyDown={handleKeyDown}>
      {tabs.map((tab) => (
        <button
          key={tab.value}
          id={`${id}-${tab.value}`}
          type="button"
          role="tab"
          className={styles.tab}
          aria-selected={tab.value === value}
          tabIndex={tab.value === value ? 0 : -1}
          onClick={() => onChange(tab.value)}
        >
          {tab.label}
        </button>
      ))}
    </div>
  );
}
