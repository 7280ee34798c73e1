import type { ReactElement } from 'react';
import { ConcurrentPicture, StampPicture } from './EventsPicture';
import { OperationsPicture } from './OperationsPicture';
import styles from './Skill.module.css';
import type { SkillPictureProps } from './skill-picture-props';

function draw({ skillCase, ...props }: SkillPictureProps): ReactElement {
  switch (skillCase.kind) {
    case 'fill-clocks':
      return <StampPicture skillCase={skillCase} {...props} />;
    case 'concurrent-events':
      return <ConcurrentPicture skillCase={skillCase} {...props} />;
    case 'linearization-points':
    case 'strongest-model':
      return <OperationsPicture skillCase={skillCase} {...props} />;
  }
}

export const SkillPicture = (props: SkillPictureProps) => <div className={styles.picture}>{draw(props)}</div>;
