import { exposeJobs } from '#/web/workers/jobs';
import * as jobs from './exercise-jobs';

exposeJobs(jobs);
