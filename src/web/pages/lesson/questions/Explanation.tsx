/** Explains an answer, and shows the misconception behind it if there is one. Misconception texts load lazily. */

import type { MisconceptionId } from '#/course/misconceptions';
import { clientLazy } from '#/web/figure';
import { InlineCode } from '#/web/question/InlineCode';

const lazyMisconception = clientLazy<{ id: MisconceptionId }>(() =>
  import('./MisconceptionNote').then((m) => m.MisconceptionNote),
);

interface ExplainedAnswer {
  readonly because?: string | undefined;
  readonly misconception?: MisconceptionId | undefined;
}

function LazyMisconception({ id }: { id: MisconceptionId }) {
  const Component = lazyMisconception.useComponent();
  return Component && <Component id={id} />;
}

export const toSentence = (text: string): string => (/[.?!]”?$/.test(text) ? text : `${text}.`);

/** @param wrongChoice Names the option, so that its explanation can't be taken for that of the right answer. */
export function Explanation({
  answer,
  wrongChoice,
}: {
  answer: ExplainedAnswer;
  wrongChoice?: string | undefined;
}) {
  return (
    <>
      {answer.because && (
        <p>
          {wrongChoice && <b>{`You chose: ${toSentence(wrongChoice)} `}</b>}
          <InlineCode text={answer.because} />
        </p>
      )}
      {answer.misconception && <LazyMisconception id={answer.misconception} />}
    </>
  );
}
