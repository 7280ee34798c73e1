import type { ComponentProps } from 'react';
import { getProgressStore } from '#/web/progress';
import { Link } from '#/web/router';
import type { LearningPath } from './learning-paths';

interface Props extends ComponentProps<typeof Link> {
  /** Without one, the learner's path stays as it is. */
  path: LearningPath | undefined;
}

/** A link that puts the learner on a path, also if it is opened in a new tab with the middle button. */
export function PathLink({ path, ...rest }: Props) {
  const choose = () => path && getProgressStore().chooseRoute(path.id);
  return <Link {...rest} onClick={choose} onAuxClick={({ button }) => button === 1 && choose()} />;
}
