export { default } from '../../thumbnail';
