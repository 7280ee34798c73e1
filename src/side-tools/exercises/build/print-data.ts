/** Prints the guides' pictures as JSON, for `virtual:tool-data/exercises`. A failed check stops the build. */

import process from 'node:process';
import type { ComputedPicture } from '#/course/pictures/computed-picture';
import { verifyAllGuides } from './verify-guide';

const pictures: Record<string, Record<string, ComputedPicture>> = {};
for (const { kind, id, verdict, detail, picture } of await verifyAllGuides()) {
  if (verdict !== 'passed') throw new Error(`The ${kind} ${id}: ${verdict}. ${detail}`);
  const [stage = '', name = ''] = id.split('/');
  if (picture) pictures[stage] = { ...pictures[stage], [name]: picture };
}
process.stdout.write(JSON.stringify(pictures));
