/** The polyfills of a light page. Only a browser without popovers loads theirs. */
import './polyfills.ts';

if (!('popover' in HTMLElement.prototype)) void import('@oddbird/popover-polyfill');
