/** The timing picture with its sliders, as one file to load. */
export { MeasuredBeside, Timing } from './Timing.tsx';
export { TimingDials } from './TimingDials.tsx';
