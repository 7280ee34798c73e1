/**
 * The Content Security Policy: same-origin resources only, no inline styles, and inline scripts only by hash.
 * It is a meta tag, so that it also applies on a static server.
 */
import { createHash } from 'node:crypto';

/** The content of the `Content-Security-Policy` meta tag for a page with these inline scripts. */
export function createPolicy(inlineScripts: readonly string[]): string {
  const hashes = inlineScripts.map(
    (script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  );
  return [
    `default-src 'none'`,
    `script-src ${["'self'", ...hashes].join(' ')}`,
    `style-src 'self'`,
    `img-src 'self' data:`,
    `font-src 'self'`,
    `connect-src 'self'`,
    `manifest-src 'self'`,
    `worker-src 'self'`,
    `base-uri 'none'`,
    `form-action 'none'`,
  ].join('; ');
}

/** Returns a message about the first markup that the policy would block, if any. */
export function findCspViolation(html: string): string | undefined {
  const tags = html.match(/<[a-z][^>]*>/gi) ?? [];
  const tagWithStyle = tags.find((tag) => /\sstyle\s*=/i.test(tag));
  if (tagWithStyle) return `${tagWithStyle} has an inline style; use a class, or an attribute of the SVG.`;
  const tagWithHandler = tags.find((tag) => /\son[a-z]+\s*=/i.test(tag));
  if (tagWithHandler) return `${tagWithHandler} has an inline handler; use React's.`;
  if (tags.some((tag) => /^<style\b/i.test(tag)))
    return 'It has a <style> element; put the rules in a module.';
  return undefined;
}
