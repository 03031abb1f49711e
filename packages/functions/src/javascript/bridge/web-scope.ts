/**
 * `self` and `navigator`, by which code finds its global object and tells platforms apart.
 */
import { label, provide } from './web-support.ts';

class Navigator {
  get userAgent(): string {
    return 'Stormglass';
  }
}

label(Navigator, 'Navigator');
provide({ self: globalThis, navigator: new Navigator() });
