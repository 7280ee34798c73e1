/** A non-modal panel that opens from a button, and closes on Escape or an outside click. */
import { type ReactNode, useId } from 'react';
import { Button, type ButtonProps } from '../buttons/Button';
import { cx } from '../cx';
import styles from './Popover.module.css';
import { usePopover } from './use-popover';

export interface PopoverProps extends Omit<ButtonProps, 'children' | 'popoverTarget'> {
  /** The button text and the panel's accessible name. */
  label: ReactNode;
  align?: 'start' | 'end' | undefined;
  /** A function receives a close callback and the open state. */
  children: ReactNode | ((close: () => void, open: boolean) => ReactNode);
}

export function Popover({ label, align = 'start', children, ...button }: PopoverProps) {
  const buttonId = useId();
  const { id, open, panel, trigger, hide } = usePopover({ align });
  return (
    <>
      <Button {...button} id={buttonId} ref={trigger} popoverTarget={id} aria-expanded={open}>
        {label}
      </Button>
      {/* biome-ignore lint/a11y/useSemanticElements: it is not part of a form. */}
      <div
        ref={panel}
        id={id}
        popover="auto"
        role="group"
        aria-labelledby={buttonId}
        className={cx(styles.panel, styles.wide)}
      >
        {typeof children === 'function' ? children(hide, open) : children}
      </div>
    </>
  );
}
