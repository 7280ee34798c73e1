/** The images that chat apps show for a link. Each shows how its run starts, so it gives no answer away. */

import { lessons } from 'virtual:lessons';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { getStartArrangement } from '#/course/cards/briefs/arrangement';
import { compileBrief } from '#/course/cards/briefs/compile-brief';
import type { Brief } from '#/course/schema/puzzle';
import { drawOverview } from '#/web/cards/bands/draw-overview';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { getIncidentPath } from '#/web/pages/incidents/incident-answers';
import type { Player } from '#/web/player';
import { createStartPlayer } from '#/web/puzzle/playback/create-start-player';
import type { Route } from '#/web/router';
import { sitePages } from '#/web/router/site-pages';
import { PlayerProvider } from '#/web/stage/player-context';
import { StillStage } from '#/web/stage/Stage';
import stageStyles from '#/web/stage/Stage.module.css';
import { fallacies, incidents } from '../../../lessons/incidents';

export interface LinkPreview {
  /** A PNG file of 1200 × 630 pixels, relative to the base. */
  file: string;
  alt: string;
}

/** A longer title gets smaller letters, to fit on one line. */
const FULL_SIZE_TITLE_LENGTH = 38;

const getLessonFile = (slug: string) => `learn/${slug}/preview.png`;
const getPuzzleFile = (id: string) => `play/${id}/preview.png`;
const getIncidentFile = (id: string) => `${getIncidentPath(id)}preview.png`;

/** Returns a page's image. A page without a run of its own has none. */
export function findPreview(route: Route): LinkPreview | null {
  if (['home', 'tour', 'tourScreen', 'course'].includes(route.page))
    return { file: 'preview.png', alt: 'The home page asks “Is B down?”, above the five topics.' };
  if (route.page === 'puzzle')
    return { file: getPuzzleFile(route.id), alt: 'The puzzle’s system, before the first move.' };
  const incident = route.page === 'incidents' ? incidents[0] : route.page === 'incident' && route;
  if (incident) return { file: getIncidentFile(incident.id), alt: 'The eight fallacies to choose from.' };
  const lesson = lessons.find(({ slug }) => route.page === 'lesson' && route.slug === slug);
  return lesson
    ? { file: getLessonFile(lesson.slug), alt: `The simulated system of the lesson “${lesson.term}”.` }
    : null;
}

/**
 * Draws the previews of a lesson, of its puzzles and of its incident.
 * @throws If there is no such lesson.
 */
export async function renderPreviews(slug: string): Promise<{ file: string; svg: string }[]> {
  const term = lessons.find((other) => other.slug === slug)?.term;
  if (!term) throw new Error(`There is no lesson called ${slug}.`);
  const { loadPuzzles } = await import('#/web/pages/puzzles/load-puzzles');
  const puzzles = await loadPuzzles(slug);
  const opening = puzzles.find(({ puzzle }) => puzzle.kind === 'live');
  if (!opening?.module) throw new Error(`The lesson ${slug} has no Live puzzle.`);
  const player = createStartPlayer(opening);
  return [
    { file: getLessonFile(slug), svg: renderCard('An interactive lesson', term, renderStage(player)) },
    ...puzzles.map((loaded) => ({
      file: getPuzzleFile(loaded.puzzle.id),
      svg: renderCard(
        'A puzzle',
        loaded.puzzle.title,
        loaded.module ? renderStage(createStartPlayer(loaded)) : renderBriefStage(loaded.puzzle),
      ),
    })),
    ...incidents
      .filter(({ fallacy }) => fallacies[fallacy].lesson === slug)
      .map(({ id, title }) => ({
        file: getIncidentFile(id),
        svg: renderCard(sitePages.incidents.title, title, renderFallacies()),
      })),
  ];
}

const renderFallacies = () => (
  <svg viewBox="0 0 940 470" className={stageStyles.drawing} aria-hidden="true">
    {Object.values(fallacies).map(({ name }, i) => (
      <g key={name} transform={`translate(${(i % 2) * 480} ${16 + Math.floor(i / 2) * 110})`}>
        <rect width={460} height={92} rx={20} fill="var(--surface)" stroke="var(--plum)" strokeWidth={2} />
        <text x={230} y={56} textAnchor="middle" fontSize={30} fontWeight={700} fill="var(--ink)">
          {name}
        </text>
      </g>
    ))}
  </svg>
);

const renderStage = (player: Player) => (
  <PlayerProvider value={player}>
    <StillStage layout="wide" />
  </PlayerProvider>
);

function renderBriefStage(brief: Brief) {
  const program = compileBrief(brief, getStartArrangement(brief));
  if (typeof program === 'string') throw new Error(program);
  const stage = drawOverview({ program, looks: brief.looks });
  return (
    <svg viewBox={`0 0 ${stage.size.join(' ')}`} className={stageStyles.drawing} aria-hidden="true">
      <SvgShapes shapes={stage.shapes} />
    </svg>
  );
}

function renderCard(kind: string, title: string, stage: ReactNode): string {
  const titleSize = 54 * Math.min(1, FULL_SIZE_TITLE_LENGTH / title.length);
  return renderToStaticMarkup(
    <svg xmlns="http://www.w3.org/2000/svg" width={1200} height={630}>
      <title>{title}</title>
      <rect width={1200} height={630} fill="var(--well)" />
      <g textAnchor="middle" fontWeight={700}>
        <text x={600} y={52} fontSize={26} fill="var(--plum-text)">{`Faultline · ${kind}`}</text>
        <text x={600} y={114} fontSize={titleSize} fill="var(--ink)">
          {title}
        </text>
      </g>
      <svg
        x={130}
        y={144}
        width={940}
        height={470}
        viewBox="0 0 940 470"
        overflow="visible"
        aria-hidden="true"
      >
        {stage}
      </svg>
    </svg>,
  );
}
