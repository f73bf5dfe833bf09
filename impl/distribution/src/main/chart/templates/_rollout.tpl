{{/* The numbers of the ready pods, in ascending order. */}}
{{- define "binnacle.readyPods" -}}
{{- range $number := until 5 -}}
  {{- $pod := lookup "v1" "Pod" $.Release.Namespace (print (include "binnacle.name" $) "-" $number) -}}
  {{- range dig "status" "conditions" list $pod -}}
    {{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) -}}
      {{- printf "- '%d'\n" $number -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* OnDelete allows no partition. Helm removes one only if it has set it, so the default is spelled out. */}}
{{- define "binnacle.updateStrategy" -}}
{{- if eq ((.Values.updateStrategy).type | default "") "OnDelete" -}}
{type: OnDelete}
{{- else -}}
{type: RollingUpdate, rollingUpdate: {partition: 0}}
{{- end -}}
{{- end -}}

{{/* An upgrade that leaves this unchanged replaces no pod. */}}
{{- define "binnacle.rolloutHash" -}}
{{- print (include "binnacle.pod" .) (include "binnacle.updateStrategy" .) | sha256sum -}}
{{- end -}}

{{/*
Kubernetes replaces the pods from the highest number down, and waits for each, but it does not look at those with lower
numbers. So the majority is lost if it has no member to spare, and a pod that is not ready comes after a ready one.
*/}}
{{- define "binnacle.checkRollout" -}}
{{- $name := include "binnacle.name" . -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $isSame := eq (dig "metadata" "annotations" "binnacle.dev/rollout" "" $installed)
      (include "binnacle.rolloutHash" .) -}}
{{- $ready := include "binnacle.readyPods" . | fromYamlArray -}}
{{- if and $ready (not $isSame) (contains "RollingUpdate" (include "binnacle.updateStrategy" .)) -}}
  {{- $unready := list -}}
  {{- range until (int (last $ready)) -}}
    {{- if not (has (toString .) $ready) }}{{ $unready = append $unready (print $name "-" .) }}{{ end -}}
  {{- end -}}
  {{- if and $unready (ge (len $unready) (div .Values.members 2)) -}}
    {{- fail (print "the upgrade would stop " $name "-" (last $ready) " and lose the majority, because these pods are"
          " not ready: " (join ", " $unready) ". Wait for them. If they need the new values, upgrade with"
          " updateStrategy.type=OnDelete, delete them, and remove that value when all pods are ready") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Takes a StatefulSet, and maps the flags of its members to their values. */}}
{{- define "binnacle.installedFlags" -}}
{{- range dig "spec" "template" "spec" "containers" list . }}
{{- range .args }}
{{- $parts := trimPrefix "--" . | splitn "=" 2 }}
{{ quote $parts._0 }}: {{ quote $parts._1 }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "binnacle.checkRestore" -}}
{{- $survivor := regexFind "^member:[^@]+" .Values.restore | trimPrefix "member:" -}}
{{- if and $survivor (not (contains (print "," $survivor "=") (print "," (include "binnacle.initialCluster" .)))) -}}
  {{- fail (print "restore names " $survivor ", which is not one of the pods " (include "binnacle.name" .) "-N") -}}
{{- end -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .) -}}
  {{- $present := get (include "binnacle.installedFlags" . | fromYaml) "initial-restore" -}}
  {{- if and $.Values.restore (not $survivor) (ne $.Values.restore $present) (include "binnacle.readyPods" $) -}}
    {{- fail "restore would have no effect, because the cluster has data. Restore into a second release" -}}
  {{- end -}}
{{- end -}}
{{- end -}}
