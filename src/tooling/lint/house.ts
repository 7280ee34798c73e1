/** The rules of the house, in the order in which they are reported. */
import { banRules } from './bans';
import { caseCollisions } from './case-collisions';
import { deadFiles } from './dead-files';
import { importMatrix } from './import-matrix';
import { links } from './links';
import { machinePaths } from './machine-paths';
import { names } from './names';
import { prose } from './prose';
import type { Rule } from './rule';
import { plainWords } from './words';

export const rules: readonly Rule[] = [
  importMatrix,
  ...banRules,
  caseCollisions,
  deadFiles,
  names,
  machinePaths,
  links,
  prose,
  plainWords,
];
