/**
 * A thread on which the interleavings of the built-in lessons are counted, so that the server loads no
 * simulator.
 */
import { countInterleavings } from '@stormglass/lessons/engine';
import { answerTasks } from '@stormglass/node/thread';

answerTasks(countInterleavings);
