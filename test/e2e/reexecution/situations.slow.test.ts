import { CHOSEN } from './chosen-groups.ts';
import { describeSituations } from './setup.ts';

await describeSituations(CHOSEN);
