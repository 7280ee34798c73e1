/** The JSON of a scene. Every `at`, `from` and `until` is a position on the time axis, from 0 to 100. */

import type { Status } from '#/engine/results/result';
import type { PictureIcon } from '../cards';
import type { Tone } from '../computed-picture';

/** The least width of the time axis when it is horizontal, in pixels. Narrower scenes run downwards. */
export const MIN_AXIS_WIDTH = 636;

/** The column of names left of a horizontal axis, in pixels. `Scene.module.css` leaves room for it. */
export const NAME_WIDTH = 124;

/** Estimates a label's width in pixels, at 14 px in bold. */
export const estimateWidth = (text: string): number => Math.ceil(text.length * 7);

interface SceneItem {
  readonly tone: Tone;
  /** True if it happens after the current step. It keeps its place, so that the rest doesn't move. */
  readonly isFuture: boolean;
}

export interface SceneMessage extends SceneItem {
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
export interface SceneBand extends SceneItem {
  readonly text: string;
  readonly row: number;
  readonly from: number;
  readonly until: number;
  readonly isSolid: boolean;
}

/** A period in which the network is split between the lane `row` and the next lane. */
interface ScenePartition extends Omit<SceneItem, 'tone'> {
  readonly row: number;
  readonly from: number;
  readonly until: number;
}

interface SceneMark extends SceneItem {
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

export interface SceneNote extends SceneItem, NotePlacement {
  readonly title: string;
  readonly text: string;
  /** The index of a lane or chart. Fractional for a message that is lost between two lanes. */
  readonly row: number;
  readonly at: number;
}

export interface SceneSeries {
  readonly label: string;
  readonly tone: Tone;
  /** At equal distances from the start of the axis to its end. Null where there is no data. */
  readonly values: readonly (number | null)[];
}

/** One run. */
export interface LaneRun {
  readonly label: string;
  readonly status: Status;
  readonly messages: readonly SceneMessage[];
  readonly bands: readonly SceneBand[];
  readonly partitions: readonly ScenePartition[];
  readonly marks: readonly SceneMark[];
  readonly notes: readonly SceneNote[];
  /** The series of each chart. */
  readonly series: readonly (readonly SceneSeries[])[];
  /** The position of the current step, or null at the end. */
  readonly cursor: number | null;
}

export interface SceneLane {
  readonly label: string;
  readonly icon: PictureIcon;
}

/** What all frames share, so that neither the size nor a scale changes with the controls. */
export interface SceneLayout {
  /** A scene has either lanes or charts. */
  readonly lanes: readonly SceneLane[];
  readonly charts: readonly { readonly title: string; readonly max: number; readonly maxLabel: string }[];
  /** Empty unless time is to scale. */
  readonly ticks: readonly { readonly at: number; readonly label: string }[];
  /** The length of the time axis that the busiest run needs, in pixels. */
  readonly length: number;
  /** The number of tiers of notes at each edge. */
  readonly tiers: Readonly<Record<NotePlacement['edge'], number>>;
}
