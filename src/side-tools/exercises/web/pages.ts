import { createElement } from 'react';
import type { ToolPages } from '#/web/router/tool-pages';

export const pages: ToolPages = {
  async load() {
    const { ExercisesPage } = await import('./ExercisesPage');
    return { element: createElement(ExercisesPage) };
  },
  children: {
    async listSlugs() {
      const { exercises } = await import('./bundled-exercises');
      return [...exercises.keys()];
    },
    async load(slug) {
      const [{ ExercisePage }, { exercises }] = await Promise.all([
        import('./ExercisePage'),
        import('./bundled-exercises'),
      ]);
      const exercise = exercises.get(slug);
      if (!exercise) return null;
      return {
        title: exercise.title,
        description: exercise.summary,
        element: createElement(ExercisePage, { slug }),
      };
    },
  },
};
