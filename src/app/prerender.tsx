/**
 * The same app, drawn by Node while building. Built as a second bundle and run once by `build/prerender.ts`;
 * nothing of it reaches a browser.
 */
import { lessons } from 'virtual:lessons';
import { renderToString } from 'react-dom/server';
import { kindModules, logQuestions, sampleQuestions } from '#/lesson';
import { preloadedFonts } from '#/ui';
import { App } from './App';
import { loadPage } from './page';
import { drawStills } from './stills';
import './styles';

export interface DrawnPage {
  html: string;
  title: string;
  description: string;
  /** The modules that the browser will load for this page, besides the entry, as the bundler names them. */
  modules: string[];
}

export { drawStills, preloadedFonts };

export const slugs = lessons.map(({ slug }) => slug);

/** Every path that gets a file of its own. */
export async function paths(): Promise<string[]> {
  const { scenarioNames } = await import('./catalogue');
  const scenarios = await scenarioNames();
  return [
    '',
    'course/',
    'lab/',
    'gallery/',
    'history/',
    'chaos/',
    ...lessons.map((lesson) => `learn/${lesson.slug}/`),
    ...scenarios.map((name) => `embed/${name}/`),
  ];
}

/** Draws one page. A path that names nothing gives the 404 page. */
export async function draw(path: string): Promise<DrawnPage> {
  const page = await loadPage(path);
  const file = page.route.page.replace(/^./, (letter) => letter.toUpperCase());
  const modules = [`/src/app/pages/${file}.tsx`];
  if (page.route.page === 'gallery') modules.push(...kindModules([...sampleQuestions, ...logQuestions]));
  return {
    html: renderToString(<App page={page} />),
    title: page.title,
    description: page.description,
    modules,
  };
}
