/** Checks and parses histories. One script does both, because the two share much of their code. */

import * as checkerJobs from './checker-jobs';
import { exposeJobs } from './jobs';
import * as parserJobs from './parser-jobs';

exposeJobs({ ...checkerJobs, ...parserJobs });
