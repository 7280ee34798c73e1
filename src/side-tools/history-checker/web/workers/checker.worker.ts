/** Checks and parses histories. One script does both, because the two share much of their code. */

import { exposeJobs } from '#/web/workers/jobs';
import * as checkerJobs from './checker-jobs';
import * as parserJobs from './parser-jobs';

exposeJobs({ ...checkerJobs, ...parserJobs });
