import { Tile } from '#/web/pages/course/Tiles';
import { INCIDENT_SLUG } from '#/web/pages/review/practice-answers';
import { emptyProgress, type LessonStatus, type Progress, useAllProgress } from '#/web/progress';
import { sitePages } from '#/web/router/site-pages';
import { incidents } from '../../../../lessons/incidents';
import { getIncidentPath, listIncidentAnswers } from './incident-answers';

function getStatus(answeredCount: number): LessonStatus {
  if (answeredCount === 0) return 'new';
  return answeredCount < incidents.length ? 'started' : 'done';
}

/** Returns the path of the first incident without an answer, and how far the learner is. */
export function summarizeIncidents(progress: Progress) {
  const open = incidents.filter(({ id }) => listIncidentAnswers(progress, id).length === 0);
  const answeredCount = incidents.length - open.length;
  return {
    to: open[0] ? `/${getIncidentPath(open[0].id)}` : '/incidents/',
    note:
      answeredCount > 0
        ? `${answeredCount} of ${incidents.length} answered`
        : `${incidents.length} incidents`,
    status: getStatus(answeredCount),
  };
}

export function IncidentsTile() {
  return (
    <Tile
      {...summarizeIncidents(useAllProgress() ?? emptyProgress)}
      slug={INCIDENT_SLUG}
      title={sitePages.incidents.title}
      description="From symptoms to the cause"
    />
  );
}
