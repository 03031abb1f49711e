/**
 * The examples as experiments, by id. The studio's build puts them on the Lab's start page.
 */
import { composition } from './composition/composition.ts';
import { exampleExperiment } from './example-experiment.ts';
import { likesExperiment } from './likes/likes-experiment.ts';
import { timelineExperiment } from './timeline/timeline-experiment.ts';
import { weather } from './weather/weather.ts';

/** @public The studio's build imports this by its path. */
export const experiments = {
  composition: () => exampleExperiment(composition),
  weather: () => exampleExperiment(weather),
  timeline: timelineExperiment,
  likes: likesExperiment,
};
