/** The entry point `holds/jest`: adds the matchers of Holds to Jest's `expect`. */

import { UsageError } from '../../language/errors.ts';
import { matchers, type SpecMatchers } from './matchers.ts';

declare global {
  namespace jest {
    interface Matchers<R> extends SpecMatchers {}
  }
}

const expect: { extend(added: object): void } | undefined = Reflect.get(globalThis, 'expect');
if (expect === undefined)
  throw new UsageError(
    "holds/jest needs Jest's global expect. Import it in a test file or in setupFilesAfterEnv, and leave injectGlobals on.",
  );
expect.extend(matchers);
