/** Programs that a suite needs, and the packages that have them. */
export interface Need {
  /** Names on the PATH, or absolute paths. */
  readonly programs: readonly string[];
  /** Packages of Debian 12. `--install` installs them if a program is missing. */
  readonly debian?: readonly string[];
  /** A package of conda-forge. It is installed in .cache, and takes the place of the machine's own version. */
  readonly conda?: string;
}

const debian = (name: string, ...programs: string[]): Need => ({
  programs: programs.length > 0 ? programs : [name],
  debian: [name],
});
const conda = (spec: string, program: string): Need => ({ programs: [program], conda: spec });

/** The suites install their database servers themselves, with these tools. */
export const NEEDS = {
  actionlint: conda('actionlint=1.7.12', 'actionlint'),
  argocd: conda('argocd-cli=3.4.3', 'argocd'),
  busybox: debian('busybox'),
  chromium: debian('chromium'),
  curl: debian('curl'),
  cvc5: debian('cvc5'),
  docker: { programs: ['docker'] },
  flux: conda('flux=2.8.8', 'flux'),
  gcc: { programs: ['gcc'], debian: ['gcc', 'libc6-dev'] },
  go: { programs: ['go', 'gofmt'] },
  helm: conda('kubernetes-helm=4.2.0', 'helm'),
  helmfile: conda('helmfile=1.5.2', 'helmfile'),
  java: { programs: ['java', 'javac', 'mvn'], debian: ['default-jdk-headless', 'maven'] },
  kind: { programs: ['kind', 'kubectl'] },
  kustomize: conda('kustomize=5.8.1', 'kustomize'),
  lychee: conda('lychee=0.23.0', 'lychee'),
  mdbook: conda('mdbook=0.5.2', 'mdbook'),
  micromamba: { programs: ['micromamba'] },
  microsocks: debian('microsocks'),
  namespaces: {
    programs: ['unshare', 'nsenter', 'setpriv', 'ip', 'sysctl', 'curl', 'openssl'],
    debian: ['util-linux', 'iproute2', 'procps', 'curl', 'openssl'],
  },
  nodes: {
    programs: [
      'unshare',
      'nsenter',
      'setpriv',
      'flock',
      'ip',
      'openssl',
      'debootstrap',
      'losetup',
      'mkfs.ext4',
      'mkfs.xfs',
      'micromamba',
      '/usr/bin/python3',
      '/dev/loop-control',
    ],
    debian: ['util-linux', 'iproute2', 'openssl', 'python3', 'debootstrap', 'mount', 'e2fsprogs', 'xfsprogs'],
  },
  openssl: debian('openssl'),
  python: { programs: ['python3', 'pip3'], debian: ['python3-pip', 'python3-venv'] },
  redis: conda('redis-server=8.8.0', 'redis-server'),
  shellcheck: conda('shellcheck=0.11.0', 'shellcheck'),
  spin: debian('spin'),
  z3: debian('z3'),
} satisfies Record<string, Need>;

export type NeedName = keyof typeof NEEDS;

/** The variable that names the folder of the test data that are not in the repository. */
export const DATA_VARIABLE = 'CDK8S_STATEFUL_TEST_DATA';
