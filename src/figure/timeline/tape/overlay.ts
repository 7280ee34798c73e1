/** What a figure may draw over the operations of its tape, and say beside them, without the tape knowing what it is. */

import type { ComponentType, ReactNode } from 'react';
import type { Entry } from '#/sim';
import type { RelationOf } from './causal-relation';
import type { Frame, Lanes } from './frame';
import type { Box, LabelCandidate, PlacedLabel } from './place-labels';
import type { CallBar } from './span-layout';

interface OverlayProps {
  calls: readonly CallBar[];
  frame: Frame;
  /** The clip that ends at the cursor, as a reference. */
  past: string;
}

/** A new object is a new drawing. */
export interface Overlay {
  readonly getLabelCandidates: (calls: readonly CallBar[], frame: Frame) => LabelCandidate[];
  readonly Marks: ComponentType<OverlayProps>;
}

/** The stamps of one window. */
export interface StampPlan {
  readonly labelCandidates: readonly LabelCandidate[];
  /** Where no words may stand. */
  readonly taken: readonly Box[];
  /** What stands whether there is room for words or not. Clipped to the plot. */
  readonly under: (relationOf: RelationOf) => ReactNode;
  /** Renders the labels that were placed, on top of the timeline. */
  readonly over: (placed: readonly PlacedLabel[], relationOf: RelationOf) => ReactNode;
}

/** A new object is a new drawing. */
export interface StampLayer {
  /** `crowded`: the window has more in it than can be drawn one by one. */
  readonly plan: (trace: readonly Entry[], frame: Frame, lanes: Lanes, crowded: boolean) => StampPlan;
}
