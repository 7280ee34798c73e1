import { chapterMinutes } from 'virtual:lesson-lab-index';
import { lessons } from 'virtual:lessons';
import { ClockIcon, ListIcon, TeachIcon, WarningIcon } from '#/web/ui';
import { coreLessons, LESSONS_PER_WEEK, symptoms } from './learning-paths';

const weeks = Math.ceil(lessons.length / LESSONS_PER_WEEK);

/** The ways into the course, for the home and course pages. Each id is an anchor on the course page. */
export const pathSummaries = [
  {
    id: 'core',
    Icon: ListIcon,
    title: 'The core course',
    size: `${coreLessons.length} lessons`,
    description: 'Lost messages, CAP, consistency, clocks, retries, failure modes and Raft.',
    action: 'Follow the core course',
  },
  {
    id: 'game',
    Icon: ClockIcon,
    title: `I have ${chapterMinutes[0]} minutes`,
    size: 'a game',
    description: `Break a shop, and fix it. Then try a bank (${chapterMinutes[1]} min) and Raft (${chapterMinutes[2]} min).`,
    action: 'Start the game',
  },
  {
    id: 'outage',
    Icon: WarningIcon,
    title: 'We had an outage',
    size: `${symptoms.length} cases`,
    description: 'Paid twice? Stayed down? Find out why.',
    action: 'Find your outage',
  },
  {
    id: 'semester',
    Icon: TeachIcon,
    title: 'I teach a class',
    size: `${weeks} weeks`,
    description: `An outline for ${weeks} weeks, with ${LESSONS_PER_WEEK} lessons per week.`,
    action: 'See the outline',
  },
] as const;
