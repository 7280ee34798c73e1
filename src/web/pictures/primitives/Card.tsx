/** White cards with rows of tokens. */

import type { PictureCard, PictureIcon, Token as TokenData } from '#/course/pictures/cards';
import { toneClass } from '#/web/drawing/tones';
import { CARD_ICONS, cx } from '#/web/ui';
import styles from './primitives.module.css';

interface IconProps {
  readonly name: PictureIcon;
  readonly size: number;
}

export function Icon({ name, size }: IconProps) {
  const Component = CARD_ICONS[name];
  return <Component size={size} className={styles.icon ?? ''} aria-hidden="true" />;
}

export function Token({ text, icon, tone, look }: TokenData) {
  return (
    <div className={cx(styles.token, toneClass(tone))} data-look={look}>
      {icon && <Icon name={icon} size={16} />}
      {text}
    </div>
  );
}

export function Card({ icon, title, lists }: PictureCard) {
  return (
    <div className={styles.card}>
      <p className={styles.cardTitle}>
        <Icon name={icon} size={18} />
        {title}
      </p>
      {lists.map(({ label, tokens }) => (
        <div key={label} className={styles.list}>
          <p>{label}</p>
          {tokens.map((token, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a row is a fixed slot.
            <Token key={i} {...token} />
          ))}
        </div>
      ))}
    </div>
  );
}
