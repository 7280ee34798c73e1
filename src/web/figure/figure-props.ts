/** What a figure gets from its page. */

import type { ReactNode, RefObject } from 'react';
import type { ShareSource } from './controls/FigureMenu';
import type { FigurePart } from './figure-parts';
import type { Run } from './run';
import type { StageTool } from './stage/gestures';

export interface Prediction {
  readonly options: readonly { readonly id: string; readonly text: string; readonly isCorrect: boolean }[];
  /** The learner's answer in this visit. */
  readonly chosenId: string | null;
  readonly onChoose: (id: string) => void;
}

/** The controls that a task needs. */
export interface TaskControls {
  readonly tool: StageTool | null;
  /** A finger scrolls the page unless a tool is picked, so a touch screen picks the tool for a drag. */
  readonly isDrag: boolean;
  /** By id, as are `actions`. */
  readonly knobs: readonly string[];
  readonly actions: readonly string[];
}

/** The task that the learner is at. */
export interface FigureTask {
  /** Changes whenever a task is started. */
  readonly key: number;
  /** A phone shows it with the stage. */
  readonly text: ReactNode;
  /** A phone shows no others until the task is answered. Null for the story. */
  readonly controls: TaskControls | null;
  readonly isAnswered: boolean;
  /** A phone shows it below the task's controls. The page announces it to screen readers, as it does `miss`. */
  readonly answer: string | undefined;
  /** True beside a run that the answer isn't about. */
  readonly isAnswerStale: boolean;
  /** What to say to a wrong move, and the button that leads on. */
  readonly miss: { readonly text: ReactNode; readonly label: string; readonly go: () => void } | null;
  /** Returns to the task's set-up. */
  readonly reset: () => void;
  /** Leads to the next task, or from the last to the article. Null until this one is answered. */
  readonly next: { readonly label: string; readonly go: () => void } | null;
}

export interface FigureProps {
  run: Run;
  /** `lab` adds the advanced controls. `small` omits Details, as on the home page. Defaults to `lesson`. */
  size?: 'lesson' | 'lab' | 'small' | undefined;
  hide?: readonly FigurePart[] | undefined;
  /** Disables faults and knobs. The run can still be played and scrubbed. */
  locked?: boolean | undefined;
  /** Starts with Details open, if the run has a timeline or charts. */
  opensTimeline?: boolean | undefined;
  /** The question that the narration asks, if the run has stops for one. */
  prediction?: Prediction | undefined;
  /** The virtual time at which a property is violated. The scrubber marks it. */
  violationAt?: number | undefined;
  share?: ShareSource | undefined;
  /** Listed in Details, under Your runs. */
  savedRuns?: ReactNode;
  task?: FigureTask | undefined;
  /** The accessible name. Defaults to the scenario's title. */
  label?: string | undefined;
  caption?: ReactNode;
  className?: string | undefined;
}

export interface FigureContentProps extends Omit<FigureProps, 'run' | 'label' | 'caption' | 'className'> {
  figureRef: RefObject<HTMLElement | null>;
  isPresenting: boolean;
}

export function focusMenu(figureRef: RefObject<HTMLElement | null>): void {
  figureRef.current?.querySelector<HTMLElement>('[data-menu]')?.focus({ preventScroll: true });
}

/** For a button that disappears when it is pressed: Play takes the focus, so that the keys keep working. */
export function focusPlay(inFigure: Element | null): void {
  inFigure
    ?.closest('figure')
    ?.querySelector<HTMLElement>('[data-control=Play]')
    ?.focus({ preventScroll: true });
}
