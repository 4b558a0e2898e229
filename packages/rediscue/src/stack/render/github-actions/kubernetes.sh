# The application is a Deployment with a container of the same name, in the namespace of the kubeconfig's context.
export KUBECONFIG=$state/kubeconfig
app=deployment/$APP
redis() { kubectl --namespace "$REDIS" "$@"; }

connect_to() {
  needs KUBECONFIG_TEXT secret
  printf '%s\n' "$KUBECONFIG_TEXT" > "$KUBECONFIG"
  # A failed deployment returns to this state.
  kubectl get "$app" --output 'jsonpath={.metadata.annotations.deployment\.kubernetes\.io/revision}' > "$state/revision"
}

# Servers restart one at a time, and only if their settings have changed. The workflow limits the time of this step.
configure() {
  kubectl apply --kustomize deploy/kubernetes/base
  for set in $REDIS_SETS; do redis rollout status "statefulset/$set" --timeout=0; done
  if [ -n "${REDIS_PROXY:-}" ]; then redis rollout status "deployment/$REDIS_PROXY" --timeout=0; fi
}

# In a pod like the application's, with the new image. Of its labels it gets only the one for the network policy of
# Redis: with the others, the application's Service would send requests to it.
migrate() {
  local job
  job=$APP-migrate-$GITHUB_RUN_ID-$GITHUB_RUN_ATTEMPT
  kubectl get "$app" --output json | jq --arg name "$job" --arg command "$1" '{
    apiVersion: "batch/v1", kind: "Job", metadata: {name: $name},
    spec: {backoffLimit: 0, activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 86400, template: {
      metadata: {labels: {"\(env.REDIS)-client": "true"}}, spec: (.spec.template.spec
      | .restartPolicy = "Never"
      | .containers |= [.[] | select(.name == env.APP) | .image = env.IMAGE | .command = ["sh", "-c", $command]
        | del(.args, .ports, .livenessProbe, .readinessProbe, .startupProbe)])}}
  }' | kubectl create --filename - || return 1
  kubectl wait --for=condition=complete --timeout=70s "job/$job" || {
    kubectl logs "job/$job" --tail=50
    return 1
  }
}

release() {
  kubectl set image "$app" "$APP=$IMAGE"
  kubectl rollout status "$app" --timeout=75s
}

roll_back() {
  kubectl rollout undo "$app" --to-revision="$(cat "$state/revision")"
  kubectl rollout status "$app" --timeout=75s
}

# The last 200 lines, in a ConfigMap.
keep() {
  local name=$APP-deployments
  kubectl get configmap "$name" --ignore-not-found --output 'jsonpath={.data.deployments\.jsonl}' | tail -n 199 > "$state/deployments.jsonl"
  cat "$1" >> "$state/deployments.jsonl"
  kubectl create configmap "$name" --from-file="$state/deployments.jsonl" --dry-run=client --output yaml | kubectl apply --filename -
}
