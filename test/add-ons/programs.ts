/** The programs of a cluster's add-ons, from the Go module proxy. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { go, installedBy } from '../engines/shared/servers';

const CERT_MANAGER = 'github.com/cert-manager/cert-manager';

/** Builds one of our programs around a module. The steps have its text, so that a change builds it again. */
const around = (name: string, module: string): string => `cat > main.go <<'END'
${readFileSync(join(__dirname, 'programs', name, 'main.go'), 'utf8')}END
go mod init ${name}
go get ${module}
go build -mod=mod .`;

const STEPS = {
  'read-dashboard': around('read-dashboard', 'github.com/grafana/grafana-foundation-sdk/go@v0.0.22'),
  'cert-manager': `${around('cert-manager', `${CERT_MANAGER}@v1.21.3`)}
    mkdir crds; cp "$(go list -m -f '{{.Dir}}' ${CERT_MANAGER})"/deploy/crds/cert-manager.io_* crds`,
  'kube-state-metrics': go('k8s.io/kube-state-metrics/v2@v2.19.1'),
};

/** Returns the folder with the program of this name. */
export const addOn = (name: keyof typeof STEPS): string => installedBy(name, STEPS[name]);
