name: cdk8s-stateful
description: Shows what a pull request changes in running StatefulSets, and checks their ordering and storage guarantees
branding: {icon: database, color: blue}
inputs:
  path:
    description: The directory or file with the manifests
    default: .
  options:
    description: Options for both commands, such as --kubernetes 1.36
    default: ''
  fetch:
    description: Unless false, charts and remote bases are pulled; for a pull request, only from addresses that its base names
    default: 'true'
  changes-only:
    description: If true, a pull request is judged only by what it changes, and prove runs only for other events
    default: 'false'
  report-only:
    description: If true, the job only reports, and never fails
    default: 'false'
  comment:
    description: If false, the plan is not posted as a comment on the pull request
    default: 'true'
  command:
    description: The command that starts cdk8s-stateful. By default it is built from the version of this action
    default: ''
outputs:
  sarif:
    description: SARIF file with the findings, for github/codeql-action/upload-sarif
    value: ${{ steps.run.outputs.sarif }}
  pages:
    description: HTML reports with a step-by-step view, for actions/upload-artifact
    value: ${{ steps.run.outputs.pages }}
runs:
  using: composite
  steps:
  - uses: actions/setup-node@v5
    with: {node-version: 26, package-manager-cache: false}
  - id: run
    shell: bash
    run: node "$GITHUB_ACTION_PATH/integrations/github.mjs"
    env:
      STATEFUL_PATH: ${{ inputs.path }}
      STATEFUL_OPTIONS: ${{ inputs.options }}
      STATEFUL_FETCH: ${{ inputs.fetch }}
      STATEFUL_CHANGES_ONLY: ${{ inputs.changes-only }}
      STATEFUL_REPORT_ONLY: ${{ inputs.report-only }}
      STATEFUL_COMMENT: ${{ inputs.comment }}
      STATEFUL_COMMAND: ${{ inputs.command }}
      STATEFUL_TOKEN: ${{ github.token }}
