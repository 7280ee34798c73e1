import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import { CheckIcon, cx, useAnnouncement } from '#/web/ui';
import styles from './Result.module.css';

/** A verdict, or the words that stand in its place while there is none. */
export type HeadlineContent = Pick<DesignVerdict, 'headline' | 'caveats'> & Partial<DesignVerdict>;

export function Headline({
  content: { status, isGreen, headline, caveats, problems },
}: {
  content: HeadlineContent;
}) {
  const ref = useAnnouncement<HTMLDivElement>();
  const tone = isGreen ? 'holds' : problems?.[0]?.severity;
  return (
    <div
      ref={ref}
      className={cx(styles.verdict, tone && styles[tone])}
      data-part="verdict"
      data-status={status}
    >
      <h2>
        {isGreen && <CheckIcon size={22} />}
        {headline}
      </h2>
      {caveats.length > 0 && <p>{caveats.join(' ')}</p>}
    </div>
  );
}
