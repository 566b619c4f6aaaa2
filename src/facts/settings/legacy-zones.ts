import { type Version, isBefore } from '../upgrades/version';

/**
 * The time zones that Postgres rejects on Debian 13 (trixie), each with its current name. Debian has moved them into the
 * package tzdata-legacy, which the official image does not install.
 *
 * The list has the links in tzdata.zi of Debian's tzdata 2026f that have no file, and that Debian's Postgres 17 rejects.
 *
 * @see docker-library/postgres 17/trixie/Dockerfile@6edb0a8, and its issue 1355
 */
const LEGACY_ZONES = `
  Africa/Asmera=Africa/Asmara America/Argentina/ComodRivadavia=America/Argentina/Catamarca
  America/Buenos_Aires=America/Argentina/Buenos_Aires America/Catamarca=America/Argentina/Catamarca
  America/Cordoba=America/Argentina/Cordoba America/Fort_Wayne=America/Indiana/Indianapolis
  America/Godthab=America/Nuuk America/Indianapolis=America/Indiana/Indianapolis
  America/Jujuy=America/Argentina/Jujuy America/Knox_IN=America/Indiana/Knox
  America/Louisville=America/Kentucky/Louisville America/Mendoza=America/Argentina/Mendoza
  America/Rosario=America/Argentina/Cordoba Antarctica/South_Pole=Antarctica/McMurdo Asia/Ashkhabad=Asia/Ashgabat
  Asia/Calcutta=Asia/Kolkata Asia/Choibalsan=Asia/Ulaanbaatar Asia/Chungking=Asia/Shanghai Asia/Dacca=Asia/Dhaka
  Asia/Katmandu=Asia/Kathmandu Asia/Macao=Asia/Macau Asia/Rangoon=Asia/Yangon Asia/Saigon=Asia/Ho_Chi_Minh
  Asia/Thimbu=Asia/Thimphu Asia/Ujung_Pandang=Asia/Makassar Asia/Ulan_Bator=Asia/Ulaanbaatar
  Atlantic/Faeroe=Atlantic/Faroe Australia/ACT=Australia/Sydney Australia/LHI=Australia/Lord_Howe
  Australia/NSW=Australia/Sydney Australia/North=Australia/Darwin Australia/Queensland=Australia/Brisbane
  Australia/South=Australia/Adelaide Australia/Tasmania=Australia/Hobart Australia/Victoria=Australia/Melbourne
  Australia/West=Australia/Perth Brazil/Acre=America/Rio_Branco Brazil/DeNoronha=America/Noronha
  Brazil/East=America/Sao_Paulo Brazil/West=America/Manaus CET=Europe/Brussels Canada/Atlantic=America/Halifax
  Canada/Central=America/Winnipeg Canada/Eastern=America/Toronto Canada/Mountain=America/Edmonton
  Canada/Newfoundland=America/St_Johns Canada/Pacific=America/Vancouver Canada/Saskatchewan=America/Regina
  Canada/Yukon=America/Whitehorse Chile/Continental=America/Santiago Chile/EasterIsland=Pacific/Easter
  Cuba=America/Havana EET=Europe/Athens EST=America/Panama Egypt=Africa/Cairo Eire=Europe/Dublin
  Europe/Kiev=Europe/Kyiv Europe/Uzhgorod=Europe/Kyiv Europe/Zaporozhye=Europe/Kyiv GB=Europe/London
  GB-Eire=Europe/London Greenwich=Etc/GMT HST=Pacific/Honolulu Hongkong=Asia/Hong_Kong Iceland=Atlantic/Reykjavik
  Iran=Asia/Tehran Israel=Asia/Jerusalem Jamaica=America/Jamaica Japan=Asia/Tokyo Kwajalein=Pacific/Kwajalein
  Libya=Africa/Tripoli MET=Europe/Brussels MST=America/Phoenix Mexico/BajaNorte=America/Tijuana
  Mexico/BajaSur=America/Mazatlan Mexico/General=America/Mexico_City NZ=Pacific/Auckland NZ-CHAT=Pacific/Chatham
  Navajo=America/Denver PRC=Asia/Shanghai Pacific/Enderbury=Pacific/Kanton Pacific/Ponape=Pacific/Pohnpei
  Pacific/Truk=Pacific/Chuuk Poland=Europe/Warsaw Portugal=Europe/Lisbon ROC=Asia/Taipei ROK=Asia/Seoul
  Singapore=Asia/Singapore Turkey=Europe/Istanbul UCT=Etc/UTC US/Alaska=America/Anchorage US/Aleutian=America/Adak
  US/Arizona=America/Phoenix US/Central=America/Chicago US/East-Indiana=America/Indiana/Indianapolis
  US/Eastern=America/New_York US/Hawaii=Pacific/Honolulu US/Indiana-Starke=America/Indiana/Knox
  US/Michigan=America/Detroit US/Mountain=America/Denver US/Pacific=America/Los_Angeles US/Samoa=Pacific/Pago_Pago
  Universal=Etc/UTC W-SU=Europe/Moscow WET=Europe/Lisbon Zulu=Etc/UTC`;

/** For each major version, the first release whose tag without a distribution means trixie. See docker-library/postgres@176bc3c. */
const FIRST_ON_TRIXIE: Readonly<Record<number, string>> = { 15: '15.13', 16: '16.9', 17: '17.5' };

/**
 * The names above that Ubuntu 24.04 (noble) still has in its package tzdata.
 *
 * @see canonical/chisel-releases slices/tzdata.yaml and slices/tzdata-legacy.yaml@b76b010
 */
const KEPT_IN_NOBLE = /^(Asia\/Choibalsan|CET|EET|EST|HST|MET|MST|WET)$/i;

/** What the official image of a server lacks. */
export interface ZoneFacts {
  readonly distribution: string;
  /** Whether a tag is based on that distribution. */
  readonly hasTag: (tag: string, version: Version) => boolean;
  readonly keeps?: RegExp;
  readonly consequence: string;
}

export const ZONE_FACTS = {
  postgres: { distribution: 'Debian trixie', hasTag: isOnTrixie, consequence: 'Postgres does not start' },
  // The names are copied into the system tables when a volume is set up, so a volume of another image may have them.
  // See MariaDB/mariadb-docker 11.4/Dockerfile, 11.8/Dockerfile and 12.3/Dockerfile@1b6429b.
  mariadb: {
    distribution: 'Ubuntu noble',
    hasTag: (tag, version) => (tag.includes('-') ? tag.endsWith('-noble') : !isBefore(version, '11.4')),
    keeps: KEPT_IN_NOBLE,
    consequence: 'MariaDB does not start on a volume that this image has set up',
  },
} satisfies Record<string, ZoneFacts>;

/** The current name of a legacy time zone, or undefined for any other value. The servers ignore the case of these names. */
export function currentZoneName(zone: string): string | undefined {
  const entry = LEGACY_ZONES.split(/\s+/).find((each) => each.toLowerCase().startsWith(`${zone.toLowerCase()}=`));
  return entry?.split('=')[1];
}

function isOnTrixie(tag: string, version: Version): boolean {
  if (tag.includes('-')) return tag.endsWith('-trixie');
  const first = FIRST_ON_TRIXIE[version[0]];
  return version.length === 1 || first === undefined || !isBefore(version, first);
}
