/**
 * The pool of message tokens. React draws it once, at the moment the figure opens, so that the prerendered page
 * and the first client render agree; from then on the painter alone writes to it, and React never looks again.
 */

import { memo, useState } from 'react';
import { useRun } from '../run';
import type { Layout } from './layout';
import { placePausedTokens } from './paused-tokens';
import type { Token } from './scene';
import css from './Tokens.module.css';
import { TOKEN_TEXT, tokenPath } from './token-style';

/** Slots drawn at first; the painter clones more when a run needs them. */
const POOL = 12;

/** How the selection lights something: it is selected, or lies in its causal past or future. */
export type Light = 'selected' | 'past' | 'future' | null;

/** The class of a status; a message in flight is plain. */
const STATUS = {
  'in flight': '',
  held: 'held',
  waiting: 'waiting',
  dropped: 'dropped',
  arrived: 'arrived',
} as const;

/** The classes of a token, also for the painter: what it is, and how the selection lights it. */
export const tokenClass = (token: Pick<Token, 'shape' | 'status'>, light: Light): string =>
  [css.token, css[token.shape], css[STATUS[token.status]], light && css[light]].filter(Boolean).join(' ');

export const copyText = (token: Pick<Token, 'copy' | 'status'>): string =>
  token.copy > 0 && token.status !== 'dropped' ? `×${token.copy + 1}` : '';

/** Where its words stand, and the cross of one that is lost: after them, or in the middle where there are none. */
export const tokenMiddle = ({ status, label, width }: Token): { text: number; mark: number } =>
  status === 'dropped' && label !== '' ? { text: -8, mark: width / 2 - 14 } : { text: 0, mark: 0 };

const CROSS = 'M-4 -4l8 8m0 -8l-8 8';

function Slot({ token }: { token: Token | undefined }) {
  if (!token) {
    return (
      <g display="none">
        <path className={css.ring} />
        <path className={css.body} />
        <path className={css.cross} d={CROSS} />
        <text className={css.words} y={TOKEN_TEXT * 0.35} fontSize={TOKEN_TEXT} />
        <text className={css.copy} y="-11" />
      </g>
    );
  }
  const { text, mark } = tokenMiddle(token);
  return (
    <g className={tokenClass(token, null)} transform={`translate(${token.x} ${token.y})`}>
      <path className={css.ring} d={tokenPath(token.shape, token.width, 5)} />
      <path className={css.body} d={tokenPath(token.shape, token.width)} />
      <path className={css.cross} d={CROSS} transform={`translate(${mark} 0)`} />
      <text className={css.words} x={text} y={TOKEN_TEXT * 0.35} fontSize={TOKEN_TEXT}>
        {token.label}
      </text>
      <text className={css.copy} x={token.width / 2 - 2} y="-11">
        {copyText(token)}
      </text>
    </g>
  );
}

function Pool({ layout }: { layout: Layout }) {
  const run = useRun();
  // Only ever the first frame: the painter owns the tokens from then on.
  const [tokens] = useState(() => placePausedTokens(run, layout, run.view(), run.now()));
  const slots = Array.from({ length: POOL }, (_, i) => tokens[i]);
  const threads = slots.map((token) => (token?.thread ? { from: token, to: token.thread } : null));
  return (
    <>
      <g data-threads="">
        {threads.map((thread, i) => (
          <line
            // biome-ignore lint/suspicious/noArrayIndexKey: a slot is its place in the pool.
            key={i}
            className={css.thread}
            {...(thread
              ? { x1: thread.from.x, y1: thread.from.y, x2: thread.to.x, y2: thread.to.y }
              : { display: 'none' })}
          />
        ))}
      </g>
      <g data-tokens="">
        {slots.map((token, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a slot is its place in the pool.
          <Slot key={i} token={token} />
        ))}
      </g>
    </>
  );
}

export const Tokens = memo(Pool, () => true);
