import { lessons } from 'virtual:lessons';
import type { Progress } from '#/web/progress';
import { wasFinished } from './practice-answers';

export const listFinished = (progress: Progress) => lessons.filter(({ slug }) => wasFinished(progress, slug));
