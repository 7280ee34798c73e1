declare module 'virtual:tool-data/exercises' {
  type ComputedPicture = import('#/course/pictures/computed-picture').ComputedPicture;
  /** Loads what `build/print-data.ts` prints: the guides' pictures, by the stage's slug and then by name. */
  export function loadData(): Promise<Record<string, Record<string, ComputedPicture>>>;
}
