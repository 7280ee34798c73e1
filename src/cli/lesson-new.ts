/** Entry point of `npm run lesson:new`. */

import process from 'node:process';
import { projectRoot } from '#/course/node/load-content';
import { ExitCode, getCommanderExitCode, UsageError } from './command';
import { createLesson } from './create-lesson';

try {
  const slug = await createLesson(projectRoot, process.argv.slice(2));
  console.log(`Created lessons/${slug}, and added it to lessons/course.ts.`);
  console.log(`To see it, run npm run dev and open /learn/${slug}/.`);
  console.log(`Replace each text that starts with WRITE. To list what is left: npm run lesson -- ${slug}`);
  console.log('Add --update to renew the golden files in its tests folder after a change.');
  console.log('The lesson uses the rpc protocol. To list the others: npm run -s lab -- list');
} catch (error) {
  const commanderExitCode = getCommanderExitCode(error);
  if (error instanceof UsageError) console.error(error.message);
  else if (commanderExitCode === null) throw error;
  process.exitCode = commanderExitCode ?? ExitCode.invalidInput;
}
