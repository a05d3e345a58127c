/**
 * The types that the compiler writes into the declaration files of models and specs. Users never write them, but a project that emits
 * declarations can only export values whose types have exported names.
 */

export type {
  AsyncBounds,
  DelayBudget,
  FaultParameters,
  LevelBound,
  LiveView,
  ParametersAndBounds,
  TimingBudgets,
  View,
} from './async/definition.ts';
export type { FakePrisma } from './async/snapshot/built-in/prisma/prisma.ts';
export type { Declaration } from './language/findings/declaration.ts';
export type { CallHistory } from './language/linearizability/call-history.ts';
export type { ProtocolWithCalls } from './language/linearizability/calls.ts';
export type { PossibleLinearizations } from './language/linearizability/possible-linearizations.ts';
export type { RandomTicks } from './language/model/draws.ts';
export type { Send, Step, TimerChange } from './language/model/effects.ts';
export type * from './language/model/mutable/definition.ts';
export type { EventLoop } from './language/model/mutable/event-loop.ts';
export type {
  ChoiceParameter,
  IntegerParameter,
  ParameterDeclaration,
  ValuesOf,
} from './language/model/parameters.ts';
export type { Protocol, ProtocolDefinition, Vocabulary } from './language/model/protocol.ts';
export type { Clock, Role } from './language/model/role.ts';
export type { Rule } from './language/model/rules.ts';
export type { ProtocolSubject, Subject, SystemSubject } from './language/model/subject.ts';
export type { Behaviour, System } from './language/model/system.ts';
export type { Because, Verdict } from './language/property/because.ts';
export type { Fairness, RoleTerm } from './language/property/fairness.ts';
export type {
  About,
  AboutPair,
  AboutStep,
  EachPair,
  EachProcess,
  EachStep,
  SomeProcess,
} from './language/property/property.ts';
export type { RisingFamily } from './language/values/rising.ts';
export type { LogMapping } from './systems/log/mapping.ts';
