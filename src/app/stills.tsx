/** The still pictures of a lesson, drawn from its runs: the opening, and each step of its story. */
import { folders } from 'virtual:lesson-folders';
import { renderToStaticMarkup } from 'react-dom/server';
import { stillOf } from '#/figure';
import { createPlayer, createTeller } from '#/lesson';
import { loadProtocol } from '#/scenario/protocol';

export interface DrawnStill {
  /** The file beside the lesson's page. */
  name: string;
  svg: string;
}

export async function drawStills(slug: string): Promise<DrawnStill[]> {
  const lesson = await folders[slug]?.();
  if (!lesson) throw new Error(`There is no lesson called ${slug}.`);
  const { scenario, story } = lesson.data;
  const module = await loadProtocol(scenario.protocol);
  const opening = await stillOf(createPlayer({ scenario, module }), { network: true });
  const drawn = [{ name: 'opening.svg', svg: renderToStaticMarkup(opening) }];
  const teller = createTeller(lesson.data, module);
  for (const step of story.beats.keys()) {
    teller.toBeat(step);
    drawn.push({ name: `step-${step + 1}.svg`, svg: renderToStaticMarkup(await stillOf(teller)) });
  }
  return drawn;
}
