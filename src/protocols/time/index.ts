/** Physical time: NTP-style clock synchronization, and a store that orders writes by timestamp. */

export { ntp } from './ntp';
export { clockStore } from './store';
