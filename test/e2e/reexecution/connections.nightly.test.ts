// These groups leave many connections open, so they have servers of their own.
import { withoutChosen } from './chosen-groups.ts';
import * as connections from './connection-situations.ts';
import * as halfOpen from './half-open-situations.ts';
import * as idle from './idle-situations.ts';
import { describeSituations } from './setup.ts';

await describeSituations(withoutChosen({ ...connections, ...halfOpen, ...idle }));
