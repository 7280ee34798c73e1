/** Loads a file that declares its own exercise. */

import { z } from '#/engine/scenario/schema/zod';
import type { Json } from '#/engine/sim';
import { CodeError } from '../code-error';
import type { Exercise } from '../exercise';
import { loadProgram, type Program } from '../program';
import { compile, outlineCode } from '../sandbox/compile';
import type { Input } from '../sandbox/effects';
import { Sandbox, type SandboxHost } from '../sandbox/sandbox';
import { createCheckProgram } from './check-program';
import { CHECKS_BOOT, CHECKS_ENVIRONMENT, CHECKS_ID, getReply, TAMPERED } from './check-runner';
import type { DeclaredFields } from './declaration';
import { createDesignExercise } from './design-exercise';
import { parseDeclaration } from './parse-declaration';
import { type DeclarationSlice, sliceDeclaration } from './slice-declaration';
import { validateChecks } from './validate-checks';

const declareReply = z.object({
  value: z.unknown(),
  globals: z.array(z.string()),
  members: z.array(z.string()),
});

function readDeclaration(sandbox: Sandbox, slice: DeclarationSlice): DeclaredFields {
  const line = slice.getLine([]);
  getReply(sandbox.step(CHECKS_ENVIRONMENT, CHECKS_BOOT), line);
  const input: Input = ['call', 'declare', 'declare', null];
  const reply = getReply(sandbox.step(CHECKS_ENVIRONMENT, JSON.stringify(input)), line);
  if (reply === 'too-large')
    throw new CodeError('The declaration is too large. Use fewer or smaller calls.', line);
  if (reply === 'not-json')
    throw new CodeError(
      'The declaration can hold only plain objects, arrays, strings, numbers and checks.',
      line,
    );
  const { data } = declareReply.safeParse(reply);
  if (!data) throw new CodeError(TAMPERED, line);
  return parseDeclaration(data.value as Json, data, slice);
}

/**
 * Returns the program of a design. Its exercise is the one that the source declares.
 * @throws {CodeError} If the source doesn't compile, or its declaration has a mistake.
 */
export async function loadDesign(host: SandboxHost, source: string): Promise<Program> {
  host.watch(() => compile(source));
  const slice = host.watch(() => sliceDeclaration(source));
  const sandbox = await Sandbox.create(host, createCheckProgram(host.watch(() => compile(slice.source))));
  const declared = readDeclaration(sandbox, slice);
  const code = host.watch(() => outlineCode(source, Object.keys(declared.outputs)));
  const declaration = { ...declared, code };
  const exercise = createDesignExercise(declaration, () => program.cache);
  const program: Program = await loadProgram(host, exercise, source, new Map([[CHECKS_ID, sandbox]]));
  validateChecks(program, declaration);
  return program;
}

/**
 * Loads a solution of an exercise, or a design if `exercise` is null.
 * @throws {CodeError} Like `loadDesign`.
 */
export const loadSource = (host: SandboxHost, exercise: Exercise | null, source: string): Promise<Program> =>
  exercise ? loadProgram(host, exercise, source) : loadDesign(host, source);
