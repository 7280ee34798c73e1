import { createElement } from 'react';
import { findSideTool } from '#/course/side-tools';
import type { ToolPages } from '#/web/router/tool-pages';

/** In 1.x, this page tested designs in JavaScript. It now leads to the editor of cards. */
const RETIRED_SLUG = 'design';
const editor = findSideTool('design-editor');

export const pages: ToolPages = {
  async load() {
    const { ExercisesPage } = await import('./ExercisesPage');
    return { element: createElement(ExercisesPage) };
  },
  children: {
    async listSlugs() {
      const { exercises } = await import('./bundled-exercises');
      return [...exercises.keys(), ...(editor ? [RETIRED_SLUG] : [])];
    },
    async load(slug) {
      if (slug === RETIRED_SLUG && editor) {
        const { MovedPage } = await import('./MovedPage');
        const { name, description, address } = editor;
        return { title: name, description, element: createElement(MovedPage, { name, address }) };
      }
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
