/** More steps than anybody takes by hand. A longer run is neither kept, sent nor replayed whole. */
export const MOST_STEPS = 500;
