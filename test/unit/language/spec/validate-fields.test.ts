import { expect, test } from 'vitest';
import { validateSpecFields } from '../../../../checker/language/spec/validate-fields.ts';

test.each([
  [{ bound: {} }, 'There is no spec field named "bound". Did you mean bounds?'],
  [{ faults: { los: 1 } }, 'There is no fault named "los". Did you mean loss?'],
  [
    { equalMessages: 'merge' },
    'There is no option for equalMessages named "merge". Did you mean merged?',
  ],
])('%o, which the compiler rejects, is rejected at run time as well', (stray, said) => {
  expect(() =>
    validateSpecFields('clocks', { kind: 'protocol', parameters: {} }, stray as never),
  ).toThrow(`clocks: ${said}`);
});
