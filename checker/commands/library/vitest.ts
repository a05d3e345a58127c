/** The entry point `holds/vitest`: adds the matchers of Holds to Vitest's `expect`, and exports the functions for model-based testing. */

import { expect } from 'vitest';
import { matchers, type SpecMatchers } from './matchers.ts';

export type { Driver, RoleDriver } from '../../systems/driving/driver.ts';
export {
  type DrivableRun,
  type DriveOptions,
  runsToDrive,
} from '../../systems/driving/runs-to-drive.ts';
export type { HoldOptions, ViolationOptions } from './matchers.ts';

declare global {
  namespace Chai {
    /**
     * The base of Vitest's own `Matchers`. Those have other type parameters in each version, which a declaration here would have to repeat.
     */
    interface Assertion extends SpecMatchers {}
  }
}

expect.extend(matchers);
