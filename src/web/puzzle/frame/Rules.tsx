import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { splitTerms } from '#/course/term-markup';
import { Term } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';

/** The text of a puzzle's rules, whose terms are explained on a tap. */
export function Rules({
  puzzle,
  definitions,
}: Pick<LoadedPuzzle, 'definitions'> & { puzzle: { readonly rules: string } }) {
  return splitTerms(puzzle.rules).map(({ text, name }, i) => {
    const definition = name && definitions?.[name];
    return definition ? (
      <Term key={name} definition={definition}>
        {text}
      </Term>
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered.
      <InlineCode key={i} text={text} />
    );
  });
}
