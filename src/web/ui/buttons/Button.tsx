import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import { cx } from '../cx';
import styles from './Button.module.css';

interface ButtonAppearance {
  variant?: 'primary' | 'plain' | 'quiet' | undefined;
  /** Shown before the label. */
  icon?: ReactNode;
  /** Large and round, for the main action of a page or a card. */
  isLarge?: boolean;
}

export interface ButtonProps extends ButtonAppearance, ComponentProps<'button'> {
  /** Sets `aria-pressed`, for toggle buttons. */
  pressed?: boolean | undefined;
  /**
   * Disables the button with `aria-disabled`, so it keeps focus. Prefer this to `disabled` for a button that
   * can disable itself, such as Undo.
   */
  unavailable?: boolean | undefined;
}

/** A text button. Use `primary` once per view, and `quiet` for actions that should not compete with the text. */
export function Button({
  variant = 'plain',
  icon,
  isLarge,
  pressed,
  unavailable,
  className,
  onClick,
  type = 'button',
  children,
  ...rest
}: ButtonProps) {
  function handleClick(event: MouseEvent<HTMLButtonElement>): void {
    if (unavailable) event.preventDefault();
    else onClick?.(event);
  }
  return (
    <button
      {...rest}
      type={type}
      className={cx(styles.button, styles[variant], isLarge && styles.large, className)}
      aria-pressed={pressed ?? rest['aria-pressed']}
      aria-disabled={unavailable || rest['aria-disabled']}
      onClick={handleClick}
    >
      {icon}
      {children}
    </button>
  );
}

/** A link styled as a button. Use it for navigation only. */
export type ButtonLinkProps = ButtonAppearance &
  ComponentProps<'a'> & {
    href: string;
  };

export function ButtonLink({
  variant = 'plain',
  icon,
  isLarge,
  className,
  children,
  ...rest
}: ButtonLinkProps) {
  return (
    <a {...rest} className={cx(styles.button, styles[variant], isLarge && styles.large, className)}>
      {icon}
      {children}
    </a>
  );
}

export interface ButtonRowProps {
  label?: string | undefined;
  className?: string | undefined;
  children: ReactNode;
}

/** A wrapping row of buttons. With a label it becomes an ARIA group. */
export function ButtonRow({ label, className, children }: ButtonRowProps) {
  const classes = cx(styles.row, className);
  if (label === undefined) return <div className={classes}>{children}</div>;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put the label on screen as a legend.
    <div role="group" aria-label={label} className={classes}>
      {children}
    </div>
  );
}

export interface IconButtonProps extends Omit<ButtonProps, 'children' | 'aria-label'> {
  label: string;
  icon: ReactNode;
}

/** A square icon-only button. `label` is its accessible name and should describe the action. */
export function IconButton({ label, className, variant = 'quiet', ...rest }: IconButtonProps) {
  return <Button {...rest} variant={variant} aria-label={label} className={cx(styles.square, className)} />;
}
