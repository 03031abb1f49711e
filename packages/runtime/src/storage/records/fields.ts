/**
 * Parts that several record schemas share.
 */
import * as z from 'zod';
import { allLevels, type Dependencies, type VectorClock } from '@stormglass/core';
import { isDependencies, isVectorClock } from '../../encoding/capsule-guards.ts';

/** A shape with exactly the fields of `T`: adding or renaming even an optional one fails to compile. */
export type FieldsOf<T> = Record<keyof T, z.ZodType>;

export const storedClock = z.custom<VectorClock>(isVectorClock, 'Expected a clock');
export const storedDependencies = z.custom<Dependencies>(isDependencies, 'Expected dependencies');
export const storedLevel = z.enum(allLevels);
