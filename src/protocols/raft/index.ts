/** Raft with its mutant descriptions. Lesson pages load `./core` instead, which omits them. */

import type { ProtocolModule } from '../module';
import { raftCore } from './core';
import { mutants } from './mutants';

export const raft: ProtocolModule = { ...raftCore, mutants };
