/** The buttons over the drawing. They inspect a node, link or message, or apply the picked fault tool to it. */

import { type DOMAttributes, type KeyboardEvent, memo, useEffect, useRef } from 'react';
import type { Cards } from '#/engine/scenario/cards';
import type { Command, NodeId } from '#/engine/sim';
import type { Selection } from '#/web/player';
import { cx, getShortcutKey, RestartIcon } from '#/web/ui';
import { getMessageInterventions, getNodeInterventions, type Intervention } from '../controls/interventions';
import { applyNow } from '../faults/fault-actions';
import { useFaultPicker } from '../faults/fault-picker';
import { getToolAction, type Target } from '../faults/tools';
import { formatMessageRoute, formatNode } from '../format/names';
import { type Run, useRun, useRunState } from '../run';
import { getCardHeader } from './card-headers';
import { describeViews } from './describe-card';
import {
  type Box,
  centerBox,
  getDistance,
  getPointAt,
  inflate,
  minBy,
  type Point,
  sumOverlaps,
  toPath,
} from './geometry';
import type { PlacedMessage } from './message-layout';
import styles from './Stage.module.css';
import type { Scene } from './StageDrawing';
import type { StageLayout } from './stage-layout';
import { getRestartBox, RESTART_SIZE } from './stage-layout';

const HANDLE_SIZE = { width: 28, height: 28 };
const HANDLE_STEP = 8;
/** Makes a message's button at least 24 px high, as WCAG 2.5.8 requires. */
const MESSAGE_MARGIN = 2;
const MESSAGE_STATES = { 'in flight': 'on its way', held: 'held', waiting: 'waiting at the receiver' };

type Handlers = DOMAttributes<Element>;

interface TargetsProps {
  scene: Scene;
  cards: Cards;
  isMoving: boolean;
  /** Empty while the run plays, because a moving button can't be clicked. */
  messages: readonly PlacedMessage[];
  onInspect: ((selection: NonNullable<Selection>) => void) | undefined;
  /** Called with the commands of the target under the pointer, or with null. */
  onPreview: (commands: readonly Command[] | null) => void;
}

interface TargetItem {
  readonly target: Target;
  readonly name: string;
  readonly box: Box;
  readonly label: string;
  readonly selection: NonNullable<Selection>;
  readonly shortcuts?: readonly Intervention[];
  /** SVG path data of a link, all of which can be clicked. */
  readonly path?: string;
}

/** Returns the box at the link's handle or, if a message covers that, the nearest free one along the link. */
function placeLinkButton(
  { handle, points, length }: StageLayout['links'][number],
  obstacles: readonly Box[],
): Box {
  if (sumOverlaps(centerBox(handle, HANDLE_SIZE), obstacles) === 0) return centerBox(handle, HANDLE_SIZE);
  const count = Math.floor(length / HANDLE_STEP);
  const candidates = Array.from({ length: count }, (_, i) => getPointAt(points, i * HANDLE_STEP));
  const getCost = (point: Point) =>
    sumOverlaps(centerBox(point, HANDLE_SIZE), obstacles) + getDistance(point, handle);
  return centerBox(minBy([handle, ...candidates], getCost) ?? handle, HANDLE_SIZE);
}

function getTargetItems(
  run: Run,
  { layout, links }: Scene,
  cards: Cards,
  messages: readonly PlacedMessage[],
): TargetItem[] {
  const { scenario } = run;
  const view = run.view();
  const nodeItems = cards.nodes.flatMap((card): TargetItem[] => {
    const [node, box] = [view.nodes.find(({ id }) => id === card.id), layout.nodes.get(card.id)];
    if (!node || !box) return [];
    const details = [getCardHeader(card, view, scenario).captions[0], describeViews(card.views)];
    const label = `${formatNode(scenario, node.id)}: ${details.filter(Boolean).join('; ')}`;
    const shortcuts = getNodeInterventions(node, scenario);
    return [
      {
        target: { type: 'node', node },
        name: node.id,
        box,
        label,
        selection: { on: 'node', id: node.id },
        shortcuts,
      },
    ];
  });
  const messageItems = messages.flatMap(({ message: { source, key, text }, point, label }): TargetItem[] =>
    source
      ? [
          {
            target: { type: 'message', message: source },
            name: key,
            box: label ? inflate(label, MESSAGE_MARGIN) : centerBox(point, HANDLE_SIZE),
            label: `${formatMessageRoute(run, source)}, ${MESSAGE_STATES[source.status]}: ${text}`,
            selection: { on: 'message', entry: source.entry },
            shortcuts: getMessageInterventions(source, scenario),
          },
        ]
      : [],
  );
  const obstacles = [...layout.boxes, ...messageItems.map(({ box }) => box)];
  const linkItems = links.map(({ link, faultText }): TargetItem => {
    const { key, a, b, points } = link;
    const label = `Link between ${formatNode(scenario, a)} and ${formatNode(scenario, b)}`;
    return {
      target: { type: 'link', a, b },
      name: key,
      box: placeLinkButton(link, obstacles),
      label: faultText ? `${label}: ${faultText}` : label,
      selection: { on: 'link', link: { from: a, to: b } },
      path: toPath(points),
    };
  });
  return [...nodeItems, ...linkItems, ...messageItems];
}

/** During playback, the buttons' names follow the events, but not every tick of a countdown. */
export const Targets = memo(
  TargetButtons,
  (a, b) => a.isMoving && b.isMoving && a.scene === b.scene && a.onInspect === b.onInspect,
);

function TargetButtons({ scene, cards, messages, onInspect, onPreview }: TargetsProps) {
  const run = useRun();
  const picker = useFaultPicker();
  const tool = picker?.tool ?? null;
  const selectionKey = useRunState((s) => JSON.stringify(s.selection));
  const ref = useRef<HTMLDivElement>(null);
  const { layout } = scene;
  const view = run.view();

  useEffect(() => {
    if (tool === null) return;
    ref.current?.querySelector('button')?.focus({ preventScroll: true });
    return () => onPreview(null);
  }, [tool, onPreview]);

  const toStyle = ({ x, y, width, height }: Box) => ({
    left: x * layout.scale,
    top: y * layout.scale,
    width: width * layout.scale,
    height: height * layout.scale,
  });
  const focusCard = (id: NodeId | undefined) =>
    [...(ref.current?.querySelectorAll<HTMLElement>('[data-hit-target=node]') ?? [])]
      .find(({ dataset }) => id === undefined || dataset.name === id)
      ?.focus({ preventScroll: true });

  const items = getTargetItems(run, scene, cards, messages).flatMap((item) => {
    const { target, selection, shortcuts } = item;
    if (tool === null) {
      const onClick = () => {
        run.select(selection);
        onInspect?.(selection);
      };
      const onKeyDown = (event: KeyboardEvent) => {
        const shortcut = shortcuts?.find(({ shortcutKey }) => shortcutKey === getShortcutKey(event));
        if (!shortcut || event.ctrlKey || event.metaKey || event.altKey) return;
        event.preventDefault();
        event.stopPropagation();
        // A dropped message takes its button with it.
        if (shortcut.command.verb === 'drop') focusCard(undefined);
        run.dispatch(shortcut.command);
      };
      return { ...item, handlers: { onClick, onKeyDown } as Handlers };
    }
    const action = getToolAction(tool, target, view, run);
    if (!action) return [];
    const handlers: Handlers = {
      onClick: () => picker?.apply(action),
      onPointerEnter: () => onPreview(action.commands),
      onPointerLeave: () => onPreview(null),
    };
    return { ...item, label: action.label, handlers };
  });

  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div
      ref={ref}
      role="group"
      aria-label="The network"
      className={styles.targets}
      data-part={tool ? 'fault-targets' : undefined}
    >
      <svg className={styles.layer} viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
        {items.map(
          ({ name, path, handlers }) =>
            path && <path key={name} className={styles.linkArea} d={path} {...handlers} />,
        )}
      </svg>
      {items.map(({ target, name, box, label, selection, handlers }) => (
        <button
          key={`${target.type} ${name}`}
          type="button"
          className={cx(
            styles.target,
            styles[target.type],
            tool ? styles.valid : JSON.stringify(selection) === selectionKey && styles.selected,
          )}
          // biome-ignore lint/nursery/noInlineStyles: rendered only in the browser, where the CSP allows it.
          style={toStyle(box)}
          data-hit-target={target.type}
          data-name={name}
          aria-label={label}
          title={tool ? label : undefined}
          {...handlers}
        />
      ))}
      {tool === null &&
        cards.nodes.map(({ id }) => {
          const box = layout.nodes.get(id);
          if (!box || view.nodes.find((node) => node.id === id)?.status !== 'crashed') return null;
          const { left, top } = toStyle(getRestartBox(box, layout));
          return (
            <button
              key={id}
              type="button"
              className={styles.restart}
              // biome-ignore lint/nursery/noInlineStyles: as above.
              style={{ left, top, ...RESTART_SIZE }}
              aria-label={`Restart ${formatNode(run.scenario, id)}`}
              onClick={() => {
                focusCard(id);
                applyNow(run, [{ verb: 'restart', node: id }]);
              }}
            >
              <RestartIcon size={14} />
              Restart
            </button>
          );
        })}
    </div>
  );
}
