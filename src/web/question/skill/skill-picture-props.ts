import type { SkillCase, SkillState } from '#/course/grading/skill-grader';
import type { Evidence } from '#/course/grading/skill-step';

/** With only its case, a picture is unanswered and has no controls, as on paper. */
export interface SkillPictureProps<Case = SkillCase> {
  skillCase: Case;
  state?: SkillState | undefined;
  evidence?: Evidence | undefined;
  /** The ids of the events that the learner has chosen so far. */
  selected?: readonly string[];
  /** Gets an event's id, or an operation's index. */
  onTap?: (id: string) => void;
}
