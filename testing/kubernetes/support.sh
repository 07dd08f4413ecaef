# shellcheck shell=bash
# Assertions, clients and access to the guides for the scenarios. Each scenario has its own directory and namespace.
readonly SERVERS=app.kubernetes.io/component=server

step() {
  echo "== $1"
  printf '%-18s %4d s  %s\n' "$SCENARIO" $SECONDS "$1" >&3
}

fail() {
  trap - ERR
  {
    tail -n 20 "$CLUSTER_DIR/log/$SCENARIO.log"
    kubectl get pods
    echo "$SCENARIO: $1; see $CLUSTER_DIR/log/$SCENARIO.log, and the pods' logs in $CLUSTER_DIR/var-log/pods"
  } >&3 2>&3
  exit 1
}

# expect WHAT ACTUAL EXPECTED
expect() {
  [ "$2" = "$3" ] || fail "$1 must be '$3', but is '$2'"
}

await() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "timed out waiting for: $*"
    sleep 1
  done
}

# prints PATTERN COMMAND...: succeeds if the output of COMMAND contains PATTERN, whatever its exit code.
prints() {
  local pattern=$1
  shift
  grep -E -- "$pattern" <<<"$("$@" 2>&1 || true)"
}

# The guide

# Splits the guides into blocks/HEADING.N for their commands, and into the files that their YAML blocks name.
extract_guide() {
  mkdir -p blocks mine
  awk '/^```/ { language = substr($0, 4); file = language == "sh" ? "blocks/" heading "." ++count : ""; next }
       language == "" && sub(/^#+ /, "") { heading = $0; count = 0 }
       language == "yaml" && file == "" { file = $2 }
       file != "" { print >file }' "$@"
}

# guide HEADING [N]: runs the Nth command block under the heading, with the functions that the first one defines.
guide() {
  local block="blocks/$1.${2:-1}"
  echo "$block" >>blocks-run
  bash -euxo pipefail -c "$(sed -n '/^[a-z_]*() {$/,/^}$/p' "blocks/$1.1" && cat "$block")"
}

# Kubernetes

use_namespace() {
  kubectl create namespace "$1"
  kubectl label namespace "$1" pod-security.kubernetes.io/{enforce,warn}=restricted
  kubectl config set-context throwaway --namespace "$1"
  await kubectl get serviceaccount default
}

# Stand-ins that let the API server store the resources of operators that are not installed.
define_resources() {
  local group kind
  while read -r group kind; do
    kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.$group}
spec:
  group: $group
  scope: Namespaced
  names: {kind: $kind, plural: ${kind,,}s}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
END
  done <<<$'cert-manager.io Certificate\nmonitoring.coreos.com PodMonitor\nmonitoring.coreos.com PrometheusRule'
}

field() {
  kubectl get "$1" -o "jsonpath={$2}"
}

secret() {
  field "secret/$1" ".data.${2//./\\.}" | base64 -d
}

# pods FIELD: prints that field of every server's pod.
pods() {
  kubectl get pods --selector $SERVERS -o "jsonpath={.items[*]$1}"
}

is_ready() {
  [ "$(field "pod/latchkey-$1" '.status.conditions[?(@.type=="Ready")].status')" = True ]
}

upgrade() {
  helm upgrade latchkey helm/latchkey --reset-then-reuse-values --wait --timeout 10m "$@"
}

reconciler_log() {
  kubectl logs --selector app.kubernetes.io/component=reconciler --tail 1 --ignore-errors
}

# Changes if a Secret is modified or created again.
secrets_checksum() {
  kubectl get secret latchkey-auth latchkey-tls -o 'jsonpath={.items[*].metadata.uid}{.items[*].data}' | cksum
}

expect_image() {
  expect "the images" "$(pods '.spec.containers[0].image' | tr ' ' '\n' | sort -u)" "registry.example/latchkey:$1"
}

# The namespace controller would wait for half of the servers' grace period, however soon they stop.
delete_namespace() {
  kubectl delete --namespace "$1" cronjob,deployment,statefulset --all
  kubectl delete --namespace "$1" pod --all --now
  kubectl delete namespace "$@"
}

# Latchkey

# Saves the credentials for 'api'.
use_secrets() {
  secret latchkey-tls ca.crt >trusted.crt
  password=$(secret latchkey-auth admin-password)
  token=$(secret latchkey-auth admin-key)
  service=$(field service/latchkey .spec.clusterIP)
}

# noted_addresses PORT: prints the client addresses that the chart's notes recommend.
noted_addresses() {
  helm get notes latchkey | awk -v end=":$1\$" '$1 ~ end { print $1 }'
}

# expect_noted_addresses COUNT: each address resolves, and the certificate covers it.
expect_noted_addresses() {
  local urls url
  IFS=, read -ra urls <<<"$(noted_addresses 8080)"
  expect "the number of addresses in the notes" ${#urls[@]} "$1"
  for url in "${urls[@]}"; do await kubectl exec latchkey-1 -- latchkey members --api "$url"; done
}

# request ADDRESS PATH [CURL_OPTION...]
request() {
  curl --silent --show-error --fail-with-body --max-time 30 --cacert trusted.crt --resolve "latchkey:8080:$1" "https://latchkey:8080$2" "${@:3}"
}

api() {
  request "$service" "/api/v1$1" --oauth2-bearer "$token" "${@:2}"
}

expect_password() {
  request "$service" /api/v1/access/users --user "admin:$password"
}

expect_voters() {
  expect "the running voters" "$(api '/cluster/members?consistency=linearizable' |
    jq -r '[.members[] | select(.kind != "NONE") | "\(.serverId)\(if .kind + .state == "VOTERup" then "" else "?" end)"] | join(" ")')" "$1"
}

leader() {
  api /cluster/members | jq -e '.members[] | select(.role == "LEADING") | .serverId'
}

put() {
  api "/namespaces/writes/keys/$1" -X PUT -H 'Content-Type: text/plain' --data-binary "value-$1" && echo "$1" >>acknowledged
}

# expect_writes SERVER_ID...
expect_writes() {
  local id
  sort acknowledged >expected
  for id; do
    request "$(field "pod/latchkey-$id" .status.podIP)" '/api/v1/namespaces/writes/values?consistency=linearizable' \
      --oauth2-bearer "$token" | jq -r '.. | strings | select(startswith("value-"))[6:]' | sort >stored
    expect "the acknowledged writes that server $id lacks" "$(comm -23 expected stored)" ""
  done
}

# The two clients

start_clients() {
  [ -f orders.token ] || guide "Connecting an application" 1
  kubectl create --dry-run=client -f report.yaml -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "holder"},
    spec: .spec.template.spec} | .spec.containers[0].args |= .[:-3] + ["--session", "30s", "--", "sh", "-c",
    "echo holding $LATCHKEY_FENCING_TOKEN; exec sleep 86400"]' | kubectl create -f -
  await prints holding kubectl logs holder
  fencing_token=$(kubectl logs holder | sed -n 's/^holding //p')
  : >acknowledged
  (
    for ((key = 1; ; key++)); do
      response=$(put $key 2>&1) || echo "$(date +%T) $response" >>failed-writes.log
      sleep 0.5
    done
  ) &
  writer=$!
}

stop_clients() {
  kill "$writer"
  kubectl delete pod holder
}

has_written_more_than() {
  [ "$(wc -l <acknowledged)" -gt "$1" ]
}

# expect_clients SERVER_ID...: the writer is progressing, the servers have its writes, and the lock has the same holder.
expect_clients() {
  await has_written_more_than "$(wc -l <acknowledged)"
  expect_writes "$@"
  expect "the lock holder's phase" "$(field pod/holder .status.phase)" Running
  expect "the lock's fencing token" "$(api '/locks?consistency=linearizable' | jq -r '.locks[].holders[].token')" "$fencing_token"
}

expect_healthy() {
  local id
  for id; do await is_ready "$id"; done
  expect_voters "$*"
  expect_clients "$@"
}
