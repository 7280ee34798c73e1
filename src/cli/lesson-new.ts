/** `npm run lesson:new -- <slug> "<title>"`: makes a lesson that runs, with a note in each place where its author writes. */

import process from 'node:process';
import { BadInput } from './answer';
import { projectRoot } from './disk';
import { newLesson } from './new-lesson';

try {
  const folder = newLesson(projectRoot, process.argv.slice(2));
  const slug = folder.slice('lessons/NN-'.length);
  process.stdout.write(
    [
      `${folder} is there, and it runs. To see it: npm start, then open /learn/${slug}/.`,
      `Replace each text that begins with WRITE. This says what is left: npm run lesson -- ${slug}`,
      'It begins with the protocol rpc. To choose another: npm run -s lab -- list',
      '',
    ].join('\n'),
  );
} catch (error) {
  if (!(error instanceof BadInput)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
