/**
 * A thread on which sources are analysed.
 */
import { planFunction } from '@stormglass/functions/source';
import { answerTasks } from '@stormglass/node/thread';

answerTasks(planFunction);
