/** Serialises saving, renaming and catching up, so that none mistakes another's write for a remote change. */
import { oneAtATime } from '@stormglass/core';

export const serialize = oneAtATime();
