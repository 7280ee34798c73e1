import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '#/engine/text-input/decode-text';
import { UsageError } from './command';

/** Larger than the input limit of every parser, at three bytes of UTF-8 per UTF-16 code unit. */
const MAX_FILE_BYTES = 64 * 1024 * 1024;

/**
 * Reads a UTF-8 or UTF-16 file.
 * @throws {UsageError} If it is missing, unreadable, too large or not valid text.
 */
export function readTextFile(path: string): string {
  let bytes: Uint8Array;
  try {
    const stats = statSync(path);
    // Reading a device never ends.
    if (stats.isCharacterDevice() && path !== '/dev/stdin') throw new UsageError(`${path} is not a file.`);
    if (stats.size > MAX_FILE_BYTES) throw new UsageError(`${path}:1:1: The file is too large.`);
    bytes = readFileSync(path);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ENOENT') throw new UsageError(`There is no file ${path}.`);
    if (code === 'EISDIR') throw new UsageError(`${path} is a folder, not a file.`);
    throw new UsageError(`${path} cannot be read: ${error instanceof Error ? error.message : String(error)}`);
  }
  const decoded = decodeText(bytes);
  if (typeof decoded === 'string') return decoded;
  throw new UsageError(`${path}:${decoded.line}:${decoded.column}: ${decoded.reason}`);
}
