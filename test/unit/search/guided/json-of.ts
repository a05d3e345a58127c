import type { Spec } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

export const jsonOf = async (checked: Spec, ...args: readonly string[]) =>
  JSON.parse((await checkCommand(checked, ...args, '--format', 'json')).out);
