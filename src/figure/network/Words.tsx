/** The words of the picture, with a halo in the colour of what is behind them. */

import type { View } from '#/sim';
import { cx } from '#/ui';
import { handAngle, skewAt } from './clocks';
import type { Label } from './labels';
import { clockPiece, type Pieces } from './pieces';
import { LINE } from './type-setting';
import css from './Words.module.css';

/** Upright when right; the painter turns the hand and writes the digits while the run goes on. */
function Dial({ x, y, angle }: { x: number; y: number; angle: number }) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle className={css.dial} r={6.5} />
      <path className={css.noon} d="M0 -6.5v2" />
      <path className={css.hands} d="M0 1V-4.5" transform={`rotate(${angle})`} />
    </g>
  );
}

/** The dial stands before the digits, on whichever side they are anchored. */
function Clock({ label, angle, pieces }: { label: Label; angle: number; pieces: Pieces }) {
  const { box, lines, size, y } = label;
  return (
    <g ref={pieces.ref(clockPiece(label.node ?? ''))} data-clock-of={label.node}>
      <Dial x={box.x + 7} y={y - 4.5} angle={angle} />
      <text className={cx(css.label, css.clock)} x={box.x + 18} y={y} fontSize={size}>
        {lines[0]}
      </text>
    </g>
  );
}

interface WordsProps {
  labels: readonly Label[];
  view: View;
  pace: number;
  pieces: Pieces;
}

export function Words({ labels, view, pace, pieces }: WordsProps) {
  const angleOf = ({ node }: Label) => {
    const of = view.nodes.find((n) => n.id === node);
    return handAngle(of ? skewAt(of, { from: view.at, at: view.at }) : 0, pace);
  };
  return labels.map((label) =>
    label.what === 'clock' ? (
      <Clock key={label.key} label={label} angle={angleOf(label)} pieces={pieces} />
    ) : (
      <text
        key={label.key}
        className={cx(css.label, css[label.what], label.named && css.named)}
        x={label.x}
        y={label.y}
        fontSize={label.size}
        textAnchor={label.anchor}
      >
        {label.lines.map((line, i) => (
          <tspan
            // biome-ignore lint/suspicious/noArrayIndexKey: a line is its place in the text.
            key={i}
            x={label.x}
            dy={i === 0 ? 0 : LINE}
            translate={i === 0 && label.what === 'words' && label.named ? 'no' : undefined}
          >
            {line}
          </tspan>
        ))}
      </text>
    ),
  );
}
