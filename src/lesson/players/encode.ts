/** Puts a run into a link. In a file of its own, so that packing is fetched when somebody wants a link. */

export { linkOf } from '#/player';
