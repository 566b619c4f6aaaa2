import type { Directive } from '../../model/corefile/cst';
import type { Token } from '../../model/corefile/lexer';
import { directives } from '../../model/corefile/server-block';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { type Remark, overCorefiles } from '../readers/corefiles';
import type { Rule } from '../rule';

const EXITS = 'CoreDNS exits at its next start';
/** Captures the host of an address such as `tls://dns.example:853`. Paths, IPv6 addresses and variables do not match. */
const ADDRESS = /^(?:[a-z]+:\/\/)?([A-Za-z0-9][A-Za-z0-9.-]*)(?::\d+)?$/;
/** Matches a file such as `resolv.conf`, and a placeholder such as `UPSTREAMNAMESERVER`. */
const NO_HOST = /\.conf$|^[A-Z]+$/;

export const corefileForwardAddress: Rule = {
  id: 'corefile-forward-address',
  severity: 'error',
  proof: 'no-start',
  stopsChange: 'no-start',
  title: 'the upstream servers of forward are IP addresses or files, with spaces between them',
  source:
    'coredns v1.15.0 plugin/forward/resolve.go, plugin/pkg/parse/host.go, notes/coredns-1.14.4.md; ' +
    'the addresses of test/model/corefile/plugin-cases.ts, each started in CoreDNS 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, ({ file }, say) => {
      for (const forward of file.blocks.flatMap((block) => directives(block, 'forward'))) {
        for (const upstream of forward.args.slice(1)) {
          const remark = remarkOn(upstream, forward);
          if (remark !== undefined) say(upstream, { severity: 'error', ...remark });
        }
      }
    }),
};

function remarkOn({ text }: Token, { block }: Directive): Remark | undefined {
  if (text.includes(',') && !text.includes('{')) {
    return {
      message: causing(`forward reads ${shown(text)}, with its comma, as one address`, EXITS),
      fix: 'separate the addresses with spaces only',
    };
  }
  const host = ADDRESS.exec(text)?.[1];
  if (host === undefined || NO_HOST.test(host) || isIpv4(host)) return undefined;
  if (/^[\d.]+$/.test(host)) {
    return {
      message: causing(`${shown(text)} after forward is not an IP address`, EXITS),
      fix: 'write four numbers from 0 to 255 without leading zeros, such as 10.0.0.53',
    };
  }
  // Only versions that accept host names have the option `resolver`, so the name is intended.
  if (block?.options.some(({ name }) => name.text === 'resolver')) return undefined;
  return {
    severity: 'warning',
    message: causing(
      `${shown(text)} after forward is a host name`,
      'CoreDNS before 1.14.4 exits at its next start, and later versions exit if the name does not resolve when they start',
    ),
    fix: "write the server's IP address",
  };
}

function isIpv4(host: string): boolean {
  const parts = host.split('.');
  return parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255);
}
