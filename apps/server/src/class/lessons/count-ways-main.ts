/**
 * A thread on which the ways of the built-in lessons are counted, so that the server loads no simulator.
 */
import { countWays } from '@stormglass/lessons/engine';
import { answerTasks } from '@stormglass/node/thread';

answerTasks(countWays);
