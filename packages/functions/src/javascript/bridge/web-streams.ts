/**
 * The web's streams. The library is large, so it runs only when one of its classes is first used.
 */
/* oxlint-disable import/no-unassigned-import -- the library uses the global `AbortController` */
import './web-events.ts';
import { provideLibrary } from './web-library.ts';

provideLibrary('streams', [
  'ByteLengthQueuingStrategy',
  'CountQueuingStrategy',
  'ReadableByteStreamController',
  'ReadableStream',
  'ReadableStreamBYOBReader',
  'ReadableStreamBYOBRequest',
  'ReadableStreamDefaultController',
  'ReadableStreamDefaultReader',
  'TransformStream',
  'TransformStreamDefaultController',
  'WritableStream',
  'WritableStreamDefaultController',
  'WritableStreamDefaultWriter',
]);
