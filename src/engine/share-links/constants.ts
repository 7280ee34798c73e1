/** Versions and limits of share links. Kept apart from the codec so that light pages can import them. */

/** Increment when the same scenario, seed and steps give a different trace. The golden tests detect this. */
export const ENGINE_VERSION = 6;

/** The version of the link format. An older link opens with what can still be read of it. */
export const LINK_VERSION = 2;

/** The most manual steps that a run can have and still be saved or shared. */
export const MAX_INPUTS = 500;
