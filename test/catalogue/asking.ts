import type { Subject } from '../../checker/language/model/subject.ts';
import type { Property } from '../../checker/language/property/property.ts';
import type { Configuration } from '../../checker/language/spec/configuration.ts';

/** A configuration with other properties, which must belong to its model. */
export const asking = (
  configuration: Configuration,
  ...properties: readonly object[]
): Configuration => ({
  ...configuration,
  properties: properties as Property<Subject>[],
});
