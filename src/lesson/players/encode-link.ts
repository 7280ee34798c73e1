/** A separate chunk, so that link compression loads only when a link is requested. */

export { createShareLink } from '#/player';
