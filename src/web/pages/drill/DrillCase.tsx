import { type ComponentProps, useMemo } from 'react';
import type { CaseId } from '#/course/drills/case-code';
import type { DrillId } from '#/course/drills/drills';
import { describeCase, generateCase, generators } from '#/course/drills/generators';
import { getSkillState, gradeFirstAttempt } from '#/course/grading/skill-grader';
import type { SavedResponses } from '#/web/question/question-panel-props';
import { SkillPanel } from '#/web/question/skill/SkillPanel';

interface DrillCaseProps
  extends Pick<
    ComponentProps<typeof SkillPanel>,
    'title' | 'renderTitle' | 'saved' | 'renderNext' | 'canSkip' | 'isExam'
  > {
  drill: DrillId;
  caseId: CaseId;
  /** @param isFirstAttemptCorrect Null until the case is solved or missed. */
  onChange: (saved: SavedResponses, isFirstAttemptCorrect: boolean | null) => void;
}

/** Asks one generated case, for practice, the final test or an assignment. Give each case a React key of its own. */
export function DrillCase({ drill, caseId: { version, level, seed }, onChange, ...props }: DrillCaseProps) {
  const skillCase = useMemo(
    () => generateCase(drill, { version, level, seed }),
    [drill, version, level, seed],
  );
  const { situation, method } = generators[drill];
  const isSolved = !getSkillState(skillCase, props.saved.responses).step;
  return (
    <SkillPanel
      {...props}
      skillCase={skillCase}
      situation={isSolved ? situation : describeCase(drill, skillCase)}
      hints={[method]}
      onChange={(saved) => onChange(saved, gradeFirstAttempt(getSkillState(skillCase, saved.responses)))}
    />
  );
}
