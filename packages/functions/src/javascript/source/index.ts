/**
 * Analyses a function's source without running it. A separate entry, so that it loads no isolates.
 */
export { analyzeFunction, type FunctionSource } from './analyze-function.ts';
