/** Say what the run will do, lock it, and watch. The options then show which was yours and which is right. */

import { gradePredict, type QuestionOf } from '#/course/verify/answer-key';
import { RadioGroup } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { Feedback } from './Feedback';
import { Marked } from './Marked';
import { QuestionFrame } from './QuestionFrame';
import { useQuestion } from './use-question';

export function Predict({ question }: { question: QuestionOf<'predict'> }) {
  const { lab } = useLesson();
  const asked = useQuestion(question);
  const chosen = asked.answer?.kind === 'predict' ? asked.answer.option : null;
  const option = question.options.find(({ id }) => id === chosen);
  const right = asked.revealed && chosen !== null && gradePredict(lab.key(question), chosen).right;
  const elsewhere = option?.elsewhere;
  const other =
    !right && elsewhere && 'world' in elsewhere
      ? { variant: elsewhere.world, differs: elsewhere.differs }
      : undefined;
  return (
    <QuestionFrame
      question={question}
      asked={asked}
      locks
      missing={chosen === null ? 'Choose what you think will happen.' : null}
      world={question.variant}
      other={other}
      feedback={(heading) =>
        chosen !== null && <Feedback question={question} chosen={chosen} heading={heading} />
      }
    >
      {asked.revealed && chosen !== null ? (
        <Marked question={question} chosen={chosen} />
      ) : (
        <RadioGroup
          legend={question.question}
          value={chosen}
          options={question.options.map(({ id, text }) => ({ value: id, label: text }))}
          onChange={(next) => asked.choose({ kind: 'predict', option: next })}
        />
      )}
    </QuestionFrame>
  );
}
