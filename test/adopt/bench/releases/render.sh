#!/usr/bin/env bash
# Renders one of Bitnami's charts as the release `shop`, into NAME.yaml beside this script.
#
# Usage: render.sh REPOSITORY COMMIT CHART NAME [ARGUMENTS OF HELM]
# REPOSITORY is a clone of https://github.com/bitnami/charts. Set every password, or helm makes up new ones each time.
set -euo pipefail
repository=$1 commit=$(git -C "$1" rev-parse --short=10 "$2") chart=$3 name=$4
shift 4
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
git -C "$repository" archive "$commit" "bitnami/$chart" bitnami/common | tar -x -C "$folder" --strip-components=1
# Of the dependencies, only `common` is in the checkout.
sed -i '/^dependencies:/,/^[a-z]/{/^dependencies:/d;/^[- ]/d}' "$folder/$chart/Chart.yaml"
rm -f "$folder/$chart/Chart.lock"
mkdir -p "$folder/$chart/charts"
mv "$folder/common" "$folder/$chart/charts"
rendering=$(helm template shop "$folder/$chart" --namespace default "$@" | sed 's/ *$//' | grep .)
cat > "$(dirname "$0")/$name.yaml" << END
# Rendered from https://github.com/bitnami/charts. Copyright Broadcom, Inc. SPDX-License-Identifier: Apache-2.0
# render.sh REPOSITORY $commit $chart $name $*
$rendering
END
