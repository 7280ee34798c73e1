import { exposeJobs } from './jobs';
import * as jobs from './system-jobs';

exposeJobs(jobs);
