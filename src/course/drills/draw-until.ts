/** A count, not a time, so that every machine finds the same case. */
const MAX_DRAWS = 100_000;

/**
 * Draws until `draw` accepts a case. Choose the wanted answer before, or the common answers crowd out the others.
 * @throws {Error} If it accepts none of `MAX_DRAWS`, which means that its conditions are too strict.
 */
export function drawUntil<Case>(draw: () => Case | null): Case {
  for (let i = 0; i < MAX_DRAWS; i++) {
    const drawn = draw();
    if (drawn) return drawn;
  }
  throw new Error(`None of ${MAX_DRAWS} draws gave a suitable case.`);
}
