export * from '../../../../../checker/systems/service/core-of.ts';
