/** Searches for runs that violate a property, by fuzzing or by exhaustive model checking. */

export { type Counterexample, type FuzzProgress, fuzz } from './fuzz/fuzz';
export {
  type Exploration,
  type ExploreOptions,
  explore,
  type StatePredicate,
} from './model-check/explore';
export {
  type FuzzCase,
  formatUndecided,
  type Property,
  type TrialRun,
  type UndecidedProperty,
} from './trial';
