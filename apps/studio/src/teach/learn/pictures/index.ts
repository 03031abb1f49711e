/** The pictures of `picture` blocks, as one file to load. */
export { Architecture } from './Architecture.tsx';
export { Composition, CompositionHeadline } from './Composition.tsx';
export { Laws } from './Laws.tsx';
export { Replicas } from './Replicas.tsx';
