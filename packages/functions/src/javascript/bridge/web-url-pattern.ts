/**
 * `URLPattern`, from a library.
 */
/* oxlint-disable import/no-unassigned-import -- the library uses the global `URL` */
import './web-url.ts';
import { provideLibrary } from './web-library.ts';

provideLibrary('url-pattern', ['URLPattern']);
