/** Installs the programs of a control plane: from conda-forge, or from the Go module of a newer Kubernetes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { installKubernetes } from '../../test/cluster-bench/bench';
import { installed, installedBy } from '../../test/engines/shared/servers';
import { hasModuleFile, moduleFile, versionMeant } from '../live-modules';

const LAST_MINOR_ON_CONDA = 34;

const minorOf = (version: string): number => Number(version.split('.')[1]);
const written = (name: string, source: string): string => `cat > ${name} <<'END'\n${readFileSync(source, 'utf8')}END`;

/** The recorder's module file already replaces the libraries of Kubernetes by their releases. */
function built(version: string): string {
  if (!hasModuleFile(version)) throw new Error(`Kubernetes ${version} has no file in conformance/recorder/modules.`);
  const stamps = Object.entries({ gitVersion: `v${version}`, gitMajor: 1, gitMinor: minorOf(version) })
    .map(([name, value]) => `-X k8s.io/component-base/version.${name}=${value}`)
    .join(' ');
  const steps = [
    written('go.mod', moduleFile(version)),
    written('go.sum', moduleFile(version).replace(/mod$/, 'sum')),
    written('main.go', join(__dirname, 'main.go')),
    `CGO_ENABLED=0 go build -mod=mod -gcflags=all=-dwarf=false -ldflags '-s -w ${stamps}' -o programs/bin/kube-apiserver`,
    'cd programs/bin',
    'ln kube-apiserver kube-controller-manager',
    'ln kube-apiserver kube-scheduler',
    `ln -s '${installed('etcd')}/etcd' '${installKubernetes()}/programs/bin/kubectl' .`,
  ];
  return installedBy(`kubernetes-${version}`, steps.join('\n'));
}

/** Returns the folder with the programs of Kubernetes and etcd. */
export function programsOf(version?: string): string {
  const isNewer = version !== undefined && minorOf(version) > LAST_MINOR_ON_CONDA;
  return join(isNewer ? built(versionMeant(version)) : installKubernetes(version), 'programs', 'bin');
}
