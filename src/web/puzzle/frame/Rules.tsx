import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { splitTerms } from '#/course/term-markup';
import { attachUnits, Term } from '#/web/ui';

/** The text of a puzzle's rules, whose terms are explained on a tap. */
export function Rules({
  puzzle,
  definitions,
}: Pick<LoadedPuzzle, 'definitions'> & { puzzle: { readonly rules: string } }) {
  return splitTerms(puzzle.rules).map(({ text, name }) => {
    const definition = name && definitions?.[name];
    return definition ? (
      <Term key={name} definition={definition}>
        {text}
      </Term>
    ) : (
      attachUnits(text)
    );
  });
}
