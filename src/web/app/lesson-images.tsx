/** Renders static SVG images of a lesson's figure, one for each story step. */
import { lessonLoaders } from 'virtual:lesson-loaders';
import { renderToStaticMarkup } from 'react-dom/server';
import { loadProtocol } from '#/protocols/load-protocol';
import { StageImage } from '#/web/figure';
import { createPlayer } from '#/web/pages/lesson/players/use-player';

export interface LessonImage {
  /** The file name, in the lesson page's folder. */
  name: string;
  svg: string;
}

export async function renderLessonImages(slug: string): Promise<LessonImage[]> {
  const lesson = await lessonLoaders[slug]?.();
  if (!lesson) throw new Error(`There is no lesson called ${slug}.`);
  const { scenario, story } = lesson.data;
  if (!story) return [];
  const module = await loadProtocol(scenario.protocol);
  const images: LessonImage[] = [];
  const storyPlayer = createPlayer({ scenario, module, story: story.steps });
  for (const step of story.steps.keys()) {
    storyPlayer.goToNarrationStop(step);
    images.push({
      name: `step-${step + 1}.svg`,
      svg: renderToStaticMarkup(<StageImage run={storyPlayer} />),
    });
  }
  return images;
}
