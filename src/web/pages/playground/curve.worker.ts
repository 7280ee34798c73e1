import { exposeJobs } from '#/web/workers/jobs';
import * as jobs from './curve-jobs';

exposeJobs(jobs);
