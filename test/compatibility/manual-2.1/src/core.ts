import { coreOf } from 'holds/core';
import { lockServer } from '../models/lock-server.ts';
import { lockServerSpec } from '../specs/lock-server.ts';

const core = coreOf(lockServer, lockServerSpec, 'server', { never: ['crash', 'restart', 'loss', 'duplication'] });
