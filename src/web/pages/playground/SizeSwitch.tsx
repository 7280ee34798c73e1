import type { Playground } from '#/course/playground/playground';
import { Link } from '#/web/router';
import styles from './PlaygroundPage.module.css';
import { formatPlaygroundName } from './playground-name';

interface SizeSwitchProps {
  slug: string;
  sizes: NonNullable<Playground['sizes']>;
  /** Null for the lesson's own size. */
  current: number | null;
}

/** Leads to a playground's sizes. Its links drop the settings, which may name nodes that another size lacks. */
export function SizeSwitch({ slug, sizes: { label, own, larger }, current }: SizeSwitchProps) {
  return (
    <nav aria-label={label} className={styles.sizes}>
      {label}
      {[null, ...larger.map(({ size }) => size)].map((size) => (
        <Link
          key={size}
          to={`/playground/#${formatPlaygroundName(slug, size)}`}
          aria-label={`${size ?? own} ${label.toLowerCase()}`}
          aria-current={size === current}
        >
          {size ?? own}
        </Link>
      ))}
    </nav>
  );
}
