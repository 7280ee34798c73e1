/** Loads what one page after the tour's opening needs, and only that. */

import type { ReactElement, ReactNode } from 'react';
import type { LoadedBrief, LoadedPuzzle } from '#/course/puzzles/solution';
import type { LivePuzzle, Puzzle } from '#/course/schema/puzzle';
import { findNextId, findStep, pageIds, type Step, steps } from '#/course/tour/tour-order';
import { getTourPath, MAP_ID, SUMMARY_ID } from '#/course/tour/tour-path';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { NextButton } from '#/web/pages/puzzles/NextButton';
import type { Dot } from '#/web/pages/puzzles/SlimFrame';
import type { Progress } from '#/web/progress';
import { saveVisit } from '#/web/progress/use-progress';
import { PageTitle } from '#/web/router/PageTitle';
import { type Idea, type Screen, type Stop, stops } from '../../../../lessons/tour';
import { endsTour, getListedPuzzle, isTaskDone, listTasks } from './tour-marks';
import { getScreenKey, savePlace, saveWin } from './tour-progress';

export interface TourPageProps {
  /** Stands in the bar. */
  place: string;
  listDots?: ((progress: Progress) => readonly Dot[]) | undefined;
  /** The id of the page that Skip opens. A page that is only read has none. */
  skipId?: string | undefined;
  /** Called once the page is shown. */
  onShow: () => void;
  children: ReactNode;
}

const renderTitle = (title: string) => <PageTitle>{title}</PageTitle>;

/** @throws If there is no such puzzle, or it is of another kind. */
async function loadTourPuzzle<Loaded extends LoadedPuzzle>(id: string, kind?: Puzzle['kind']) {
  const { loadPuzzle } = await import('#/web/pages/puzzles/load-puzzles');
  const loaded = await loadPuzzle(getListedPuzzle(id));
  if (!loaded || (kind && loaded.puzzle.kind !== kind))
    throw new Error(`lessons/tour.ts needs '${id}' to be a ${kind} puzzle.`);
  return loaded as Loaded;
}

const listStillIds = ({ still, terms = [] }: Idea): string[] => [
  still,
  ...terms.flatMap(([, , id]) => id ?? []),
];

async function loadScreen(stop: Stop, screen: Screen, next: ReactNode): Promise<ReactElement> {
  // The wins of puzzles and playgrounds are saved for their lessons.
  const onDone = () => void saveWin(getScreenKey(screen.id));
  switch (screen.kind) {
    case 'puzzle': {
      const [{ SavedPuzzle }, loaded] = await Promise.all([
        import('#/web/pages/puzzles/SavedPuzzle'),
        loadTourPuzzle(screen.puzzle),
      ]);
      const { controls } = screen;
      return (
        <SavedPuzzle
          loaded={loaded}
          controls={controls}
          next={next}
          renderTitle={renderTitle}
          hasSlimTimeline
        />
      );
    }
    case 'incident': {
      const [{ IncidentPanel }, loaded] = await Promise.all([
        import('#/web/pages/incidents/IncidentPanel'),
        import('#/web/pages/incidents/load-incident').then(({ loadIncident }) => loadIncident(screen.id)),
      ]);
      return <IncidentPanel loaded={loaded} next={next} renderTitle={renderTitle} />;
    }
    case 'idea': {
      const [{ IdeaScreen }, ...loaded] = await Promise.all([
        import('./IdeaScreen'),
        ...listStillIds(screen).map((id) => loadTourPuzzle<LoadedPuzzle<LivePuzzle>>(id, 'live')),
      ]);
      const stills = Object.fromEntries(loaded.map((one) => [one.puzzle.id, one]));
      return <IdeaScreen idea={screen} stills={stills} next={next} />;
    }
    case 'playground': {
      const [{ PlaygroundScreen }, playground] = await Promise.all([
        import('./PlaygroundScreen'),
        import('#/web/pages/playground/load-playground').then(({ loadPlayground }) =>
          loadPlayground(stop.lesson),
        ),
      ]);
      if (!playground?.steps.some(({ id }) => id === screen.step))
        throw new Error(
          `lessons/tour.ts needs the playground of ${stop.lesson} to have the step '${screen.step}'.`,
        );
      return <PlaygroundScreen slug={stop.lesson} playground={playground} stepId={screen.step} next={next} />;
    }
    case 'shop': {
      const [{ ShopScreen }, loaded] = await Promise.all([
        import('./crowd/ShopScreen'),
        loadTourPuzzle<LoadedBrief>(screen.puzzle, 'brief'),
      ]);
      return <ShopScreen loaded={loaded} onDone={onDone} next={next} />;
    }
    case 'bank': {
      const [{ BankScreen }, loaded] = await Promise.all([
        import('./crowd/BankScreen'),
        loadTourPuzzle(screen.puzzle, 'defend'),
      ]);
      return <BankScreen loaded={loaded} onDone={onDone} next={next} />;
    }
  }
}

async function loadContent(id: string): Promise<ReactElement> {
  if (id === SUMMARY_ID) {
    const { SummaryScreen } = await import('./SummaryScreen');
    return <SummaryScreen />;
  }
  const step = findStep(id);
  if (step?.screen) {
    const next = <NextButton to={getTourPath(findNextId(id) ?? MAP_ID)} label="Continue" />;
    return loadScreen(step.stop, step.screen, next);
  }
  const { MapScreen } = await import('./MapScreen');
  return <MapScreen after={step?.stop} isFallback={!pageIds.includes(id)} />;
}

/** Keeps the whole tour for offline use. */
async function cacheTour(): Promise<void> {
  const { fallacies, incidents } = await import('../../../../lessons/incidents');
  const slugs = steps.flatMap(({ stop, screen }) => {
    if (screen?.kind === 'incident')
      return incidents.filter(({ id }) => id === screen.id).map(({ fallacy }) => fallacies[fallacy].lesson);
    if (screen?.kind === 'idea') return listStillIds(screen).map((id) => getListedPuzzle(id).lesson);
    return screen && 'puzzle' in screen ? getListedPuzzle(screen.puzzle).lesson : stop.lesson;
  });
  for (const slug of new Set(slugs)) cacheLesson(slug);
}

function describeStep({ stop, screen }: Step) {
  const number = stops.indexOf(stop) + 1;
  return {
    title: `Stop ${number}: ${stop.name}`,
    place: `${number}/${stops.length} ${stop.name}`,
    skipId: screen && screen.kind !== 'idea' ? findNextId(screen.id) : undefined,
    listDots: (progress: Progress) =>
      listTasks(stop).map((task, i): Dot => {
        const isDone = isTaskDone(progress, stop, task);
        return {
          to: getTourPath(task.id),
          label: `Task ${i + 1}${isDone ? ', done' : ''}`,
          mark: isDone ? 'unaided' : 'open',
          isCurrent: task === screen,
        };
      }),
  };
}

/**
 * @param address The id in the address. An unknown one loads the map, with a notice.
 * @throws If `lessons/tour.ts` names something that no lesson has, or a chunk can't be fetched.
 */
export async function loadStopPage(address: string): Promise<TourPageProps & { title: string }> {
  const id = pageIds.includes(address) ? address : MAP_ID;
  const step = findStep(id);
  function onShow(): void {
    // Links lead to the map and to the last page, and mustn't cost anyone their place.
    if (step) void savePlace(id);
    if (step && !step.screen)
      void saveVisit((progress) => {
        if (endsTour(progress, step.stop)) void saveWin(getScreenKey(SUMMARY_ID));
      });
    const nextId = findNextId(id);
    // If this fails, Continue tries again.
    Promise.all([nextId && loadContent(nextId), cacheTour()]).catch(() => {});
  }
  const title = id === SUMMARY_ID ? 'Distributed systems on one page' : 'The tour’s map';
  const bar = step ? describeStep(step) : { title, place: 'The tour' };
  return { ...bar, onShow, children: await loadContent(address) };
}
