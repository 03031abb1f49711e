/** The code of a run's lower floors. The editor loads it after its first picture, which has no run. */
import { LowerFloors } from './LowerFloors.tsx';
import { floorsOfRun } from './run-floors.tsx';

export const runFloorParts = { LowerFloors, floorsOfRun };
