{{/*
What the data on the volumes depends on. These annotations are in the template of the claims, which Kubernetes keeps
immutable. So a change also fails under tools that render the chart without access to the cluster, and no annotation
can be added.
*/}}
{{- define "binnacle.fixed" -}}
binnacle.dev/members: {{ .Values.members | quote }}
binnacle.dev/peer-url: {{ include "binnacle.peerUrl" . | quote }}
binnacle.dev/directory: {{ .Values.persistence.directory | quote }}
{{- end -}}

{{- define "binnacle.recordName" -}}
{{ include "binnacle.name" . }}-of-{{ .Release.Name }}
{{- end -}}

{{/*
What is known of the existing data, as "annotations" and their "source"; nothing if there is no data. The StatefulSet
knows best, then the ConfigMap, and then the claims, which are all that another release has left.
*/}}
{{- define "binnacle.record" -}}
{{- $name := include "binnacle.name" . -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $claims := include "binnacle.ownClaims" . | fromYamlArray -}}
{{- $sources := list -}}
{{- range $claims }}{{ $sources = append $sources (list (print "pvc/" .metadata.name) .) }}{{ end -}}
{{- if or $claims $installed -}}
  {{- with lookup "v1" "ConfigMap" .Release.Namespace (include "binnacle.recordName" .) -}}
    {{- $sources = append $sources (list (print "configmap/" .metadata.name) .) -}}
  {{- end -}}
{{- end -}}
{{- range dig "spec" "volumeClaimTemplates" list $installed -}}
  {{- $further := dict "binnacle.dev/claims" (print .metadata.name "-" $name) -}}
  {{- $template := merge . (dict "metadata" (dict "annotations" $further)) -}}
  {{- $sources = append $sources (list (print "statefulset/" $name) $template) -}}
{{- end -}}
{{- $record := dict -}}
{{- range $sources -}}
  {{- if dig "metadata" "annotations" "binnacle.dev/members" "" (last .) -}}
    {{- $record = mergeOverwrite $record (dict "source" (first .) "annotations" (last .).metadata.annotations) -}}
  {{- end -}}
{{- end -}}
{{- toYaml $record -}}
{{- end -}}

{{- define "binnacle.checkRecord" -}}
{{- $record := include "binnacle.record" . | fromYaml -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .) -}}
{{- $fixed := set (include "binnacle.fixed" . | fromYaml) "binnacle.dev/claims" (include "binnacle.claims" .) -}}
{{- range $key, $wanted := $fixed -}}
  {{- $present := dig "annotations" $key $wanted $record -}}
  {{- $resizes := and $.Release.IsUpgrade (eq $key "binnacle.dev/members") -}}
  {{- if and (ne $present $wanted) $resizes -}}
    {{- /* The steps end without a StatefulSet, and with pods that are ready unless their members were removed. */ -}}
    {{- $lastReady := include "binnacle.readyPods" $ | fromYamlArray | last -}}
    {{- $lacksRemoval := and (lt (int $wanted) (int $present)) (ge (int ($lastReady | default 5)) (int $wanted)) -}}
    {{- if or $installed $lacksRemoval -}}
      {{- fail (include "binnacle.stepsToResize" (dict "chart" $ "from" (int $present) "to" (int $wanted))) -}}
    {{- end -}}
  {{- else if ne $present $wanted -}}
    {{- $hadTls := hasPrefix "https:" $present -}}
    {{- $value := eq $hadTls (hasPrefix "https:" $wanted) | ternary "" (print ", with tls.peer.enabled=" $hadTls) -}}
    {{- fail (print (base $key) " cannot change from " $present " to " $wanted ", because the data on the volumes"
          " depends on it. Give all former values again" $value ", or restore a backup into a new release. If the"
          " former value never fitted the data, " (empty $installed | ternary
            (print "correct the annotation " $key " of " $record.source) "uninstall the release first")) -}}
  {{- end -}}
{{- end -}}
{{- with dig "spec" "selector" "matchLabels" "app.kubernetes.io/name" "" $installed -}}
  {{- if ne . ($.Values.nameOverride | default "binnacle") -}}
    {{- fail (print "nameOverride cannot change from " . ", because the StatefulSet selects its pods by it") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Where the existing data has its password from: SECRET/KEY, or "none". Empty if that is unknown. */}}
{{- define "binnacle.recordedPassword" -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.name" .) -}}
{{- $recorded := include "binnacle.record" . | fromYaml | dig "annotations" "binnacle.dev/root-password" "" -}}
{{- $secret := (include "binnacle.mountedSecrets" $installed | fromYaml).root -}}
{{- if $recorded -}}
  {{- $recorded -}}
{{- else if $secret -}}
  {{- $secret }}/{{ get (include "binnacle.installedFlags" $installed | fromYaml) "root-password-file" | base -}}
{{- else if $installed -}}
  none
{{- end -}}
{{- end -}}

{{/* Members use the password only for a new cluster, so another one would be ignored. */}}
{{- define "binnacle.checkPassword" -}}
{{- $recorded := include "binnacle.recordedPassword" . -}}
{{- $secret := include "binnacle.rootSecret" . -}}
{{- if and $secret (contains "/" $recorded) -}}
  {{- $stored := include "binnacle.storedPassword" (list . $secret .Values.auth.existingSecretKey) -}}
  {{- $wanted := trimSuffix "\n" .Values.auth.rootPassword | default $stored -}}
  {{- $present := include "binnacle.storedPassword" (list . (dir $recorded) (base $recorded)) -}}
  {{- if and $present $wanted (ne $present $wanted) -}}
    {{- fail (print "Helm cannot change the password of root. Keep it with auth.existingSecret=" (dir $recorded)
          ", or first run etcdctl user passwd root, and put the new password into that Secret") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "binnacle.stepsToResize" -}}
{{- $name := include "binnacle.name" .chart -}}
the cluster has {{ .from }} members, and changing the number of pods does not make that {{ .to }}. These steps are safe:
{{- range untilStep .to .from 1 }}
  etcdctl member remove ID    # of {{ $name }}-{{ . }}, while all members are ready
{{- end }}
  kubectl --namespace {{ .chart.Release.Namespace }} delete statefulset {{ $name }} --cascade=orphan    # the pods keep running
  helm upgrade ...    # this command again, without --wait
{{- range untilStep .from .to 1 }}
{{- $pod := printf "%s-%d" $name . }}
  etcdctl member add {{ $pod }} --learner --peer-urls {{ include "binnacle.peerUrl" $.chart | replace "POD" $pod }}
  etcdctl member promote ID    # repeat it until {{ $pod }} has caught up
{{- end }}
{{- end -}}
