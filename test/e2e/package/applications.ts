/** Realistic applications for the tests of the package. Each has the scripts `build` and `start`, and prints "started" when it works. */

export interface Application {
  readonly manager: 'npm' | 'pnpm' | 'yarn';
  /** The folder that gets Holds. */
  readonly member: string;
  /** Objects are written as JSON. */
  readonly files: Readonly<Record<string, string | object>>;
}

const TYPESCRIPT = { typescript: '5.9.3' };
const STARTS = "console.log('started');\n";

const workspace = (manager: Application['manager'], files: Application['files']): Application => ({
  manager,
  member: 'packages/api',
  files: {
    'package.json': { private: true, workspaces: ['packages/*'] },
    'packages/words/package.json': { name: '@shop/words', version: '1.0.0' },
    'packages/words/index.js': "module.exports = 'started';",
    'packages/api/package.json': {
      name: '@shop/api',
      version: '1.0.0',
      scripts: { build: 'cp -r src dist', start: 'node dist/main.js' },
      dependencies: { '@shop/words': manager === 'pnpm' ? 'workspace:*' : '1.0.0', ms: '2.1.3' },
    },
    'packages/api/src/main.js': "require('ms'); console.log(require('@shop/words'));",
    ...files,
  },
});

const single = (files: Application['files']): Application => ({
  manager: 'npm',
  member: '.',
  files,
});

export const APPLICATIONS: Readonly<Record<string, Application>> = {
  'Express with Sequelize, which loads every file in models': single({
    'package.json': {
      scripts: { build: 'mkdir dist && cp -r app.js models dist', start: 'node app.js' },
      dependencies: { express: '5.1.0', sequelize: '6.37.7', pg: '8.23.1' },
    },
    'models/index.js': `const { Sequelize } = require('sequelize');
      const sequelize = new Sequelize({ dialect: 'postgres' });
      for (const file of require('fs').readdirSync(__dirname))
        if (file !== 'index.js') require('./' + file)(sequelize);
      module.exports = sequelize.models;`,
    'models/user.js': "module.exports = (sequelize) => sequelize.define('User', { name: 'TEXT' });",
    'app.js': `require('./models').User.build({ name: 'ann' });
      const server = require('express')().listen(0, '127.0.0.1', () => { ${STARTS} server.close(); });`,
  }),
  'a Vite app': single({
    'package.json': {
      type: 'module',
      scripts: { build: 'tsc -b && vite build', start: 'node dist/assets/*.js' },
      devDependencies: { ...TYPESCRIPT, vite: '6.4.1' },
    },
    'tsconfig.json': { files: [], references: [{ path: './tsconfig.app.json' }] },
    'tsconfig.app.json': {
      compilerOptions: {
        module: 'preserve',
        noEmit: true,
        skipLibCheck: true,
        allowImportingTsExtensions: true,
      },
      include: ['src'],
    },
    'vite.config.js': 'export default { build: { modulePreload: false } };',
    'index.html': '<script type="module" src="/src/main.ts"></script>',
    'src/main.ts': STARTS,
  }),
  'the settings of NestJS, without rootDir or include': single({
    'package.json': {
      scripts: { build: 'tsc -p tsconfig.build.json', start: 'node dist/main.js' },
      devDependencies: TYPESCRIPT,
    },
    'tsconfig.json': {
      compilerOptions: {
        module: 'commonjs',
        target: 'ES2021',
        declaration: true,
        experimentalDecorators: true,
        emitDecoratorMetadata: true,
        outDir: './dist',
        baseUrl: './',
        skipLibCheck: true,
      },
    },
    'tsconfig.build.json': {
      extends: './tsconfig.json',
      exclude: ['node_modules', 'test', 'dist', '**/*spec.ts'],
    },
    'src/main.ts': `const Module = (_: unknown) => {};\n@Module export class App {}\n${STARTS}`,
  }),
  'a library with rootDir and an older Immutable.js': single({
    'package.json': {
      scripts: { build: 'tsc', start: 'node dist/main.js' },
      dependencies: { immutable: '4.3.7' },
      devDependencies: TYPESCRIPT,
    },
    'tsconfig.json': {
      compilerOptions: { rootDir: 'src', outDir: 'dist', module: 'nodenext', skipLibCheck: true },
    },
    'src/main.ts': `import 'immutable';\n${STARTS}`,
  }),
  'a CommonJS service whose Mocha tests are in specs': single({
    'package.json': {
      type: 'commonjs',
      scripts: { build: 'mocha specs/* && cp -r src dist', start: 'node dist/main.js' },
      devDependencies: { mocha: '10.8.2' },
    },
    'specs/main.js': "it('starts', () => void require('../src/main.js'));",
    'src/main.js': STARTS,
  }),
  'a member of an npm workspace': workspace('npm', {}),
  'a member of a pnpm workspace': workspace('pnpm', {
    'package.json': { private: true },
    'pnpm-workspace.yaml': "packages:\n  - 'packages/*'\n",
  }),
  'a member of a Yarn workspace': workspace('yarn', {}),
};
