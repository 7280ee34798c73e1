export { default } from '#/course/results/shop-oracle.fixture';
