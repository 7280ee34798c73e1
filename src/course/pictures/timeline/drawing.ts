/** The JSON of a timeline. Every `at`, `from` and `until` is a position on the time axis, from 0 to 100. */

import type { Status } from '#/engine/results/result';
import { textWidth } from '#/engine/text-metrics';
import type { Tick } from '../../axis';
import type { PictureIcon } from '../cards';
import type { Tone } from '../computed-picture';

/** The least width of the time axis when it is horizontal, in pixels. Narrower timelines run downwards. */
export const MIN_AXIS_WIDTH = 636;

/** The column of names left of a horizontal axis, in pixels. `TimelineFigure.module.css` leaves room for it. */
export const NAME_WIDTH = 124;

/** Returns the width in pixels of a message's label, in the largest font that `TimelineFigure.module.css` gives it. */
export const measureLabel = (text: string): number => textWidth(text, 14, true);

interface TimelineItem {
  readonly tone: Tone;
  /** True if it happens after the current step. It keeps its place, so that the rest doesn't move. */
  readonly isFuture: boolean;
}

export interface TimelineMessage extends TimelineItem {
  readonly text: string;
  /** Indices of lanes. */
  readonly sender: number;
  readonly receiver: number;
  readonly from: number;
  readonly until: number;
  readonly fate: 'delivered' | 'lost' | 'in flight';
  /** How far it gets towards the receiver, from 0 to 1. */
  readonly reach: number;
}

/** A state of a lane, or a shaded period of all charts. */
export interface TimelineBand extends TimelineItem {
  readonly text: string;
  readonly row: number;
  readonly from: number;
  readonly until: number;
  readonly isSolid: boolean;
}

/** A period in which the network is split between the lane `row` and the next lane. */
interface TimelinePartition extends Omit<TimelineItem, 'tone'> {
  readonly row: number;
  readonly from: number;
  readonly until: number;
}

interface TimelineMark extends TimelineItem {
  readonly icon: PictureIcon;
  readonly row: number;
  readonly at: number;
}

export interface NotePlacement {
  readonly edge: 'above' | 'below';
  readonly side: 'left' | 'right';
  /** 0 is next to the drawing, and 1 further out. */
  readonly tier: number;
}

export interface TimelineNote extends TimelineItem, NotePlacement {
  readonly title: string;
  readonly text: string;
  /** The index of a lane or chart. Fractional for a message that is lost between two lanes. */
  readonly row: number;
  readonly at: number;
}

export interface TimelineSeries {
  readonly label: string;
  readonly tone: Tone;
  /** At equal distances from the start of the axis to its end. Null where there is no data. */
  readonly values: readonly (number | null)[];
}

/** One run. */
export interface LaneRun {
  readonly label: string;
  readonly status: Status;
  readonly messages: readonly TimelineMessage[];
  readonly bands: readonly TimelineBand[];
  readonly partitions: readonly TimelinePartition[];
  readonly marks: readonly TimelineMark[];
  readonly notes: readonly TimelineNote[];
  /** The series of each chart. */
  readonly series: readonly (readonly TimelineSeries[])[];
  /** The position of the current step, or null at the end. */
  readonly cursor: number | null;
}

export interface TimelineLane {
  readonly label: string;
  readonly icon: PictureIcon;
}

/** What all frames share, so that neither the size nor a scale changes with the controls. */
export interface TimelineLayout {
  /** A timeline has either lanes or charts. */
  readonly lanes: readonly TimelineLane[];
  readonly charts: readonly { readonly title: string; readonly max: number; readonly maxLabel: string }[];
  /** Empty unless time is to scale. */
  readonly ticks: readonly Tick[];
  /** The length of the time axis that the busiest run needs, in pixels. */
  readonly length: number;
  /** The number of tiers of notes at each edge. */
  readonly tiers: Readonly<Record<NotePlacement['edge'], number>>;
}
