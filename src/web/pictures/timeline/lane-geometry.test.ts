import { expect, it } from 'vitest';
import { type LaneRun, measureLabel, type TimelineLayout } from '#/course/pictures/timeline/drawing';
import { type Box, getOverlap } from '#/web/drawing/place-labels';
import { getLaneGeometry, layOutArrows, type Point } from './lane-geometry';

const layout: TimelineLayout = {
  lanes: [
    { label: 'App', icon: 'server' },
    { label: 'Kitchen', icon: 'server' },
  ],
  charts: [],
  ticks: [],
  length: 400,
  tiers: { above: 0, below: 0 },
};

const createLostMessageRun = (text: string): LaneRun => ({
  label: '',
  status: 'degraded',
  messages: [
    {
      text,
      sender: 0,
      receiver: 1,
      from: 40,
      until: 44,
      fate: 'lost',
      reach: 0.5,
      tone: 'plain',
      isFuture: false,
    },
  ],
  bands: [],
  partitions: [],
  marks: [],
  notes: [],
  series: [],
  cursor: null,
});

it.each(['order 1: two pizzas', 'order 1: two pizzas and a salad'])(
  'keeps the label “%s” off the cross of its lost message on a phone',
  (text) => {
    const geometry = getLaneGeometry(layout, true);
    const createBox = ({ x, y }: Point, size: Box['size']): Box => ({
      at: [(x * geometry.width) / 100, y],
      size,
    });
    const overlaps = layOutArrows(createLostMessageRun(text), geometry).map(
      ({ label, end }) =>
        label && getOverlap(createBox(label, [measureLabel(text), 14]), createBox(end, [12, 12])),
    );
    expect(overlaps).toEqual([0]);
  },
);
