import type { LaneRun, TimelineLayout } from '#/course/pictures/timeline/drawing';

/** What the articles' lanes and charts draw. */
export interface TimelineDrawing {
  readonly layout: TimelineLayout;
  readonly run: LaneRun;
}

/** Leaves empty what isn't given. */
export const createDrawing = (layout: Partial<TimelineLayout>, run: Partial<LaneRun>): TimelineDrawing => ({
  layout: { lanes: [], charts: [], ticks: [], length: 0, tiers: { above: 0, below: 0 }, ...layout },
  run: {
    label: '',
    status: 'ok',
    messages: [],
    bands: [],
    partitions: [],
    marks: [],
    notes: [],
    series: [],
    cursor: null,
    ...run,
  },
});
