import { type ReactNode, useMemo } from 'react';
import type { ListedDrill } from '#/course/drills/drills';
import { generateExample, generators } from '#/course/drills/generators';
import { getSolution, solveCase } from '#/course/grading/skill-grader';
import { FeedbackLine, QuestionFrame } from '#/web/question/QuestionFrame';
import { SkillPicture } from '#/web/question/skill/SkillPicture';
import { useProof } from '#/web/question/skill/use-proof';

interface WorkedCaseProps {
  drill: ListedDrill;
  renderTitle: (title: string) => ReactNode;
  next: ReactNode;
}

/** Shows a drill's method on a solved case, in the words of its grader. */
export function WorkedCase({ drill: { id }, renderTitle, next }: WorkedCaseProps) {
  const { situation, method } = generators[id];
  const skillCase = useMemo(() => generateExample(id), [id]);
  const state = solveCase(skillCase);
  const { headline, proofs } = getSolution(skillCase);
  const { proof, picker } = useProof(proofs);
  // Timestamps have no proof, so the last step stands for all.
  const conclusion = proof
    ? { label: `${headline}.`, text: proof.text }
    : { label: 'For example:', text: state.answers.at(-1)?.because ?? '' };
  return (
    <QuestionFrame
      title="A worked case"
      renderTitle={renderTitle}
      picture={<SkillPicture skillCase={skillCase} state={state} evidence={proof} />}
      situation={situation}
      answers={
        <>
          <p>{method}</p>
          {picker}
        </>
      }
      feedback={<FeedbackLine {...conclusion} />}
      next={next}
    />
  );
}
