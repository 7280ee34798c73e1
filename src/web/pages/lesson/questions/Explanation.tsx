/** Explains an answer, and shows the misconception behind it if there is one. Misconception texts load lazily. */

import type { MisconceptionId } from '#/course/misconceptions';
import { clientLazy } from '#/web/figure';
import { InlineCode } from './InlineCode';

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

export function Explanation({ answer }: { answer: ExplainedAnswer }) {
  return (
    <>
      {answer.because && (
        <p>
          <InlineCode text={answer.because} />
        </p>
      )}
      {answer.misconception && <LazyMisconception id={answer.misconception} />}
    </>
  );
}
