/** Lazy wrappers for MDX components that few lessons use and that need JavaScript. */

import { clientLazy } from '#/web/ui/client-lazy';
import styles from './lazy-components.module.css';

const lazyChecklist = clientLazy<object>(() => import('../checklist/Checklist').then((m) => m.Checklist));

export function Checklist() {
  const Component = lazyChecklist.useComponent();
  return Component ? <Component /> : <div className={styles.placeholder} />;
}
