import type { Micros, NodeId } from '#/engine/sim';
import type { Run } from '../run';
import type { TurnableClocks } from './draw-motion';
import { applySetting, inject, previewSetting, type Setting } from './edit-faults';
import {
  createDelay,
  cutLinks,
  listActions,
  listCrashPointActions,
  type StageAction,
  type Target,
} from './stage-actions';
import type { StageLink, StageModel } from './stage-model';

/** A change that is being dragged. */
export interface DraggedChange {
  /** Shows the end of the try that letting go would give. */
  showResult(): void;
  finish(): void;
}

/** What the stage's gestures change. A figure edits its run, and a puzzle its list of moves. */
export interface FaultEditor {
  readonly turnableClocks: TurnableClocks;
  /** False if faults end by themselves, and so have no Repair button. */
  readonly canRepair: boolean;
  /** Set if a click on a node without a tool could be meant for another fault than a crash. It then opens a menu. */
  readonly asksForNodeFault?: boolean;
  /** A click without a tool does the first. */
  listActions(model: StageModel, target: Target): readonly StageAction[];
  listCrashPoints?(node: NodeId): readonly StageAction[];
  cut(links: readonly StageLink[]): void;
  /** @param side Where the link bends: 1 for the right of its `segment`, or −1. */
  dragDelay(link: StageLink, delayUs: Micros, side: number): DraggedChange;
  dragSetting(setting: Setting): DraggedChange;
  cancelDrag(): void;
}

export const createFaultEditor = (run: Run): FaultEditor => ({
  turnableClocks: true,
  canRepair: true,
  listActions: (model, target) => listActions(run, model, target),
  listCrashPoints: (node) => listCrashPointActions(run, node),
  cut: (links) => cutLinks(run, links),
  dragDelay(link, delayUs, side) {
    const command = createDelay(link, delayUs, side);
    return { showResult: () => run.tries?.previewFault(command), finish: () => inject(run, command) };
  },
  dragSetting: (setting) => ({
    showResult: () => previewSetting(run, setting),
    finish: () => applySetting(run, setting),
  }),
  cancelDrag: () => run.tries?.cancelPreview(),
});
