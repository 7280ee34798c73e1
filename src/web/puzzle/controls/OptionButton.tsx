import type { ComponentProps, ReactNode } from 'react';
import { cx, useAnnouncement } from '#/web/ui';
import styles from './Controls.module.css';

interface OptionButtonProps extends Omit<ComponentProps<'button'>, 'ref'> {
  isPicked: boolean;
  /** Hides it. It is announced when this becomes false. */
  isHeldBack?: boolean | undefined;
}

/** Picks a tool, a moment or an option. Unlike a radio button, it also acts when it is already picked. */
export function OptionButton({ isPicked, isHeldBack, ...button }: OptionButtonProps) {
  const ref = useAnnouncement<HTMLButtonElement>({
    read: ({ textContent }) => (isHeldBack === false ? `Another option: ${textContent}` : ''),
  });
  return (
    <button
      {...button}
      ref={ref}
      type="button"
      className={cx(styles.option, isHeldBack && styles.heldBack)}
      aria-pressed={isPicked}
      inert={isHeldBack}
    />
  );
}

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
