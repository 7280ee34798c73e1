import type { ComponentProps, ReactNode } from 'react';
import { cx } from '#/web/ui';
import styles from './Controls.module.css';

interface OptionButtonProps extends ComponentProps<'button'> {
  isPicked: boolean;
  isHeldBack?: boolean | undefined;
}

/** Picks a tool, a moment or an option. Unlike a radio button, it also acts when it is already picked. */
export const OptionButton = ({ isPicked, isHeldBack, ...button }: OptionButtonProps) => (
  <button
    {...button}
    type="button"
    className={cx(styles.option, isHeldBack && styles.heldBack)}
    aria-pressed={isPicked}
    inert={isHeldBack}
  />
);

interface OptionRowProps {
  label: string;
  children: ReactNode;
}

export const OptionRow = ({ label, children }: OptionRowProps) => (
  <fieldset className={styles.group}>
    <legend>{label}</legend>
    <div className={styles.options}>{children}</div>
  </fieldset>
);
