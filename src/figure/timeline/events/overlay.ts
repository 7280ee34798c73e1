/** What a figure may draw over the operations of its tape, and say beside them, without the tape knowing what it is. */

import type { ComponentType, ReactNode } from 'react';
import type { Entry } from '#/sim';
import type { RelationOf } from './causal-relation';
import type { Box, LabelCandidate, PlacedLabel } from './place-labels';
import type { CallBar } from './span-layout';
import type { Lanes, Viewport } from './viewport';

interface OverlayProps {
  calls: readonly CallBar[];
  viewport: Viewport;
  /** The clip that ends at the cursor, as a reference. */
  elapsedClip: string;
}

/** A new object is a new drawing. */
export interface Overlay {
  readonly getLabelCandidates: (calls: readonly CallBar[], viewport: Viewport) => LabelCandidate[];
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
  readonly plan: (trace: readonly Entry[], viewport: Viewport, lanes: Lanes, crowded: boolean) => StampPlan;
}
