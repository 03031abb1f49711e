/** A value where a row has little room. The command line shortens values in the same way. */
export { shortValue, valueWithin } from '@stormglass/contract/text/short-value';
