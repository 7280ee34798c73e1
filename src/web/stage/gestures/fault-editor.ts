/** What the stage's gestures can change. Clicks, tools, menus and the keyboard all go through a `FaultEditor`. */

import type { MessageName, Micros, NodeId } from '#/engine/sim';
import type { Crack, StageLink, StageModel, StageNode } from '../model/stage-model';
import type { TurnableClocks } from '../motion/draw-timers-and-dials';

/** `menu` opens the target's list of actions. */
export type StageTool = 'crash' | 'partition' | 'delay' | 'drop' | 'menu';

export type Target =
  | { readonly type: 'node'; readonly node: StageNode }
  | { readonly type: 'link'; readonly link: StageLink }
  | { readonly type: 'crack'; readonly crack: Crack }
  | { readonly type: 'message'; readonly message: MessageName }
  /** The button that is drawn in a browser's window. */
  | { readonly type: 'button' };

export interface StageAction {
  /** The tool that does it. */
  readonly tool: StageTool;
  readonly label: string;
  /** Identifies it in a menu. Defaults to the label. */
  readonly id?: string;
  /** Set if its tool could mean this as well as its first action, and so opens a menu. */
  readonly isAlternative?: boolean;
  apply(): void;
}

/** A change that is being dragged. */
interface DraggedChange {
  /** Shows the end of the try that letting go would give. */
  showResult(): void;
  finish(): void;
}

export interface FaultEditor {
  readonly turnableClocks: TurnableClocks;
  /** False if faults end by themselves, and so have no Repair button. */
  readonly canRepair: boolean;
  /** Set if a click on a node without a tool could be meant for another fault than a crash. It then opens a menu. */
  readonly asksForNodeFault?: boolean;
  /** A click without a tool does the first. */
  listActions(model: StageModel, target: Target): readonly StageAction[];
  /** Lists the crashes between two steps of a node. Slow, so only its menu asks for them. */
  listCrashPoints?(node: NodeId): readonly StageAction[];
  cut(links: readonly StageLink[]): void;
  /** @returns Also the nearest offset that the clock can have. */
  dragClock(node: NodeId, offsetUs: Micros): DraggedChange & { readonly offsetUs: Micros };
  cancelDrag(): void;
}
