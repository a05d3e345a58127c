// Reads its settings when it is loaded, as the entry point of a server does.
import { hostname } from 'node:os';
import { env } from 'node:process';

export const identity = `${env['NODE_ID']} on ${hostname()}`;
