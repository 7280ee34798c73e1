/** An error in a protocol or scenario. It stops the run, and its message is suitable for display. */
export class SimulationError extends Error {
  override name = 'SimulationError';
}

/** A run has more requests and messages than its config's `maxSize` allows. */
export class SizeLimitError extends SimulationError {}
