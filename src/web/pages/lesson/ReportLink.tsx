/** Links to the repository's form for a new issue, with the lesson and any story's run filled in. The learner submits it there. */

import { useEffect, useRef, useState } from 'react';
import { createReportUrl } from './create-report-url';
import { useLesson } from './LessonContext';
import { createShareSource } from './players/share-source';

const NEAR_MARGIN = '600px';

export function ReportLink({ repository, term }: { repository: string; term: string }) {
  const { story, base } = useLesson();
  const ref = useRef<HTMLAnchorElement>(null);
  const [href, setHref] = useState(() => createReportUrl(repository, { term }));
  // Encoding a run is asynchronous and too slow for every frame, so it happens whenever the link comes near.
  useEffect(() => {
    const observer = new IntersectionObserver(
      async (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        const runUrl =
          story &&
          (await createShareSource(story.introPlayer, base)
            .createLink()
            .catch(() => null));
        setHref(
          createReportUrl(repository, { term, lessonUrl: location.origin + location.pathname, runUrl }),
        );
      },
      { rootMargin: NEAR_MARGIN },
    );
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, [story, base, repository, term]);
  return (
    <a ref={ref} href={href} target="_blank" rel="noreferrer">
      Report a mistake
    </a>
  );
}
