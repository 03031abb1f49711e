/**
 * Parts that several record schemas share.
 */
import * as z from 'zod';
import { allLevels, type Dependencies, type VectorClock } from '@stormglass/core';
import { isDependencies, isVectorClock } from '../../encoding/capsule-guards.ts';

export const storedClock = z.custom<VectorClock>(isVectorClock, 'Expected a clock');
export const storedDependencies = z.custom<Dependencies>(isDependencies, 'Expected dependencies');
export const storedLevel = z.enum(allLevels);
