// biome-ignore-all lint/nursery/noInlineStyles: the positioned elements are never prerendered.
/** The stage with the gestures, buttons and menus that break a run by hand. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { formatNode } from '#/engine/presentation/labels';
import { getCurvePoint } from '#/web/drawing/geometry';
import { circlePath, path } from '#/web/drawing/shapes';
import type { Player } from '#/web/player';
import { attachUnits, cx, Menu, type MenuEntry, type MenuHandle } from '#/web/ui';
import { getCrackHandle } from '../marks/place-tags';
import { formatLink, type StageModel } from '../model/stage-model';
import type { Motion } from '../motion/draw-motion';
import { canTurnClock, placeHands } from '../motion/draw-timers-and-dials';
import { usePlayer, usePlayerState } from '../player-context';
import { Stage } from '../Stage';
import styles from '../Stage.module.css';
import { type StageFit, StageView, toPixels, useMotion, useStageModel } from '../StageView';
import type { FaultEditor, StageAction, StageTool, Target } from './fault-editor';
import { type Drag, drawHighlight, findDial, findDrag, findTarget, previewDrag } from './gestures';
import { TargetsStart } from './TargetsStart';
import { useStagePointer } from './use-stage-pointer';

interface FaultStageProps {
  tool: StageTool | null;
  /** True until the tool is first used. Its targets are highlighted meanwhile. */
  isToolNew: boolean;
  editor: FaultEditor;
  /** Called after a fault or a repair. */
  onAct: () => void;
  /** Changes what is drawn, such as a person's mood. Must keep its identity between renders. */
  adjustModel?: ((model: StageModel) => StageModel) | undefined;
  /** Draws above the stage, without taking its gestures. */
  renderOverlay?: ((model: StageModel, fit: StageFit, motion: Motion) => ReactNode) | undefined;
}

/** Fills its parent, which must have a size. */
export function FaultStage(props: FaultStageProps) {
  return <Stage>{(fit) => <FaultGestures {...props} fit={fit} />}</Stage>;
}

/** A target that stands still, and so can have a button. The keyboard reaches a message through its link. */
type FixedTarget = Exclude<Target, { type: 'message' | 'button' }>;

function getTargetPoint(target: FixedTarget, model: StageModel): Point {
  if (target.type === 'node') return target.node.place.at;
  return target.type === 'crack'
    ? getCrackHandle(target.crack, model)
    : getCurvePoint(target.link.segment, target.link.bend, 0.5);
}

const getTargetKey = (target: FixedTarget): string => {
  if (target.type === 'node') return target.node.id;
  const links = target.type === 'link' ? [target.link] : target.crack.links;
  return `${target.type} ${links.map(({ a, b }) => `${a} ${b}`).join()}`;
};

function getTargetName(player: Player, target: Target): string {
  switch (target.type) {
    case 'node':
      return formatNode(player.scenario, target.node.id);
    case 'link':
      return `link ${formatLink(player, target.link)}`;
    case 'crack':
      return 'partition';
    case 'message':
    case 'button':
      return target.type;
  }
}

function listTargets(model: StageModel, tool: StageTool | null): readonly FixedTarget[] {
  const links = model.links.filter(({ isQuiet }) => !isQuiet || tool === 'drop' || tool === 'menu');
  return [
    ...(tool === 'drop' ? [] : model.nodes).map((node) => ({ type: 'node', node }) as const),
    ...(tool === null || tool === 'crash' ? [] : links).map((link) => ({ type: 'link', link }) as const),
    ...model.cracks
      .filter(({ phase }) => phase === 'present')
      .map((crack) => ({ type: 'crack', crack }) as const),
  ];
}

/** Decides what picking a target does with a tool: apply one action, or open a menu of them. */
function useFaultActions(model: StageModel, editor: FaultEditor, { tool, onAct }: FaultStageProps) {
  const player = usePlayer();
  const [menu, setMenu] = useState<{ label: string; items: readonly MenuEntry[] }>({
    label: 'Faults',
    items: [],
  });
  const menuRef = useRef<MenuHandle>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the menu's actions belong to the run for which it was opened.
  useEffect(() => menuRef.current?.close(), [player]);

  /** Returns the one action that a click does, or several to choose from. */
  function getActions(target: Target, withTool = tool): readonly StageAction[] {
    const actions = editor.listActions(model, target);
    if (withTool === 'menu') return actions;
    if (target.type === 'crack') return actions;
    if (withTool !== null) {
      const matching = actions.filter((action) => action.tool === withTool);
      return withTool === 'drop'
        ? matching
        : matching.filter(({ isAlternative }, i) => i === 0 || isAlternative);
    }
    return target.type === 'node' && editor.asksForNodeFault ? actions : actions.slice(0, 1);
  }

  function act(target: Target, anchor: HTMLElement, withTool = tool): void {
    const actions = getActions(target, withTool);
    const apply = (action: StageAction) => {
      action.apply();
      onAct();
    };
    if (actions[0] && actions.length === 1 && withTool !== 'menu') return apply(actions[0]);
    if (actions.length === 0) return;
    const toItem = (action: StageAction) => ({
      id: action.id ?? action.label,
      label: attachUnits(action.label),
      onSelect: () => apply(action),
    });
    player.pause();
    setMenu({
      label: `Faults of ${getTargetName(player, target)}`,
      items: [
        ...actions.map(toItem),
        { heading: `Crash ${getTargetName(player, target)} right after it…` },
        ...(target.type === 'node' && withTool === 'menu'
          ? (editor.listCrashPoints?.(target.node.id) ?? []).map(toItem)
          : []),
      ],
    });
    menuRef.current?.open(anchor);
  }

  return { getActions, opensMenu: tool === 'menu', act, menuProps: { ...menu, ref: menuRef } };
}

interface OverlayProps {
  model: StageModel;
  scale: number;
  actions: ReturnType<typeof useFaultActions>;
}

/** An invisible button on a target, for keyboards and screen readers. */
function TargetButton({ target, model, scale, actions }: OverlayProps & { target: FixedTarget }) {
  const player = usePlayer();
  const [first, second] = actions.getActions(target);
  if (!first) return null;
  const hasMenu = second !== undefined || actions.opensMenu;
  const [width, height] = target.type === 'node' ? target.node.place.size : [40, 40];
  return (
    <button
      type="button"
      className={styles.target}
      style={{
        ...toPixels(getTargetPoint(target, model), scale),
        width: width * scale,
        height: height * scale,
      }}
      aria-label={hasMenu ? `Faults of ${getTargetName(player, target)}` : first.label}
      aria-haspopup={hasMenu ? 'menu' : undefined}
      data-target={getTargetKey(target)}
      onClick={(event) => event.detail === 0 && actions.act(target, event.currentTarget)}
    />
  );
}

interface HoverHintProps extends OverlayProps {
  target: Target;
  point: Point;
  editor: FaultEditor;
  tool: StageTool | null;
}

/** Says what a click or a drag would do to the target under the mouse. */
function HoverHint({ target, point, tool, editor, model, scale, actions }: HoverHintProps) {
  const [first, second] = actions.getActions(target);
  const canTurn = tool === null && findDial(model, point, editor);
  const translate = `${(-100 * point[0]) / model.size[0]}% ${point[1] > model.size[1] - 60 ? '-140%' : '22px'}`;
  const text = [second || actions.opensMenu ? 'Choose a fault' : first?.label, canTurn && 'drag its hand'];
  return (
    <span
      className={styles.hint}
      style={{ ...toPixels(point, scale), translate }}
      aria-hidden="true"
      data-part="stage-hint"
    >
      {text.filter(Boolean).join(', or ')}
    </span>
  );
}

function FaultGestures({ fit, ...props }: FaultStageProps & { fit: StageFit }) {
  const { tool, editor, isToolNew, onAct, adjustModel, renderOverlay } = props;
  const player = usePlayer();
  const model = useStageModel(fit.layout);
  const [drag, setDrag] = useState<Drag | null>(null);
  const { turned } = drag ?? {};
  const drawnModel = useMemo(
    () => previewDrag(adjustModel?.(model) ?? model, turned),
    [model, adjustModel, turned],
  );
  const { turnableClocks } = editor;
  const motion = useMotion(drawnModel, fit.layout, { turnableClocks });
  const isPlaying = usePlayerState((s) => s.mode === 'playing');
  // The grips on the clocks' hands follow a seek, even one that passes no event.
  usePlayerState((s) => s.mode === 'paused' && s.at);
  const dragStart = useRef<{ model: StageModel; now: number } | null>(null);
  const anchorRef = useRef<HTMLSpanElement>(null);
  const actions = useFaultActions(model, editor, props);
  const isDrawing = tool === 'partition';

  function getTarget(point: Point, withTool = tool): Target | null {
    // A tap that is meant for a link must not drop the message that happens to pass.
    const messages = withTool === 'drop' && isPlaying ? [] : motion.placeMessages(player.now());
    return findTarget(model, messages, point, withTool);
  }

  function actAt(target: Target, point: Point, withTool = tool): void {
    const anchor = anchorRef.current;
    if (!anchor) return;
    const { left, top } = toPixels(point, fit.scale);
    anchor.style.translate = `${left}px ${top}px`;
    actions.act(target, anchor, withTool);
  }

  const { handlers, hoverPoint } = useStagePointer(model, {
    canTouchDrag: isDrawing,
    findTarget: getTarget,
    onClick: actAt,
    onContextMenu(point) {
      const target = getTarget(point, 'menu');
      if (target) actAt(target, point, 'menu');
      return target !== null;
    },
    onDrag(line) {
      dragStart.current ??= { model, now: player.now() };
      const next = findDrag(editor, dragStart.current.model, line, tool, dragStart.current.now);
      next?.showResult?.();
      setDrag(next);
    },
    onDragEnd(line) {
      const start = dragStart.current;
      dragStart.current = null;
      setDrag(null);
      if (!start) return;
      if (!line) return editor.cancelDrag();
      findDrag(editor, start.model, line, tool, start.now)?.finish();
      onAct();
    },
  });

  const hovered = hoverPoint && getTarget(hoverPoint);
  const canAct = hovered !== null && actions.getActions(hovered).length > 0;
  const targets = listTargets(model, tool);
  const highlights = [
    ...(tool && isToolNew
      ? targets.filter(({ type }) => tool === 'menu' || type === (tool === 'crash' ? 'node' : 'link'))
      : []
    ).flatMap(drawHighlight),
    ...(tool === 'drop' && isToolNew && !isPlaying ? motion.placeMessages(player.now()) : []).map(({ at }) =>
      path(circlePath(at, 30), { fill: '--plum', opacity: 0.25 }),
    ),
    ...(canAct ? drawHighlight(hovered) : []),
  ];
  const overlay = { model, scale: fit.scale, actions };

  return (
    <>
      <StageView
        fit={fit}
        model={drawnModel}
        motion={motion}
        highlights={highlights}
        foreground={drag?.preview}
        showsAllLinks={tool === 'drop' || tool === 'menu'}
        isRepairable={!drag && editor.canRepair}
        handlers={handlers}
        className={cx(styles.breakable, canAct && styles.pointing, isDrawing && styles.drawingMode)}
      >
        {renderOverlay?.(drawnModel, fit, motion)}
        <TargetsStart tool={isToolNew ? tool : null} />
        {targets.map((target) => (
          <TargetButton key={getTargetKey(target)} target={target} {...overlay} />
        ))}
        {placeHands(model, player.now())
          .filter(({ node }) => canTurnClock(turnableClocks, node))
          .map(({ node, at }) => (
            <span
              key={node}
              className={styles.grip}
              style={isPlaying ? undefined : toPixels(at, fit.scale)}
              hidden={isPlaying}
              data-grip=""
            />
          ))}
        <span ref={anchorRef} className={styles.anchor} />
        {hoverPoint && canAct && (
          <HoverHint target={hovered} point={hoverPoint} tool={tool} editor={editor} {...overlay} />
        )}
      </StageView>
      <Menu {...actions.menuProps} hasColumns renderTrigger={() => null} />
    </>
  );
}
