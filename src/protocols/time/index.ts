/** Physical time: NTP-style clock synchronization, and a store that orders writes by timestamp. */

export { clockStore } from './clock-store';
export { ntp } from './ntp';
