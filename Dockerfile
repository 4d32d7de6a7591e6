# The command line with kustomize, helm and helmfile, which render what `prove` and `plan` find in a repository.
FROM golang:1.27 AS programs
RUN go install sigs.k8s.io/kustomize/kustomize/v5@v5.8.2 && go install helm.sh/helm/v4/cmd/helm@v4.3.2

FROM node:26-slim AS built
WORKDIR /source
COPY package.json package-lock.json tsconfig.json ./
COPY docs/reference/guarantees docs/reference/guarantees
COPY integrations integrations
COPY projenrc projenrc
COPY src src
RUN node integrations/build.mjs /opt/cdk8s-stateful

FROM node:26-slim
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates git \
 && rm -rf /var/lib/apt/lists/* \
 && git config --system --add safe.directory '*'
COPY --from=programs /go/bin/kustomize /go/bin/helm /usr/local/bin/
# go install refuses helmfile, whose go.mod replaces modules. The program in its image is linked statically.
COPY --from=ghcr.io/helmfile/helmfile:v1.5.2 /usr/local/bin/helmfile /usr/local/bin/
COPY --from=built /opt/cdk8s-stateful /opt/cdk8s-stateful
RUN ln -s /opt/cdk8s-stateful/lib/cli/index.js /usr/local/bin/cdk8s-stateful
WORKDIR /repository
USER node
ENTRYPOINT ["cdk8s-stateful"]
