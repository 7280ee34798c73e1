/** The home page. `boot/boot.js` decides before the first paint whether it shows where to continue. */
import { lessons } from 'virtual:lessons';
import { type ReactNode, useEffect } from 'react';
import { formatCount } from '#/engine/text';
import { countDone, formatDone } from '#/web/pages/course/learning-paths';
import { NextSteps } from '#/web/pages/course/NextSteps';
import { PathLink } from '#/web/pages/course/PathLink';
import { getLessonDrawing, Thumbnail } from '#/web/pages/course/Thumbnail';
import { emptyProgress, useAllProgress, useHasStartedCourse } from '#/web/progress';
import { Link } from '#/web/router';
import { ArrowRightIcon } from '#/web/ui';
import styles from './HomePage.module.css';
import { TOPIC_VIEW_BOX, topics } from './topics';

export function HomePage({ hero }: { hero: ReactNode }) {
  const hasStarted = useHasStartedCourse();
  const progress = useAllProgress() ?? emptyProgress;
  useEffect(() => {
    // Keep the boot script's choice until progress has loaded.
    if (hasStarted === null) return;
    if (hasStarted) document.documentElement.dataset.visitor = 'returning';
    else delete document.documentElement.dataset.visitor;
  }, [hasStarted]);
  return (
    <>
      <div className={styles.resume}>
        <NextSteps />
      </div>
      {hero}
      <section className={styles.section}>
        <div className={styles.heading}>
          <h2>Pick a topic, and break it</h2>
          <MoreLink to="/course/">{`All ${lessons.length} lessons`}</MoreLink>
        </div>
        <ul className={styles.topics}>
          {topics.map(({ title, description, slug, drawing, topic }) => (
            <li key={title}>
              <PathLink path={topic} to={topic.url}>
                <Thumbnail drawing={drawing} viewBox={TOPIC_VIEW_BOX} className={styles.wideDrawing} />
                <Thumbnail drawing={getLessonDrawing(slug)} className={styles.narrowDrawing} />
                <h3>{title}</h3>
                <small>
                  {countDone(topic, progress) > 0
                    ? formatDone(topic, progress)
                    : formatCount(topic.lessons.length, 'lesson')}
                </small>
                <p>{description}</p>
              </PathLink>
            </li>
          ))}
        </ul>
      </section>
    </>
  );
}

function MoreLink({ to, children }: { to: string; children: string }) {
  return (
    <Link to={to} className={styles.more}>
      {children} <ArrowRightIcon size={16} />
    </Link>
  );
}
