/** Formats a question with its key and its feedback, so that a reader can see whether they agree. */

import { formatWithUnit } from '#/engine/scenario/knobs';
import { getSides } from '../../grading/breaking-point';
import { formatQuestionText } from '../../grading/format-question-text';
import type { Question } from '../../schema/quiz';

const formatOption = (isCorrect: boolean, text: string, because?: string): string =>
  `  [${isCorrect ? 'right' : 'wrong'}] ${text}${because ? ` > ${because}` : ''}`;

function formatAnswers(question: Question): readonly string[] {
  switch (question.kind) {
    case 'predict': {
      const { options, twin } = question;
      // Verification checks that only the option that comes true has no counterfactual.
      const lines = options.map(({ counterfactual, text, because }) =>
        formatOption(!counterfactual, text, because),
      );
      if (!twin) return lines;
      return [
        ...lines,
        `twin: ${formatQuestionText(twin)}`,
        ...twin.options.map(({ id, text }) =>
          id === twin.key ? formatOption(true, text, twin.because) : formatOption(false, text),
        ),
      ];
    }
    case 'breaking-point':
      return [
        `  ${question.label}, from ${question.stops[0]?.value} to ${question.stops.at(-1)?.value}`,
        formatOption(true, formatWithUnit(question.key, question.unit)),
        ...Object.entries(question.mistakes).map(([mistake, limit]) =>
          formatOption(false, `${limit}: ${mistake}`),
        ),
        ...getSides(question).map(({ value, text, because }) => `  at ${value}: ${text} > ${because}`),
      ];
    case 'transfer':
      return question.options.map(({ isCorrect, text, because }) => formatOption(isCorrect, text, because));
    case 'possibilities':
      return question.items.map(
        ({ isYes, text, because }) => `  ${text} [${isYes ? 'yes' : 'no'}] ${because}`,
      );
    case 'linearization-points':
      return [`  [${question.expects === 'points' ? 'an order works' : 'no order works'}]`];
    case 'fill-clocks':
      // Its key and its feedback are computed.
      return [];
  }
}

export function formatQuestion(question: Question): string {
  const exhibit = 'exhibit' in question ? question.exhibit?.text.split('\n') : undefined;
  return [
    `# question ${question.id}`,
    formatQuestionText(question),
    ...(exhibit ?? []).map((line) => `  | ${line}`.trimEnd()),
    ...formatAnswers(question),
    `reason: ${question.reason}`,
    '',
  ].join('\n');
}
