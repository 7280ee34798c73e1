export { default } from '#/course/results/cascade-oracle.fixture';
