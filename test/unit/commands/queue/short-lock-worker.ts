import { startWorker } from '../../../../checker/commands/queue/worker.ts';

// `holds worker` with a lock of three seconds, so that tests need not wait for the real one to expire.
startWorker(3000);
