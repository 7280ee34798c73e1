import type { ReactNode } from 'react';
import { SlimFrame } from '#/web/pages/puzzles/SlimFrame';
import { Link } from '#/web/router';

interface DareFrameProps {
  listPath?: string;
  links?: ReactNode;
  children: ReactNode;
}

export const DareFrame = ({ listPath = '/practice/#puzzles', ...props }: DareFrameProps) => (
  <SlimFrame label="Puzzles" title={<Link to={listPath}>Practice</Link>} {...props} />
);
