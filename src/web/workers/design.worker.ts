import * as jobs from './design-jobs';
import { exposeJobs } from './jobs';

exposeJobs(jobs);
