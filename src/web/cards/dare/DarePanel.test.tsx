import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Dare } from '#/course/cards/dares/dare';
import { type LoadedDare, loadDare } from '#/course/cards/dares/dare-play';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import { DarePanel } from './DarePanel';

const render = (dare: Dare) =>
  renderToString(
    <DarePanel
      loaded={loadDare(dare) as LoadedDare}
      saved={{ moves: [], hints: 0, best: null }}
      sent={null}
      darePath="/"
      next={null}
      onChange={() => {}}
      onRestart={() => {}}
    />,
  );

it.each(PREPARED_DARES)(
  'prerenders $id with its promises, and without its verdict or inline styles',
  (dare) => {
    const html = render(dare);
    for (const { harm } of dare.promises) expect(html).toContain(harm);
    expect(html).toBe(render({ ...dare, isSafe: !dare.isSafe, explanation: '' }));
    expect(html).not.toContain(' style=');
  },
);
