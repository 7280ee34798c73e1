export { default } from '../../../../../../../lessons/raft/thumbnail';
