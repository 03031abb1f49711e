export { migrateConcern, migrateMark } from './runs/marks.ts';
