/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type * as DnsOwner from './ownership';
import type * as DnsAdvice from '../advice/advise';
import type * as DnsAnswer from '../advice/answer';
import type * as CompleteDns from '../advice/complete';
import type * as CurrentDns from '../advice/current';
import type * as DnsDelivery from '../advice/deliver';
import type * as ForeignFiles from '../advice/foreign-files';

// Most apps only declare workloads, and loading modules is a large part of a small synth. The public classes therefore
// load these modules, and the YAML library behind them, when they are first used.

export const currentDns = (): typeof CurrentDns => require('../advice/current');
export const completeDns = (): typeof CompleteDns => require('../advice/complete');
export const dnsOwner = (): typeof DnsOwner => require('./ownership');
export const dnsAdvice = (): typeof DnsAdvice => require('../advice/advise');
export const dnsAnswer = (): typeof DnsAnswer => require('../advice/answer');
export const dnsDelivery = (): typeof DnsDelivery => require('../advice/deliver');
export const foreignFiles = (): typeof ForeignFiles => require('../advice/foreign-files');
