/** The designs that a learner can start from, with their code. */

import { DESIGN_EXAMPLES } from '#/course/exercises/design/examples';

const files = import.meta.glob<string>('/src/course/exercises/design/examples/*.js', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** In the order of the menu. Backticks in a `summary` mark code. */
export const designExamples = DESIGN_EXAMPLES.map((example) => {
  const source = files[`/src/course/exercises/design/examples/${example.id}.js`];
  if (source === undefined) throw new Error(`The design example ${example.id} has no file.`);
  return { ...example, source };
});
