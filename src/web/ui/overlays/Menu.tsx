/**
 * A menu button with arrow-key, Home, End and typeahead navigation. Use `renderTrigger` for a custom button,
 * or `ref.open(element)` to open it programmatically, such as on a long press.
 */
import {
  type KeyboardEvent,
  type ReactNode,
  type Ref,
  type RefObject,
  useImperativeHandle,
  useRef,
} from 'react';
import { Button, type ButtonProps } from '../buttons/Button';
import { cx } from '../cx';
import { CheckIcon } from '../icons';
import { getShortcutKey } from '../shortcut-key';
import styles from './Menu.module.css';
import popoverStyles from './Popover.module.css';
import { usePopover } from './use-popover';

const NAVIGATION_KEYS: Record<string, (index: number, count: number) => number> = {
  ArrowDown: (index, count) => (index + 1) % count,
  ArrowUp: (index, count) => (index - 1 + count) % count,
  Home: () => 0,
  End: (_, count) => count - 1,
};

function groupByHeading(items: readonly MenuEntry[]) {
  const groups: { heading?: string; actions: MenuAction[] }[] = [{ actions: [] }];
  for (const entry of items) {
    if ('heading' in entry) groups.push({ ...entry, actions: [] });
    else groups.at(-1)?.actions.push(entry);
  }
  return groups.filter(({ actions }) => actions.length > 0);
}

function MenuItems({
  items,
  hasColumns,
  close,
}: Pick<MenuProps, 'items' | 'hasColumns'> & { close: () => void }) {
  const list = useRef<HTMLDivElement>(null);

  function handleKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Tab') {
      event.preventDefault();
      close();
      return;
    }
    const elements = [...(list.current?.querySelectorAll<HTMLElement>('[role^="menuitem"]') ?? [])];
    const index = elements.indexOf(document.activeElement as HTMLElement);
    const move = NAVIGATION_KEYS[event.key];
    const next = move ? elements[move(index, elements.length)] : findByTypeahead(event, elements, index);
    if (!next) return;
    event.preventDefault();
    // The page has shortcuts of its own.
    event.stopPropagation();
    next.focus();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the items take focus; this handler only moves it between them.
    <div ref={list} className={cx(styles.list, hasColumns && styles.columns)} onKeyDown={handleKeyDown}>
      {groupByHeading(items).map(({ heading, actions }) => (
        <div
          key={heading ?? ''}
          {...(heading && { role: 'group', 'aria-label': heading })}
          className={styles.group}
        >
          {heading && (
            <p aria-hidden="true" className={styles.heading}>
              {heading}
            </p>
          )}
          {actions.map((action) => (
            <MenuItem key={action.id} action={action} close={close} />
          ))}
        </div>
      ))}
    </div>
  );
}

function MenuItem({ action, close }: { action: MenuAction; close: () => void }) {
  const { id, label, icon, aside, checked, unavailable, onSelect } = action;
  function handleClick(): void {
    if (unavailable) return;
    close();
    onSelect();
  }
  return (
    <button
      type="button"
      {...(checked === undefined
        ? { role: 'menuitem' }
        : { role: 'menuitemcheckbox', 'aria-checked': checked })}
      aria-disabled={unavailable}
      data-item={id}
      tabIndex={-1}
      className={styles.item}
      onClick={handleClick}
    >
      <span className={styles.icon}>{checked ? <CheckIcon size={18} /> : icon}</span>
      <span>{label}</span>
      {aside && <span className={styles.aside}>{aside}</span>}
    </button>
  );
}

/** Returns the next item whose label starts with the pressed letter. */
function findByTypeahead(
  event: KeyboardEvent,
  elements: HTMLElement[],
  index: number,
): HTMLElement | undefined {
  if (event.key.length !== 1 || event.key === ' ' || event.ctrlKey || event.metaKey || event.altKey) return;
  const letter = event.key.toLowerCase();
  const candidates = [...elements.slice(index + 1), ...elements.slice(0, index + 1)];
  const findByPrefix = (prefix: string) =>
    candidates.find((element) => element.textContent?.trim().toLowerCase().startsWith(prefix));
  // The typed character comes first, because the menu may be translated.
  return findByPrefix(letter) ?? findByPrefix(getShortcutKey(event));
}

export interface MenuAction {
  id: string;
  label: string;
  icon?: ReactNode;
  /** A shortcut or value shown at the end of the item. */
  aside?: ReactNode;
  /** Makes the item a checkbox. */
  checked?: boolean | undefined;
  /** Disables the item but keeps it focusable. */
  unavailable?: boolean | undefined;
  onSelect: () => void;
}

/** An action, or a heading for the actions that follow. */
export type MenuEntry = MenuAction | { heading: string };

/** Props that a custom trigger must spread on its button. */
interface MenuTrigger {
  ref: RefObject<HTMLButtonElement | null>;
  popoverTarget: string;
  'aria-haspopup': 'menu';
  'aria-expanded': boolean;
  onKeyDown: (event: KeyboardEvent) => void;
}

export interface MenuHandle {
  open: (anchor?: HTMLElement) => void;
  close: () => void;
}

export interface MenuProps extends Omit<ButtonProps, 'children' | 'ref' | 'popoverTarget'> {
  /** The button text and the menu's accessible name. */
  label: string;
  items: readonly MenuEntry[];
  align?: 'start' | 'end' | undefined;
  /** Puts the items under each heading in a column of their own, if the window is wide enough. */
  hasColumns?: boolean | undefined;
  renderTrigger?: (trigger: MenuTrigger) => ReactNode;
  ref?: Ref<MenuHandle>;
}

export function Menu({
  label,
  items,
  align = 'start',
  hasColumns,
  renderTrigger,
  ref,
  ...button
}: MenuProps) {
  const { id, open, panel, trigger, show, hide } = usePopover({
    align,
    onOpen: () => {
      panel.current?.querySelector<HTMLElement>('[role^="menuitem"]')?.focus();
    },
  });
  useImperativeHandle(ref, () => ({ open: show, close: hide }));

  const triggerProps: MenuTrigger = {
    ref: trigger,
    popoverTarget: id,
    'aria-haspopup': 'menu',
    'aria-expanded': open,
    onKeyDown: (event) => {
      if (event.key !== 'ArrowDown' || open) return;
      event.preventDefault();
      show();
    },
  };
  return (
    <>
      {renderTrigger ? (
        renderTrigger(triggerProps)
      ) : (
        <Button {...button} {...triggerProps}>
          {label}
        </Button>
      )}
      <div ref={panel} id={id} popover="auto" role="menu" aria-label={label} className={popoverStyles.panel}>
        {open && <MenuItems items={items} hasColumns={hasColumns} close={hide} />}
      </div>
    </>
  );
}
