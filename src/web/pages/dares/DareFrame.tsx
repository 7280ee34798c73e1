import type { ReactNode } from 'react';
import { getListPath } from '#/web/pages/puzzles/puzzle-filter';
import { SlimFrame } from '#/web/pages/puzzles/SlimFrame';
import { Link } from '#/web/router';

export const DareFrame = (props: { links?: ReactNode; children: ReactNode }) => (
  <SlimFrame label="Puzzles" title={<Link to={getListPath({ kind: 'dare' })}>Puzzles</Link>} {...props} />
);
