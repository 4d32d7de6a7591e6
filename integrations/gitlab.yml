# docs/how-to/review-a-change.md says how to include this job.
# If the image has kustomize or helm, overlays and charts are rendered too: see the Dockerfile.
stateful-sets:
  image: node:26
  rules:
  - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: 0
    STATEFUL_PATH: .
    # Unless "false", charts and remote bases are pulled from the addresses that the target branch names.
    STATEFUL_FETCH: "true"
    STATEFUL_REPOSITORY: https://github.com/cdk8s-stateful/cdk8s-stateful.git
    # The branch, tag or commit from which the program is built.
    STATEFUL_REF: main
  script:
  - tool=$(mktemp -d)
  - git -C "$tool" init --quiet
  - git -C "$tool" fetch --quiet --depth 1 "$STATEFUL_REPOSITORY" "$STATEFUL_REF"
  - git -C "$tool" checkout --quiet FETCH_HEAD
  - node "$tool/integrations/gitlab.mjs"
  artifacts:
    when: always
    reports:
      codequality: code-quality.json
      junit: [plan.xml, prove.xml]
