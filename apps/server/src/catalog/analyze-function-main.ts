/**
 * A thread on which sources are analysed.
 */
import { analyzeFunction } from '@stormglass/functions/source';
import { answerTasks } from '@stormglass/node/thread';

answerTasks(analyzeFunction);
