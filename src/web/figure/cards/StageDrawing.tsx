/** The stage's cards and links. Messages are in a separate SVG, so that moving them doesn't repaint these. */

import type { Cards } from '#/engine/scenario/cards';
import type { Micros, NodeId, View } from '#/engine/sim';
import { CARD_ICONS, cx } from '#/web/ui';
import { findCutOffSide } from '../faults/partition';
import { type Run, useRun } from '../run';
import { CardDrawing } from './CardDrawing';
import { GROUND_TRUTH_HEADER, getCardHeader } from './card-headers';
import styles from './Drawing.module.css';
import { type Box, round, toPath } from './geometry';
import { getLinkStates, type LinkState } from './link-states';
import { createMessagePlacer, type PlacedMessage } from './message-layout';
import { findPartitionLine, type PartitionLine } from './partition-line';
import { getRestartBox, type StageLayout } from './stage-layout';
import { getStageMessages } from './stage-messages';

/** All that the stage shows at one position, except for the content of the cards. */
export interface Scene {
  readonly layout: StageLayout;
  readonly view: View;
  readonly links: readonly LinkState[];
  readonly cutOffSide: readonly NodeId[];
  readonly partitionLine: PartitionLine | null;
  readonly placeMessages: (now: Micros) => readonly PlacedMessage[];
}

export function createScene(run: Run, layout: StageLayout, view = run.view(), isPlaying = false): Scene {
  const messages = getStageMessages(run, isPlaying);
  const cutOffSide = findCutOffSide(view) ?? [];
  const partitionLine = findPartitionLine(layout, cutOffSide);
  const links = getLinkStates(layout, view, run.scenario, messages, partitionLine !== null);
  const restartButtons = run.scenario.nodes.flatMap(({ id, host }) => {
    const box = host === undefined && layout.nodes.get(id);
    return box && view.nodes.some((node) => node.id === id && node.status === 'crashed')
      ? getRestartBox(box, layout)
      : [];
  });
  const obstacles = [layout.chipRow, ...restartButtons, ...links.map(({ tag }) => tag)].filter(
    (box) => box !== null,
  );
  const placeMessages = createMessagePlacer(messages, layout, obstacles);
  return { layout, view, links, cutOffSide, partitionLine, placeMessages };
}

/** With more links, those without traffic are faint. */
const MAX_PROMINENT_LINKS = 8;
/** With more links, those from clients are drawn only while they are in use. */
const MAX_IDLE_LINKS = 12;
/** Under load, a link has its full width at this many messages per second, unless another link has more. */
const FULL_WIDTH_TRAFFIC = 400;
const NO_KEYS: readonly string[] = [];

export interface CardLayerProps {
  scene: Scene;
  cards: Cards;
  /** The keys of the items that changed last, by node id. The ground truth panel's id is the empty string. */
  changedKeys?: ReadonlyMap<string, readonly string[]> | undefined;
  /** The key of a link to emphasize. */
  selectedLink?: string | undefined;
  /** True while links are offered as targets. */
  showsAllLinks?: boolean;
}

export function CardLayer({
  scene,
  cards,
  changedKeys,
  selectedLink,
  showsAllLinks = false,
}: CardLayerProps) {
  const { scenario, isMetered, clientRole } = useRun();
  const { layout, view, links, cutOffSide, partitionLine } = scene;
  const { density } = layout;
  const fullTraffic = Math.max(FULL_WIDTH_TRAFFIC, ...links.map(({ traffic }) => traffic));
  const isClient = (id: NodeId) => view.nodes.some((node) => node.id === id && node.role === clientRole);
  const visibleLinks = links.filter(
    ({ link: { a, b, key }, fault, traffic }) =>
      showsAllLinks ||
      links.length <= MAX_IDLE_LINKS ||
      !(isClient(a) || isClient(b)) ||
      fault === 'cut' ||
      fault === 'delayed' ||
      traffic > 0 ||
      key === selectedLink,
  );
  return (
    <g className={styles.layer}>
      {partitionLine && <path className={styles.cutOffArea} d={`${toPath(partitionLine.side)}z`} />}
      {visibleLinks.map(({ link, fault, traffic, isOverloaded }) => (
        <path
          key={link.key}
          className={cx(
            styles.link,
            traffic > 0 ? !isMetered && styles.active : links.length > MAX_PROMINENT_LINKS && styles.faint,
            isOverloaded && styles.overloaded,
            fault && styles[`${fault}Link`],
            link.key === selectedLink && styles.selectedLink,
          )}
          d={toPath(link.points, 10)}
          strokeWidth={isMetered && !fault ? round(1.6 + 16 * (traffic / fullTraffic) ** 0.8) : 1.6}
        />
      ))}
      {partitionLine && (
        <path className={styles.crack} d={toPath(partitionLine.crack)} data-part="partition" />
      )}
      {cards.nodes.map((card) => (
        <CardDrawing
          key={card.id}
          header={getCardHeader(card, view, scenario)}
          panel={card}
          box={layout.nodes.get(card.id) as Box}
          density={density}
          isCutOff={!partitionLine && cutOffSide.includes(card.id)}
          changedKeys={changedKeys?.get(card.id) ?? NO_KEYS}
        />
      ))}
      {cards.groundTruth && layout.groundTruth && (
        <CardDrawing
          header={GROUND_TRUTH_HEADER}
          panel={cards.groundTruth}
          box={layout.groundTruth}
          density={density}
          isCutOff={false}
          changedKeys={changedKeys?.get('') ?? NO_KEYS}
        />
      )}
      {links.map(({ link, fault, faultText, tag }) => {
        if (!fault || !tag) return null;
        const FaultIcon = CARD_ICONS[fault];
        return (
          <g key={link.key} className={cx(styles.tag, styles[`${fault}Tag`])}>
            <FaultIcon x={round(tag.x)} y={round(tag.y + 1)} size={14} />
            <text x={round(tag.x + 18)} y={round(tag.y + 8)} dy="0.34em">
              {faultText}
            </text>
          </g>
        );
      })}
    </g>
  );
}
