// biome-ignore-all lint/nursery/noInlineStyles: the piles are never prerendered.
/** Draws a play on the stage, with a button for each pile of waiting messages. */

import { type CSSProperties, use, useEffect, useMemo } from 'react';
import { findDecidingEvent, listLostMessages } from '#/course/puzzles/deciding-event';
import { formatMove } from '#/course/puzzles/describe-play';
import { createMessageMove, type NetworkMove } from '#/course/puzzles/manual-network';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import type { Point } from '#/engine/contracts';
import type { Entry } from '#/engine/sim';
import {
  clamp,
  getDirection,
  getDistanceToSegment,
  interpolate,
  move,
  subtract,
} from '#/web/drawing/geometry';
import { PenContext } from '#/web/drawing/pen';
import { placeLabel } from '#/web/drawing/place-labels';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { circlePath, drawGlyph, group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import type { Player } from '#/web/player';
import { TargetsStart } from '#/web/stage/gestures/TargetsStart';
import { getBodyPath } from '#/web/stage/marks/draw-marks';
import { listMarkBoxes } from '#/web/stage/marks/mark-boxes';
import { placeTags } from '#/web/stage/marks/place-tags';
import { createStageModel, findRoute, type StageModel } from '#/web/stage/model/stage-model';
import { drawFall } from '#/web/stage/motion/draw-losses';
import { drawMessage } from '#/web/stage/motion/draw-message';
import { drawTimersAndDials } from '#/web/stage/motion/draw-timers-and-dials';
import { PlayerProvider, usePlayer } from '#/web/stage/player-context';
import { Stage } from '#/web/stage/Stage';
import { type StageFit, StageView, toPixels } from '#/web/stage/StageView';
import { attachUnits, cx } from '#/web/ui';
import { createPlayPlayer } from '../playback/create-play-player';
import { withReaction } from './draw-result';
import { placeNodeActions } from './node-actions';
import styles from './PlayStage.module.css';
import { drawPileContent, listPileBoxes, type Pile, placePiles, RING_SIZE } from './place-piles';
import { ResultLayer } from './ResultLayer';
import { type AnimationFrame, useMoveAnimation } from './use-move-animation';

/** How long the last move stays in sight with its sentence, before the result takes their room. */
const LAST_MOVE_MS = 900;

interface PlayStageProps {
  play: Play;
  /** Without it, the piles can't be pressed. */
  onMove?: ((move: NetworkMove) => void) | undefined;
  /** Called instead of `onMove` for a message that may not be dropped. */
  onDropRefused?: () => void;
  /** What pressing a pile does. Defaults to `deliver`. */
  gesture?: 'deliver' | 'drop';
  /** The id of a move whose pile draws attention. */
  suggestedMove?: string | undefined;
  /** Set at the end of a play. */
  outcome?: PuzzleOutcome | undefined;
  /** Delays `onShown` after an animated move. */
  isLastMove?: boolean;
  /** Called when the stage has caught up with a play. */
  onShown?: (play: Play) => void;
}

/** It stays inside its ring, where it hides no label. */
const DROP_SIGN: readonly Shape[] = [
  path(circlePath([0, 0], RING_SIZE / 2 - 3), { fill: '--surface', opacity: 0.7 }),
  {
    type: 'text',
    text: 'drop',
    at: [0, 0],
    size: 13,
    isBold: true,
    align: 'middle',
    fill: '--plum-text',
    halo: '--surface',
  },
];

/** Draws a message in a ring that points to its receiver, and says so if a tap drops it. */
function drawPile(pile: Pile, isActive: boolean, isDropping: boolean): readonly Shape[] {
  const [x, y] = getDirection(pile.way);
  const stroke = isActive ? '--plum' : '--edge';
  const radius = RING_SIZE / 2 - 1;
  const nose = path(`M${radius - 6} -12l17 12l-17 12z`, { fill: stroke });
  return [
    group([0, 0], [nose], { rotation: (Math.atan2(y, x) * 180) / Math.PI }),
    path(circlePath([0, 0], radius), {
      fill: '--surface',
      stroke,
      width: isActive ? 2.5 : 1.2,
      ...(isDropping && { dash: [5, 6] }),
    }),
    ...drawPileContent(pile),
    ...(isDropping ? DROP_SIGN : []),
  ];
}

/** Shows where a pile belongs, if there was no room on its wire. */
const drawWay = ({ way, at }: Pile): Shape[] =>
  getDistanceToSegment(at, way) > RING_SIZE / 2
    ? [path(polylinePath([way[0], at, way[1]]), { stroke: '--plum', width: 1.5, dash: [1, 5], opacity: 0.8 })]
    : [];

function drawFlights(
  model: StageModel,
  { flights, getProgress }: AnimationFrame,
  piles: readonly Pile[],
): Shape[] {
  const progress = getProgress();
  const eased = progress * progress * (3 - 2 * progress);
  return flights.flatMap(({ sent, token, isLost }) => {
    const route = findRoute(model, sent);
    if (!route) return [];
    const pile = piles.find(({ messages }) => messages[0].sent.id === sent.id);
    const { shapes } = (pile?.drawing ?? drawMessage(token)).body;
    if (isLost) return drawFall(shapes, pile?.at ?? route.getPoint(0.4, 0), 1, progress);
    const at = interpolate([pile?.at ?? route.getPoint(0, 0), route.getPoint(1, 0)], eased);
    return group(at, shapes, { scale: 0.45 + 0.55 * clamp((1 - progress) / 0.3) });
  });
}

const DARKNESS = '#0d1116';

/** Blacks a crashing node out, and throws its disk away if that is lost. */
function drawCrash({ nodes, size }: StageModel, { crash, getProgress }: AnimationFrame): Shape[] {
  const place = nodes.find(({ id }) => id === crash?.node)?.place;
  if (!place) return [];
  const progress = getProgress();
  const opacity = clamp(4 * (1 - progress));
  const blackout = path(getBodyPath(place, 1), { fill: DARKNESS, opacity: 0.7 * opacity });
  if (crash?.disk !== 'lost') return [blackout];
  const side = place.at[0] < size[0] / 2 ? 1 : -1;
  const at = move(place.at, [150 * side * progress, 190 * progress * (progress - 0.7)]);
  const disk = drawGlyph('disk', [0, 0], 56, '--plum');
  return [blackout, group(at, [disk], { rotation: 100 * side * progress, opacity })];
}

const PIN_SIZE: Point = [30, 30];

/** Finds a free corner of the node or the message that the deciding event is about. */
function placePin(entry: Entry, play: Play, model: StageModel, piles: readonly Pile[]): Point | undefined {
  const host = play.network.scenario.nodes.find(({ id }) => id === entry.node)?.host;
  const box =
    entry.type === 'sent'
      ? piles.find(({ messages }) => messages.some(({ sent }) => sent.id === entry.id))
      : model.nodes.find(({ id }) => id === (host ?? entry.node))?.place;
  if (!box) return undefined;
  const corners = [-0.5, 0.5].flatMap((y) =>
    [0.5, -0.5].map((x) => move(box.at, [x * box.size[0], y * box.size[1]])),
  );
  return placeLabel(
    corners,
    PIN_SIZE,
    [...listMarkBoxes(model.marks), ...placeTags(model), ...listPileBoxes(piles)],
    model.size,
  );
}

/** Lists the player's own message if it was lost: that of the last move, or at the end all, with a deciding loss. */
function listShownLosses(play: Play, hasEnded: boolean, decidingEntry: Entry | undefined) {
  const movedIds = play.moves.flatMap((made) => ('message' in made ? made.message.sent.id : []));
  return (hasEnded ? play.path : [play])
    .flatMap(listLostMessages)
    .filter(({ sent }) => movedIds.includes(sent.id) || sent.id === decidingEntry?.id);
}

/** The stage's own tag for a planned crash comes from a try, which a play doesn't have. */
function withPlannedCrashes(model: StageModel): StageModel {
  const tag = { text: 'will crash', look: 'plum' } as const;
  const isArmed = (node: string) => model.view.nodes.some(({ id, armed }) => id === node && armed);
  return { ...model, nodes: model.nodes.map((node) => (isArmed(node.id) ? { ...node, tag } : node)) };
}

interface FittedStageProps extends PlayStageProps {
  fit: StageFit;
  decidingEntry: Entry | undefined;
  frame: AnimationFrame;
  /** Stands at the end of the move, whose marks the piles must avoid. */
  finalPlayer: Player;
}

function FittedStage({
  play,
  onMove,
  onDropRefused,
  gesture = 'deliver',
  suggestedMove,
  outcome,
  decidingEntry,
  fit,
  frame,
  finalPlayer,
}: FittedStageProps) {
  const { layout, scale } = fit;
  const { textFactor } = use(PenContext);
  const player = usePlayer();
  const reaction = outcome?.reaction;
  const model = useMemo(
    () => withReaction(withPlannedCrashes(createStageModel(player, layout)), reaction),
    [player, layout, reaction],
  );
  const canAct = onMove !== undefined;
  const nodeActions = useMemo(() => (canAct ? placeNodeActions(play, layout) : []), [play, layout, canAct]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the places are those of one layout.
  const placements = useMemo(() => new WeakMap<Play, readonly Pile[]>(), [layout]);
  const earlierPiles = (play.previous && placements.get(play.previous)) ?? [];
  const piles = useMemo(() => {
    const previous = placements.get(play) ?? (play.previous ? placements.get(play.previous) : []);
    const lost = listShownLosses(play, outcome !== undefined, decidingEntry);
    const placed = placePiles(play, createStageModel(finalPlayer, layout), scale, previous, lost);
    placements.set(play, placed);
    return placed;
  }, [play, finalPlayer, layout, scale, placements, outcome, decidingEntry]);
  const legalMoves = useMemo(() => play.listMoves().map(({ id }) => id), [play]);

  const countSent = ({ messages }: Pile) =>
    messages.filter(({ sent }) => sent.id < frame.view.entries).length;
  const shownPiles = piles.filter((pile) => countSent(pile) > 0 && !pile.isLost);
  const losses = piles.filter(({ isLost }) => isLost && frame.isOver);
  const pinAt = decidingEntry && placePin(decidingEntry, play, model, piles);
  const draw = () => [
    ...drawTimersAndDials(model, frame.view.at + frame.getProgress() * (frame.untilUs - frame.view.at)),
    ...drawFlights(model, frame, earlierPiles),
    ...drawCrash(model, frame),
  ];
  return (
    <StageView
      fit={fit}
      model={model}
      motion={{ draw }}
      isAnimating={!frame.isOver}
      highlights={shownPiles.flatMap(drawWay)}
      foreground={losses.map((pile) => group(pile.at, drawPileContent(pile)))}
    >
      {nodeActions.map(({ move: action, place, tag }) => (
        <button
          key={action.id}
          type="button"
          className={cx(styles.node, action.id === suggestedMove && styles.suggested)}
          style={{
            ...toPixels(place.at, scale),
            width: place.size[0] * scale,
            height: place.size[1] * scale,
          }}
          data-move={action.id}
          onClick={() => onMove?.(action)}
        >
          <span
            style={{
              ...toPixels(move(subtract(tag.at, place.at), place.size, 0.5), scale),
              fontSize: Math.max(12, 14 * scale * textFactor),
            }}
          >
            {action.action.label}
          </span>
        </button>
      ))}
      <TargetsStart tool={gesture === 'drop' ? gesture : null} />
      {shownPiles.map((pile) => {
        const [message] = pile.messages;
        const pileMove = createMessageMove(gesture, message);
        const isActive = onMove !== undefined && legalMoves.includes(pileMove.id);
        const isNew = frame.isAnimated && message.sent.id >= (play.previous?.view.entries ?? 0);
        const [width, height] = pile.targetSize;
        const sender = toPixels(subtract(pile.way[0], pile.at), scale);
        const count = countSent(pile);
        const style = {
          ...toPixels(pile.at, scale),
          width: width * scale,
          height: height * scale,
          '--sender': `${sender.left}px ${sender.top}px`,
        } as CSSProperties;
        return (
          <button
            key={message.content}
            type="button"
            className={cx(
              styles.pile,
              isNew && styles.new,
              pileMove.id === suggestedMove && styles.suggested,
            )}
            style={style}
            aria-label={`${formatMove(play, pileMove)}${count > 1 ? `, one of ${count}` : ''}`}
            aria-disabled={!isActive}
            tabIndex={isActive ? 0 : -1}
            data-move={pileMove.id}
            onClick={() => {
              if (isActive) onMove(pileMove);
              else if (gesture === 'drop') onDropRefused?.();
            }}
          >
            <svg viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`} aria-hidden="true">
              <SvgShapes shapes={drawPile(pile, isActive, isActive && gesture === 'drop')} />
            </svg>
          </button>
        );
      })}
      {reaction && (
        <ResultLayer
          model={model}
          fit={fit}
          occupied={[...listPileBoxes(piles), ...(pinAt ? [{ at: pinAt, size: PIN_SIZE }] : [])]}
          reaction={reaction}
        />
      )}
      {pinAt && (
        <span className={cx(styles.pin, styles.placed)} style={toPixels(pinAt, scale)} aria-hidden="true">
          !
        </span>
      )}
    </StageView>
  );
}

/** Tells the event that the stage marks with the same pin, for the frame's sentence. Nothing if the outcome names none. */
export function DecidingEvent({ play, outcome }: Pick<PlayStageProps, 'play' | 'outcome'>) {
  const event = useMemo(() => findDecidingEvent(play, outcome), [play, outcome]);
  return (
    event && (
      <strong className={styles.event} data-part="deciding-event">
        <span className={styles.pin} aria-hidden="true">
          !
        </span>{' '}
        {attachUnits(event.caption)}
      </strong>
    )
  );
}

/** Fills its parent, which must have a size. A play that follows from the last by one move is animated. */
export function PlayStage(props: PlayStageProps) {
  const { play, outcome, isLastMove, onShown } = props;
  const frame = useMoveAnimation(play);
  const { view, isOver } = frame;
  const finalPlayer = useMemo(() => createPlayPlayer(play), [play]);
  const player = useMemo(
    () => (isOver ? finalPlayer : createPlayPlayer(play, view.index)),
    [play, view, isOver, finalPlayer],
  );
  const pausesFirst = isLastMove && frame.isAnimated;
  useEffect(() => {
    if (!isOver) return;
    if (!pausesFirst) return onShown?.(play);
    const timer = setTimeout(() => onShown?.(play), LAST_MOVE_MS);
    return () => clearTimeout(timer);
  }, [play, isOver, pausesFirst, onShown]);
  const event = useMemo(() => findDecidingEvent(play, outcome), [play, outcome]);
  return (
    <PlayerProvider value={player}>
      <Stage>
        {(fit) => (
          <FittedStage
            {...props}
            fit={fit}
            frame={frame}
            finalPlayer={finalPlayer}
            decidingEntry={event?.entry}
          />
        )}
      </Stage>
    </PlayerProvider>
  );
}
