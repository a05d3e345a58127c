import { expect, test } from 'vitest';
import { allowedCores } from '../../../../checker/commands/io/machine.ts';

const ONE_FILE = '/sys/fs/cgroup/cpu.max';
const [QUOTA, PERIOD] = ['cpu.cfs_quota_us', 'cpu.cfs_period_us'].map(
  (name) => `/sys/fs/cgroup/cpu/${name}`,
);

test.each([
  ['without a container', {}, 64],
  ['without a limit', { [ONE_FILE]: 'max 100000\n' }, 64],
  ['with two cores', { [ONE_FILE]: '200000 100000\n' }, 2],
  ['with half a core', { [ONE_FILE]: '50000 100000\n' }, 1],
  ['with more than there are', { [ONE_FILE]: '9900000 100000\n' }, 64],
  ['with three cores, in two files', { [`${QUOTA}`]: '300000\n', [`${PERIOD}`]: '100000\n' }, 3],
  ['without a limit, in two files', { [`${QUOTA}`]: '-1\n', [`${PERIOD}`]: '100000\n' }, 64],
])('the cores of a machine with 64, %s', (_, files: Readonly<Record<string, string>>, cores) => {
  expect(allowedCores((file) => files[file] ?? '', 64)).toBe(cores);
});
