/** Plays the customers' payments on the crowd's stage. It keeps the time, so that a frame renders nothing else. */

import { useEffect, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { interpolate } from '#/web/drawing/geometry';
import { drawGlyph, group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { drawToken } from '#/web/stage/marks/draw-marks';
import { CrowdStage } from './CrowdStage';
import { type Customer, isOvercharged, type Try } from './serve-customers';
import {
  FLIGHT_MS,
  getEndMs,
  getFinalFace,
  getPayingFace,
  getTryStartMs,
  STATEMENT_MS,
} from './shop-timeline';

export type Phase = 'ready' | 'playing' | 'ended';

/** A tab that was hidden goes on where it was. */
const MAX_FRAME_MS = 200;
const CROSS = 'M-9-9 9 9M9-9-9 9';

/** @param progress From 0 when it is sent to 1 when it is due. A lost message stops halfway, and fades. */
function drawMessage(
  glyph: Parameters<typeof drawGlyph>[0],
  way: [Point, Point],
  progress: number,
  isLost: boolean,
): Shape[] {
  if (progress < 0 || progress >= (isLost ? 2 : 1)) return [];
  const message = drawGlyph(glyph, [0, 0], 36, '--blue');
  if (!isLost || progress < 0.5) return [group(interpolate(way, progress), [message])];
  const cross = [path(CROSS, { stroke: '--well', width: 8 }), path(CROSS, { stroke: '--ink', width: 4 })];
  return [
    group(interpolate(way, 0.5), [message, ...cross], { scale: 1.3, opacity: Math.min(1, 2 - progress) }),
  ];
}

function drawPayments(
  customers: readonly Customer[],
  nowMs: number,
  seats: readonly Point[],
  [x, y]: Point,
): Shape[] {
  const service: Point = [x - 160, y];
  const storage: Point = [x + 160, y];
  const drawTry = ({ lost, hasReceipt }: Try, seat: Point, progress: number) => [
    ...drawMessage('banknote', [seat, service], progress, lost.includes('request')),
    ...(lost.includes('storage') ? drawMessage('mail', [service, storage], progress - 1, true) : []),
    ...(hasReceipt || lost.includes('receipt')
      ? drawMessage('receipt', [service, seat], progress - 1, !hasReceipt)
      : []),
  ];
  const statementProgress = 1 - (getEndMs(customers) - nowMs) / STATEMENT_MS;
  const messages = customers.flatMap(({ tries }, i) => {
    const seat = seats[i] as Point;
    return [
      ...tries.flatMap((attempt, n) => drawTry(attempt, seat, (nowMs - getTryStartMs(i, n)) / FLIGHT_MS)),
      ...drawMessage('document', [storage, seat], statementProgress, false),
    ];
  });
  const box = { tone: 'stored', size: 28, width: 210, height: 64 } as const;
  return [
    path(polylinePath([service, storage]), { stroke: '--edge', width: 3 }),
    ...messages,
    group(service, drawToken({ ...box, text: 'Payments', glyph: 'card' })),
    group(storage, drawToken({ ...box, text: 'Storage', glyph: 'disk' })),
  ];
}

interface Props {
  customers: readonly Customer[];
  /** The same customers with the first design. */
  before: readonly Customer[];
  phase: Phase;
  setPhase: (phase: Phase) => void;
}

export function ShopStage({ customers, before, phase, setPhase }: Props) {
  const [nowMs, setNowMs] = useState(0);
  useEffect(() => {
    if (phase !== 'playing') return;
    const endMs = getEndMs(customers);
    let previousMs: number | undefined;
    let playedMs = 0;
    let frame = requestAnimationFrame(function advance(timeMs) {
      playedMs += Math.min(MAX_FRAME_MS, timeMs - (previousMs ?? timeMs));
      previousMs = timeMs;
      setNowMs(playedMs);
      if (playedMs >= endMs) setPhase('ended');
      else frame = requestAnimationFrame(advance);
    });
    return () => {
      cancelAnimationFrame(frame);
      setNowMs(0);
    };
  }, [customers, phase, setPhase]);
  const overcharged = customers.filter(isOvercharged).length;
  const text = overcharged > 0 ? `${overcharged} of ${customers.length} overcharged` : 'Nobody overcharged';
  return phase === 'ended' ? (
    <CrowdStage
      faces={customers.map((customer, i) => getFinalFace(customer, before[i] as Customer))}
      headline={{ text, detail: 'Their card statements have arrived' }}
    />
  ) : (
    <CrowdStage
      faces={customers.map((customer, i) => getPayingFace(customer, i, nowMs))}
      drawSystem={(seats, top) => drawPayments(customers, nowMs, seats, top)}
    />
  );
}
