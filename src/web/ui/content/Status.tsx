import type { ComponentProps } from 'react';
import { useAnnouncement } from '../announcer';

/** An ordinary paragraph, whose text is [announced](../announcer.ts) when the reader's action has changed it. */
export function Status(props: Omit<ComponentProps<'p'>, 'ref'>) {
  const ref = useAnnouncement<HTMLParagraphElement>();
  return <p data-part="status" {...props} ref={ref} />;
}
