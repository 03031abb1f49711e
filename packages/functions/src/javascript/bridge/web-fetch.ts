/**
 * Defines `fetch` and its classes, after the globals that they are built on.
 */
/* oxlint-disable import/no-unassigned-import -- these modules define globals, which a page has by itself */
import './web-events.ts';
import './web-streams.ts';
import './web-text.ts';
import './web-url.ts';
import { fetchGlobals } from './fetch.ts';
import { provide } from './web-support.ts';

provide(fetchGlobals);
