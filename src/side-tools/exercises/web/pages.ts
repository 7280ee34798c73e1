import { createElement } from 'react';
import { DESIGN_SLUG } from '#/course/exercises/exercise-folders';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load() {
    const { ExercisesPage } = await import('#/web/pages/exercise/ExercisesPage');
    return { element: createElement(ExercisesPage) };
  },
  children: {
    async listSlugs() {
      const { exercises } = await import('#/web/workers/bundled-exercises');
      return [...exercises.keys(), DESIGN_SLUG];
    },
    async load(slug) {
      const [{ ExercisePage }, { exercises }, { DESIGN_TEXT }] = await Promise.all([
        import('#/web/pages/exercise/ExercisePage'),
        import('#/web/workers/bundled-exercises'),
        import('#/course/exercises/design/design-api'),
      ]);
      const exercise = slug === DESIGN_SLUG ? DESIGN_TEXT : exercises.get(slug);
      if (!exercise) return null;
      return {
        title: exercise.title,
        description: exercise.summary,
        element: createElement(ExercisePage, { slug }),
      };
    },
  },
};
