import { withoutChosen } from './chosen-groups.ts';
import * as sessions from './session-situations.ts';
import { describeSituations } from './setup.ts';
import * as unchecked from './unchecked-situations.ts';

await describeSituations(withoutChosen({ ...sessions, ...unchecked }));
